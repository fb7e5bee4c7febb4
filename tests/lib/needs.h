/* SPDX-License-Identifier: Apache-2.0 */
/* Changes one part of a snapshot, and passes the snapshot to the kafka thread. */
#ifndef TESTS_LIB_NEEDS_H
#define TESTS_LIB_NEEDS_H

#include "io/kafka/kclient.h"

static inline void need_brokers(
	struct kclient *kc, struct needs *needs, const struct broker_address *v, size_t n)
{
	address_list_clear(&needs->brokers);
	for (size_t i = 0; i < n; i++)
		address_list_add(&needs->brokers, v[i].id, v[i].host, v[i].port);
	needs->has_brokers = true;
	kclient_need(kc, needs);
}

static inline void need_controller(struct kclient *kc, struct needs *needs, int32_t id)
{
	needs->has_controller = id != BROKER_NONE;
	needs->controller = id;
	kclient_need(kc, needs);
}

static inline void need_topics(struct kclient *kc, struct needs *needs, enum poll_kind kind,
	const char *const *topics, size_t n)
{
	poll_subjects_fill_topics(&needs->subjects[kind], topics, n);
	needs->has_subjects = true;
	kclient_need(kc, needs);
}

static inline void need_view(
	struct kclient *kc, struct needs *needs, unsigned often, bool is_looking)
{
	needs->often = often;
	needs->is_idle = !is_looking;
	kclient_need(kc, needs);
}

#endif
