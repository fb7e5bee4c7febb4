/* SPDX-License-Identifier: Apache-2.0 */
/* What one broker holds, over view/brokers/vm_broker. `arg` is its id. Thread: UI thread. */
#ifndef UI_VIEWS_SCR_BROKER_H
#define UI_VIEWS_SCR_BROKER_H

#include "ui/views/screen.h"

extern const struct screen_ops scr_broker;

#endif
