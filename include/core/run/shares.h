/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a run's throttle into the follower rate of each target broker. Pure. */
#ifndef CORE_RUN_SHARES_H
#define CORE_RUN_SHARES_H

#include <stddef.h>
#include <stdint.h>

#include "core/throttles/throttle_effect.h"

/* Brokers are indexes below n_brokers. Rates are bytes per second. */
struct rate_shares {
	int64_t throttle;
	bool is_final; /* nothing will adjust the rates when a copy ends */
	size_t n_brokers;
	struct broker_limit {
		int64_t in, out; /* the throttle, unless the caller lowers it */
		int64_t backlog; /* bytes that the broker has yet to receive; 0: unknown */
	} *limits;
	struct share_copy {
		size_t leader, target;
		int64_t writes; /* of producers to the partition; -1: unknown */
		int64_t fetch;  /* bytes that arrive at once, however low the rate */
		bool may_end_unseen;
		bool has_successor; /* which may become the leader at any moment */
		size_t successor;
		size_t n_sharing; /* of the target's rate, at least; set by shares_divide_rate */
	} *copies;
	size_t n, cap;
	struct broker_share {
		int64_t rate; /* to set on the broker; 0: it receives no copy */
		size_t n_in, n_out;
		size_t n_in_seen; /* copies whose end changes the rates at once */
		double writes_in, writes_out, fetch_in, fetch_out;
		double demand;   /* what it would send at the targets' present rates */
		double overload; /* the highest among its senders: demand by limit */
		double exact_rate;
	} *brokers;
};

void shares_init(struct rate_shares *sh, size_t n_brokers, int64_t throttle, bool is_final);
void shares_fini(struct rate_shares *sh);
void shares_add_copy(struct rate_shares *sh, struct share_copy copy);
/* Fills in `brokers`, so that no broker sends or receives more than its limit. */
void shares_divide_rate(struct rate_shares *sh);
enum share_limit { SHARE_ADMITTED, SHARE_WRITES, SHARE_FETCHES };
/* Keeps the copies from index `first` on only if each rate is enough for them. */
enum share_limit shares_admit(struct rate_shares *sh, size_t first);

#endif
