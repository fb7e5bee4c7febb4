/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Paints the whole: cluster, views, banner, panes, message or prompt, keys.
 * Thread: UI thread.
 */
#ifndef UI_FRAME_H
#define UI_FRAME_H

struct console;

/* Gives the panes the room that the frame leaves. */
void frame_arrange(struct console *co);
/* One frame at the terminal's size, one doupdate. */
void frame_paint(struct console *co);

#endif
