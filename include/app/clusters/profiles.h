/* SPDX-License-Identifier: Apache-2.0 */
/* The profiles that the list of clusters, or `status`, is about. */
#ifndef APP_CLUSTERS_PROFILES_H
#define APP_CLUSTERS_PROFILES_H

#include "app/options.h"

/* Everything is in the arena that made it. */
struct profiles {
	const char *file; /* NULL in the demo, or without a home folder */
	struct profile_name {
		const char *name;
		bool is_watched;
	} *v;
	size_t n;
};

/* All profiles, in the file's order. If the default file is missing, there are none. */
bool profiles_read(const struct options *opt, struct profiles *out, struct arena *ar,
	struct err *err) __attribute__((warn_unused_result));
/* Those of `--cluster a,b`, which are all watched. Without several names, all profiles. */
bool profiles_choose(const struct options *opt, struct profiles *out, struct arena *ar,
	struct err *err) __attribute__((warn_unused_result));
/* If it is missing, the error suggests a similar name. */
bool profiles_have(const struct profiles *all, const char *name, struct err *err);

#endif
