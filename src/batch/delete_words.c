/* SPDX-License-Identifier: Apache-2.0 */
#include "delete_words.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/units.h"
#include "job.h"
#include "core/change/command.h"
#include "view/changes/finding_text.h"

void delete_say_dry_run(struct batch_job *job, const struct command *cm)
{
	char topics[UNITS_TEXT_MAX], parts[UNITS_TEXT_MAX], *first, *cluster;
	uint64_t partitions = 0;
	struct strbuf sb;

	for (size_t i = 0; i < cm->n_topics; i++)
		partitions += cm->topics[i].n_partitions;
	command_to_type(cm, job->cl, &job->opt->policy, &first, &cluster);
	strbuf_init(&sb);
	strbuf_printf(&sb, "Nothing was sent. To delete %s topic%s (%s partition%s), add: --operate --execute --expect-count %zu",
		      units_count(topics, (int64_t)cm->n_topics), cm->n_topics == 1 ? "" : "s", units_count(parts, (int64_t)partitions), partitions == 1 ? "" : "s",
		      cm->n_topics);
	if (cluster != NULL) {
		strbuf_put(&sb, " --expect-cluster ");
		strbuf_put_shell(&sb, cluster);
	}
	batch_note(job, sb.s);
	strbuf_fini(&sb);
	mem_free(&first);
	mem_free(&cluster);
}

void delete_say_findings(struct batch_job *job, const struct finding *v, size_t n_v)
{
	size_t n;
	struct finding_group *groups = finding_groups(v, n_v, &n);
	struct strbuf text;

	strbuf_init(&text);
	for (size_t i = 0; i < n; i++) {
		if (groups[i].n_names == 0 || groups[i].first->severity == SEVERITY_INFO)
			continue;
		strbuf_clear(&text);
		finding_group_text(&groups[i], 0, &text);
		batch_warn(job, "%s: %s", severity_name(groups[i].first->severity), text.s);
	}
	strbuf_fini(&text);
	mem_free(&groups);
}

void delete_say_left(struct batch_job *job, const struct delete_left *left, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		size_t before = 0, more = 0;

		for (size_t k = 0; k < n && before == 0; k++)
			if (k != i && strcmp(left[k].why, left[i].why) == 0)
				before += k < i, more += k > i;
		if (before == 0 && more > 0)
			batch_warn(job, "%s and %zu more are not deleted: %s", left[i].topic, more, left[i].why);
		else if (before == 0)
			batch_warn(job, "%s is not deleted: %s", left[i].topic, left[i].why);
	}
}

static void put_count(struct strbuf *sb, size_t n, const char *one, const char *many)
{
	if (n > 0)
		strbuf_printf(sb, ", %zu %s", n, n == 1 ? one : many);
}

void delete_say_followed(struct batch_job *job, size_t n_gone, size_t n_open, size_t n_bad)
{
	struct strbuf sb;

	strbuf_init(&sb);
	strbuf_printf(&sb, "%zu topic%s deleted", n_gone, n_gone == 1 ? "" : "s");
	put_count(&sb, n_open, "not deleted yet", "not deleted yet");
	put_count(&sb, n_bad, "won't be deleted", "won't be deleted");
	batch_note(job, sb.s);
	strbuf_fini(&sb);
}
