/* SPDX-License-Identifier: Apache-2.0 */
/* The screen of the topics, over view/topics/vm_topics. Thread: UI thread. */
#ifndef UI_VIEWS_SCR_TOPICS_H
#define UI_VIEWS_SCR_TOPICS_H

#include "ui/views/screen.h"

extern const struct screen_ops scr_topics;

#endif
