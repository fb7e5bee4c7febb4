/* SPDX-License-Identifier: Apache-2.0 */
/* Several clusters: which options they allow, and the options of each cluster's own process. */
#include "options_parts.h"

#include <string.h>
#include <unistd.h>

#include "app/demo.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"

/* Each of these would give one cluster's address or login to another. */
static const enum option_id of_one_connection[] = { OPT_ZOOKEEPER, OPT_ZK_READONLY_SERVER,
	OPT_ZK_AUTH, OPT_ZK_TLS_CONFIG_FILE, OPT_ZK_PROXY, OPT_BOOTSTRAP_SERVER, OPT_COMMAND_CONFIG,
	OPT_PROXY, OPT_MAP_ADDRESS, OPT_FROM, OPTIONS_COUNT };

static const enum option_id of_one_cluster[] = { OPT_RECORD, OPT_LOG_DIR_SIZE, OPT_THROTTLE,
	OPT_DIR_THROTTLE, OPT_WITHIN, OPT_REUSE_OLD_COPIES, OPT_MAX_FILL, OPT_DISMISS_DUTY,
	OPTIONS_COUNT };

/* The first of `ids` that an option or a variable has set, or NULL. */
static const char *first_given(const struct options *opt, const enum option_id *ids)
{
	for (; *ids != OPTIONS_COUNT; ids++)
		if (opt->value[*ids] && opt->origin[*ids] != BY_FILE)
			return opt->set_by[*ids];
	return NULL;
}

static void split_names(struct options *opt)
{
	char *text = mem_strdup(opt->cluster), *rest = text;
	const char **names = mem_array(strlen(text), sizeof(*names));
	size_t n = 0;

	while (rest) {
		const char *name = strsep(&rest, ", \t");

		if (*name)
			names[n++] = name;
	}
	strset_fill(&opt->cluster_names, names, n);
	mem_free(&names);
	mem_free(&text);
}

static bool is_plain_console(const struct options *opt)
{
	bool has_servers = opt->has_zookeeper || opt->bootstrap_server || opt->command_config;

	if (opt->command || opt->cluster || has_servers)
		return false;
	return isatty(STDIN_FILENO) && isatty(STDOUT_FILENO);
}

static bool is_named_by_option(const struct options *opt)
{
	return opt->cluster && opt->origin[OPT_CLUSTER] == BY_OPTION;
}

static bool check_several(const struct options *opt, struct err *err)
{
	const char *given = first_given(opt, of_one_connection);

	if (opt->command && !str_same(opt->command, "status"))
		return err_set(err, ERR_USAGE,
			"kafops %s takes one cluster, but %s names several. Only the console and "
			"kafops status take several",
			opt->command, opt->set_by[OPT_CLUSTER]);
	if (opt->operate && !is_named_by_option(opt))
		return err_set(err, ERR_USAGE,
			"which cluster? --operate needs --cluster NAME, --bootstrap-server or "
			"--zookeeper");
	if (!given)
		given = first_given(opt, of_one_cluster);
	if (given)
		return err_set(err, ERR_USAGE,
			"%s is for one cluster. Name a cluster with --cluster NAME, or remove %s",
			given, given);
	return true;
}

bool options_take_several(struct options *opt, struct err *err)
{
	if (opt->all_clusters && is_named_by_option(opt))
		return err_set(err, ERR_USAGE, "--all-clusters doesn't work with --cluster");
	if (opt->all_clusters)
		opt->cluster = NULL;
	bool has_comma = opt->cluster && strchr(opt->cluster, ',');

	opt->has_several = opt->all_clusters || has_comma || is_plain_console(opt);
	if (has_comma)
		split_names(opt);
	if (has_comma && opt->cluster_names.n == 0)
		return err_set(err, ERR_USAGE, "%s names no profile", opt->set_by[OPT_CLUSTER]);
	return !opt->has_several || check_several(opt, err);
}

/* With another address, the name didn't stand for the profile's cluster. */
static bool keeps_operate(const struct options *parent, const char *profile)
{
	if (!is_named_by_option(parent) || first_given(parent, of_one_connection))
		return false;
	return str_same(parent->cluster, profile) || strset_has(&parent->cluster_names, profile);
}

static void ignore(bool ignored[OPTIONS_COUNT], const enum option_id *ids)
{
	for (; *ids != OPTIONS_COUNT; ids++)
		ignored[*ids] = true;
}

static bool read_profile(
	const struct options *parent, const char *profile, struct options *out, struct err *err)
{
	bool ignored[OPTIONS_COUNT] = { [OPT_CLUSTER] = true, [OPT_ALL_CLUSTERS] = true };

	ignore(ignored, of_one_connection);
	ignore(ignored, of_one_cluster);
	ignored[OPT_OPERATE] = !keeps_operate(parent, profile);
	return options_parse_again(parent, ignored, profile, out, err);
}

bool options_for_profile(const struct options *parent, const char *profile, enum process_role role,
	struct options *out, struct err *err)
{
	if (parent->is_demo) {
		*out = *parent;
		out->has_several = false;
		out->demo = demo_cluster_named(profile);
		out->policy.profile = mem_strdup(profile);
		out->at = role == ROLE_WATCHER ? out->demo->start : -1;
	} else if (!read_profile(parent, profile, out, err)) {
		return false;
	}
	out->role = role;
	if (role != ROLE_CONSOLE) {
		out->command = "status";
		out->output = OUTPUT_JSON;
		out->policy.operate = false;
	}
	return true;
}
