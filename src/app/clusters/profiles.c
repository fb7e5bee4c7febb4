/* SPDX-License-Identifier: Apache-2.0 */
/* Reads only the names. Each profile's own process reads its values. */
#include "app/clusters/profiles.h"

#include <errno.h>
#include <sys/stat.h>

#include "app/demo.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/configs/configs.h"

static void list_recordings(struct profiles *out, struct arena *ar)
{
	out->v = arena_alloc(ar, DEMO_CLUSTERS * sizeof(*out->v));
	for (out->n = 0; out->n < DEMO_CLUSTERS; out->n++)
		out->v[out->n] = (struct profile_name){ .name = demo_clusters[out->n].name,
			.is_watched = true };
}

static bool read_names(struct profiles *out, struct arena *ar, struct err *err)
{
	struct config config;

	if (!config_read(out->file, NULL, &config, err))
		return false;
	out->v = arena_alloc(ar, (config.n_names + 1) * sizeof(*out->v));
	for (out->n = 0; out->n < config.n_names; out->n++)
		out->v[out->n] =
			(struct profile_name){ .name = arena_strdup(ar, config.names[out->n]),
				.is_watched = config.is_watched[out->n] };
	config_fini(&config);
	return true;
}

bool profiles_read(
	const struct options *opt, struct profiles *out, struct arena *ar, struct err *err)
{
	struct stat status;

	*out = (struct profiles){ 0 };
	if (opt->is_demo) {
		list_recordings(out, ar);
		return true;
	}
	char *file = opt->config_file ? mem_strdup(opt->config_file) : config_default_file();

	if (!file)
		return true;
	out->file = arena_strdup(ar, file);
	mem_free(&file);
	bool exists = stat(out->file, &status) == 0;

	if (!exists && errno == ENOENT && !opt->config_file)
		return true;
	if (exists && S_ISFIFO(status.st_mode))
		return err_set(err, ERR_USAGE,
			"%s is a pipe, but kafops reads it again for each cluster. Save it in a "
			"file",
			out->file);
	return read_names(out, ar, err);
}

bool profiles_have(const struct profiles *all, const char *name, struct err *err)
{
	const char *nearest = NULL;
	size_t least = SIZE_MAX, distance;

	for (size_t i = 0; i < all->n; i++) {
		if (str_same(all->v[i].name, name))
			return true;
		if (str_is_near(name, all->v[i].name, &distance) && distance < least) {
			least = distance;
			nearest = all->v[i].name;
		}
	}
	const char *place = all->file ? all->file : "kafops";
	const char *shown = STR_QUOTE(config_masked(NULL, name), CONFIG_NAME_MAX);

	if (nearest)
		return err_set(err, ERR_NOT_FOUND, "%s has no profile %s. Did you mean %s?", place,
			shown, nearest);
	return err_set(err, ERR_NOT_FOUND, "%s has no profile %s", place, shown);
}

bool profiles_choose(
	const struct options *opt, struct profiles *out, struct arena *ar, struct err *err)
{
	const struct strset *names = &opt->cluster_names;
	struct profiles all;

	if (!profiles_read(opt, &all, ar, err))
		return false;
	for (size_t i = 0; i < all.n; i++)
		all.v[i].is_watched |= str_same(all.v[i].name, opt->cluster);
	*out = all;
	if (names->n == 0)
		return true;
	out->v = arena_alloc(ar, names->n * sizeof(*out->v));
	for (out->n = 0; out->n < names->n; out->n++) {
		if (!profiles_have(&all, names->v[out->n], err))
			return err_wrap(err, "%s", opt->set_by[OPT_CLUSTER]);
		out->v[out->n] =
			(struct profile_name){ .name = names->v[out->n], .is_watched = true };
	}
	return true;
}
