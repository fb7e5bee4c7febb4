/* SPDX-License-Identifier: Apache-2.0 */
/* The verdict of a what-if in words, for its page and for `kafops safe-to-stop`. */
#ifndef VIEW_BROKERS_WHATIF_TEXT_H
#define VIEW_BROKERS_WHATIF_TEXT_H

#include "core/health/whatif.h"

/* Each is "" if there is nothing to say. */
struct whatif_text {
	const char *headline; /* "WAIT   Don't stop broker 3 now." */
	const char *doubt;    /* why the verdict is unknown */
	const char *harm;     /* the effects that block the stop */
	const char *cause;    /* why a next leader does harm */
	const char *advice;
	const char *rest; /* the harmless and the accepted effects */
	const char *skipped; /* the checks that the operator does without */
	const char *down; /* the brokers that count as stopped */
};

/* `connection` has the options that lead a printed command to the cluster, each after a blank. */
struct whatif_text whatif_text_of(const struct stop_question *question, const struct whatif *wi,
	const char *connection, struct arena *ar);

#endif
