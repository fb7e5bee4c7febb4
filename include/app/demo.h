/* SPDX-License-Identifier: Apache-2.0 */
/* The recording that `kafops demo` plays. The build makes this text from src/app/demo.trace. */
#ifndef APP_DEMO_H
#define APP_DEMO_H

extern const char demo_trace[];

#endif
