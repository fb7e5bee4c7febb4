/* SPDX-License-Identifier: Apache-2.0 */
/* Defines the function that the linker's --wrap=NAME calls instead of NAME. */
#ifndef TESTS_SIM_EVIDENCE_WRAP_H
#define TESTS_SIM_EVIDENCE_WRAP_H

#define WRAP(type, name, ...) \
	type __real_##name(__VA_ARGS__); \
	type __wrap_##name(__VA_ARGS__); \
	type __wrap_##name(__VA_ARGS__)

#endif
