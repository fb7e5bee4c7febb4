/* SPDX-License-Identifier: Apache-2.0 */
/* What `kafops safe-to-stop` says about its options. Each text is "" if there is nothing to say. */
#ifndef VIEW_BROKERS_WHATIF_CONSENT_H
#define VIEW_BROKERS_WHATIF_CONSENT_H

#include "core/health/whatif.h"

/* Whether options can get past what blocks the stop, where waiting may not. */
bool whatif_offers_consent(const struct whatif *wi);
/* A sentence that ends with these options. They replace the options in use. */
const char *whatif_consent_advice(
	const struct stop_question *question, const struct whatif *wi, struct arena *ar);
/* The same for a restart of all brokers, one at a time. It needs the configs of all topics. */
const char *whatif_restart_advice(
	const struct stop_question *question, const struct whatif *wi, struct arena *ar);
/* Names the first item of --accept that matches nothing. */
const char *whatif_unmatched_text(
	const struct stop_question *question, const struct whatif *wi, struct arena *ar);

#endif
