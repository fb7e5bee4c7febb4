/* SPDX-License-Identifier: Apache-2.0 */
/* The settings of some brokers, each compared with all brokers of the cluster. Pure. */
#ifndef CORE_CONFIGS_COMPARISON_H
#define CORE_CONFIGS_COMPARISON_H

#include "core/cluster/cluster.h"

enum difference {
	DIFFERENCE_FOUND,
	DIFFERENCE_UNKNOWN,  /* the value is hidden, or a broker's settings are unknown */
	DIFFERENCE_EXPECTED, /* each broker has its own id, addresses and paths */
	DIFFERENCE_NONE
};

/* The brokers on which a setting has one value from one source. */
struct setting_variant {
	struct reported_config config;
	struct ids brokers;
	struct ids selected; /* those of `brokers` that the user named */
};

struct compared_setting {
	const char *key;
	enum difference difference;
	bool is_set; /* on a selected broker, so it isn't a default there */
	struct setting_variant *variants;
	size_t n_variants;
};

/* A variant that a selected broker has. */
struct comparison_row {
	const struct compared_setting *setting;
	const struct setting_variant *variant;
};

/* The brokers whose settings are unknown for one reason. */
struct comparison_gap {
	struct ids brokers;
	const char *why;
};

/* Owns all its texts, so it outlives a change of the cluster. */
struct broker_comparison {
	struct arena *ar;
	struct ids selected;    /* named brokers that the cluster has */
	struct ids unknown_ids; /* the other named ids */
	struct ids compared;    /* all brokers whose settings are known */
	mono_ms oldest;         /* of their answers */
	struct comparison_gap *gaps;
	size_t n_gaps;
	struct compared_setting *settings; /* what differs, what is set, defaults; each by name */
	size_t n_settings, cap_settings;
	struct comparison_row *rows; /* in the same order */
	size_t n_rows, cap_rows;
	size_t n_different, n_hidden; /* settings */
};

/* Without named ids, all brokers are selected. */
void comparison_init(
	struct broker_comparison *cmp, const struct cluster *cl, const struct ids *named);
void comparison_fini(struct broker_comparison *cmp);
/* Both values are known, and aren't equal. */
bool variants_differ(const struct setting_variant *a, const struct setting_variant *b);

#endif
