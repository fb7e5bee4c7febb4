/* SPDX-License-Identifier: Apache-2.0 */
/* The one sentence that assures the operator of an unchanged cluster. Pure. */
#ifndef CORE_CHANGE_UNSENT_H
#define CORE_CHANGE_UNSENT_H

enum { UNSENT_TEXT_MAX = 1024 };

/* "EVENT. Nothing was sent: REASON ADVICE". Each part is optional. */
struct unsent {
	const char *event;  /* a sentence about what happened; its period is optional */
	const char *reason; /* a clause, with the sign that ends it */
	const char *advice; /* sentences */
};

const char *unsent_text(char out[UNSENT_TEXT_MAX], struct unsent parts);
/* Valid until the end of the block: UNSENT(.event = "Cancelled"). */
#define UNSENT(...) unsent_text((char[UNSENT_TEXT_MAX]){ 0 }, (struct unsent){ __VA_ARGS__ })

#endif
