/* SPDX-License-Identifier: Apache-2.0 */
/* Joins the answers of several clusters into one, in each form of `kafops status`. */
#include <string.h>

#include "app/exit.h"
#include "app/world/loop.h"
#include "base/minmax.h"
#include "base/utf8.h"
#include "batch/batch.h"
#include "batch/job.h"
#include "batch/print.h"
#include "status_parts.h"

/* A monitoring system cuts a long line, and with it the performance data. */
enum { PLUGIN_CLUSTERS_NAMED = 5, PLUGIN_REASON_BYTES = 160 };

/* Unknown ranks above warning, because an unknown cluster may be down. */
static const enum health_level worst_first[] = { HEALTH_CRITICAL, HEALTH_UNKNOWN, HEALTH_WARNING,
	HEALTH_OK };
enum { LEVELS = sizeof(worst_first) / sizeof(*worst_first) };

static const char *const fields[] = { "status", "findings", "cluster", "cluster_id", NULL };
static const char *const no_fields[] = { NULL };

struct joined_status {
	const struct options *opt;
	struct arena *ar;
	struct status_parts parts;
	const struct status_part **sorted; /* worst first */
	size_t n_of_level[LEVELS];
	enum health_level level;
	json_t *unwatched; /* names */
	wall_ms taken_at;
};

static json_t *member(const struct status_part *part, const char *key)
{
	return json_object_get(json_object_get(part->envelope, "part"), key);
}

static const char *text_of(const struct status_part *part, const char *key)
{
	const char *text = json_string_value(member(part, key));

	return text ? text : "";
}

static enum health_level level_of(const struct status_part *part)
{
	json_t *level = member(part, "level");

	return json_is_integer(level) ? (enum health_level)json_integer_value(level)
				      : HEALTH_UNKNOWN;
}

static void sort_parts(struct joined_status *all)
{
	size_t n = 0;

	all->sorted = arena_alloc(all->ar, all->parts.n * sizeof(const struct status_part *));
	for (size_t rank = 0; rank < LEVELS; rank++) {
		for (size_t i = 0; i < all->parts.n; i++) {
			if (level_of(&all->parts.v[i]) != worst_first[rank])
				continue;
			all->sorted[n++] = &all->parts.v[i];
			all->n_of_level[worst_first[rank]]++;
		}
	}
	all->level = level_of(all->sorted[0]);
}

/* "1 critical, 2 unknown, 9 ok" */
static void put_totals(struct strbuf *out, const struct joined_status *all)
{
	const char *separator = "";

	for (size_t rank = 0; rank < LEVELS; rank++) {
		size_t n = all->n_of_level[worst_first[rank]];

		if (n == 0)
			continue;
		strbuf_printf(out, "%s%zu %s", separator, n, status_level_name(worst_first[rank]));
		separator = ", ";
	}
}

/* ---- the forms ---- */

static void put_cluster(
	struct strbuf *out, const struct status_part *part, int name_width, struct arena *ar)
{
	const char *headline = text_of(part, "headline"), *summary = text_of(part, "summary");
	json_t *causes = member(part, "causes");

	utf8_put_line(out,
		arena_printf(ar, "%-*s  %-8s  %s", name_width, part->name,
			status_level_name(level_of(part)),
			*summary ? arena_printf(ar, "%-9s  %s", headline, summary) : headline),
		false);
	for (size_t i = 0; i < json_array_size(causes); i++)
		utf8_put_line(out,
			arena_printf(ar, "  %s", json_string_value(json_array_get(causes, i))),
			false);
}

static void put_table(struct strbuf *out, const struct joined_status *all)
{
	int name_width = 0;

	strbuf_printf(out, "%s at %s: ", str_counted(all->ar, all->parts.n, "cluster"),
		UNITS_RFC3339(all->taken_at));
	put_totals(out, all);
	strbuf_putc(out, '\n');
	for (size_t i = 0; i < all->parts.n; i++)
		name_width = MAX(name_width, (int)strlen(all->parts.v[i].name));
	for (size_t i = 0; i < all->parts.n; i++)
		put_cluster(out, all->sorted[i], name_width, all->ar);
	for (size_t i = 0; i < json_array_size(all->unwatched); i++)
		strbuf_printf(out, "%s%s", i == 0 ? "Not queried, because of watch = no: " : ", ",
			json_string_value(json_array_get(all->unwatched, i)));
	if (json_array_size(all->unwatched) > 0)
		strbuf_putc(out, '\n');
}

static void put_nagios(struct strbuf *out, const struct joined_status *all)
{
	size_t n_bad = all->parts.n - all->n_of_level[HEALTH_OK];

	status_put_plugin_level(out, all->level);
	put_totals(out, all);
	for (size_t i = 0; i < n_bad && i < PLUGIN_CLUSTERS_NAMED; i++)
		strbuf_printf(out, " [%s %s: %s]", all->sorted[i]->name,
			status_level_name(level_of(all->sorted[i])),
			STR_QUOTE(text_of(all->sorted[i], "reasons"), PLUGIN_REASON_BYTES));
	if (n_bad > PLUGIN_CLUSTERS_NAMED)
		strbuf_printf(out, " and %zu more", n_bad - PLUGIN_CLUSTERS_NAMED);
	status_put_ignored(out, &all->opt->thresholds);
	strbuf_printf(out, " | clusters=%zu", all->parts.n);
	for (size_t rank = 0; rank < LEVELS; rank++)
		strbuf_printf(out, " %s=%zu", status_level_name(worst_first[rank]),
			all->n_of_level[worst_first[rank]]);
	strbuf_putc(out, '\n');
}

/* Prometheus takes each gauge only once, with all its samples together. */
static void put_prometheus(struct strbuf *out, const struct joined_status *all)
{
	json_t *heads = json_object(), *samples;
	const char *head;

	for (size_t i = 0; i < all->parts.n; i++)
		json_object_update_missing(heads, member(&all->parts.v[i], "gauges"));
	json_object_foreach(heads, head, samples)
	{
		strbuf_put(out, head);
		for (size_t i = 0; i < all->parts.n; i++) {
			json_t *own = json_object_get(member(&all->parts.v[i], "gauges"), head);

			strbuf_put(out, own ? json_string_value(own) : "");
		}
	}
	json_decref(heads);
}

static void put_rest(void *ctx, struct printer *pr)
{
	const struct joined_status *all = ctx;

	if (all->opt->output == OUTPUT_TABLE)
		put_table(&pr->text, all);
	if (all->opt->output == OUTPUT_NAGIOS)
		put_nagios(&pr->text, all);
	if (all->opt->output == OUTPUT_PROMETHEUS)
		put_prometheus(&pr->text, all);
	if (all->opt->output == OUTPUT_JSON) {
		print_json(pr, ",\"status\":", json_text(status_level_name(all->level)));
		print_json(pr, ",\"not_watched\":", json_incref(all->unwatched));
	}
}

/* ---- the envelope ---- */

static json_t *item_of(const struct status_part *part)
{
	static const char *const copied[] = { "cluster_id", "taken_at", "sources", "complete" };
	json_t *item = json_incref(json_array_get(json_object_get(part->envelope, "items"), 0));

	json_put(item, "cluster", json_text(part->name));
	for (size_t i = 0; i < sizeof(copied) / sizeof(*copied); i++)
		json_put(item, copied[i], json_incref(json_object_get(part->envelope, copied[i])));
	return item;
}

/* The first failure, or else whether any cluster has this source. */
static const char *source_of(const struct joined_status *all, const char *source)
{
	const char *state = "not asked";

	for (size_t i = 0; i < all->parts.n; i++) {
		json_t *sources = json_object_get(all->parts.v[i].envelope, "sources");
		const char *own = json_string_value(json_object_get(sources, source));

		if (str_same(own, "live"))
			state = "live";
		else if (!str_same(own, "not asked"))
			return arena_printf(all->ar, "%s (%s)", own, all->parts.v[i].name);
	}
	return state;
}

static void add_warnings(
	json_t *out, const struct joined_status *all, const struct status_part *part)
{
	json_t *warnings = json_object_get(part->envelope, "warnings");

	for (size_t i = 0; i < json_array_size(warnings); i++) {
		const char *text = json_string_value(json_array_get(warnings, i));
		bool is_in_table = all->opt->output == OUTPUT_TABLE &&
			str_same(text, text_of(part, "summary"));

		if (!is_in_table)
			json_push(
				out, json_text(arena_printf(all->ar, "%s: %s", part->name, text)));
	}
}

static int print_status(struct joined_status *all)
{
	struct envelope env = { .command = all->opt->command,
		.taken_at = all->taken_at,
		.zookeeper = source_of(all, "zookeeper"),
		.brokers = source_of(all, "brokers"),
		.complete = true,
		.warnings = json_array(),
		.items = json_array(),
		.fields = fields,
		.stream = { .put_rest = put_rest, .ctx = all } };
	struct err err = { 0 };

	for (size_t i = 0; i < all->parts.n; i++) {
		const struct status_part *part = &all->parts.v[i];

		env.complete &= json_is_true(json_object_get(part->envelope, "complete"));
		add_warnings(env.warnings, all, part);
		json_push(env.items, item_of(part));
	}
	bool is_printed = print_envelope(stdout, all->opt->output, &env, no_fields, &err);

	if (!is_printed)
		batch_say(err.text);
	for (size_t i = 0; all->opt->output != OUTPUT_JSON && i < json_array_size(env.warnings);
		i++)
		batch_say(json_string_value(json_array_get(env.warnings, i)));
	json_decref(env.warnings);
	json_decref(env.items);
	return (int)(is_printed ? all->level : HEALTH_UNKNOWN);
}

static const char *why_none(const struct profiles *profiles, struct arena *ar)
{
	if (!profiles->file)
		return "--all-clusters: HOME isn't set. Name the file of profiles with --config "
		       "FILE";
	if (profiles->n > 0)
		return arena_printf(
			ar, "--all-clusters: every profile in %s has watch = no", profiles->file);
	return arena_printf(
		ar, "--all-clusters: %s has no profile. See man kafops-config", profiles->file);
}

static int query_and_print(struct joined_status *all, program_fn *program)
{
	const struct options *opt = all->opt;
	struct profiles profiles;
	struct err err = { 0 };

	if (!profiles_choose(opt, &profiles, all->ar, &err))
		return batch_give_up(opt, err.text, EXIT_USAGE);
	for (size_t i = 0; i < profiles.n; i++)
		if (!profiles.v[i].is_watched)
			json_push(all->unwatched, json_text(profiles.v[i].name));
	if (json_array_size(all->unwatched) == profiles.n)
		return batch_give_up(opt, why_none(&profiles, all->ar), EXIT_USAGE);
	if (!status_parts_collect(opt, &profiles, program, &all->parts, all->ar))
		return exit_status_of_signal(exit_signal());
	all->taken_at = loop_real_now();
	sort_parts(all);
	return print_status(all);
}

int batch_status_of_several(const struct options *opt, program_fn *program)
{
	struct joined_status all = { .opt = opt, .ar = arena_new(0), .unwatched = json_array() };
	int status = query_and_print(&all, program);

	for (size_t i = 0; i < all.parts.n; i++)
		json_decref(all.parts.v[i].envelope);
	json_decref(all.unwatched);
	arena_free(&all.ar);
	return status;
}
