/* SPDX-License-Identifier: Apache-2.0 */
/* The screen of the brokers, over view/brokers/vm_brokers. Thread: UI thread. */
#ifndef UI_VIEWS_SCR_BROKERS_H
#define UI_VIEWS_SCR_BROKERS_H

#include "ui/views/screen.h"

extern const struct screen_ops scr_brokers;

#endif
