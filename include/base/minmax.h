/* SPDX-License-Identifier: Apache-2.0 */
/* MIN and MAX of two numbers. They evaluate an argument twice, so pass none with an effect. */
#ifndef BASE_MINMAX_H
#define BASE_MINMAX_H

#include <sys/param.h>

#endif
