/* SPDX-License-Identifier: Apache-2.0 */
/* The texts of duties, and the commands that settle them. */
#include "core/duties/duties.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/tool_command.h"
#include "core/configs/configs.h"
#include "core/groups/readers.h"
#include "core/pattern/pattern.h"
#include "core/run/run_list.h"

struct duty_writer {
	struct duty *duty;
	const struct debt *first;
	const struct duty_facts *fa;
	struct arena *ar;
	const char **topics;
	size_t n_topics;
};

const char *topics_phrase(const char *const *topics, size_t n, struct arena *ar)
{
	if (n == 1)
		return topics[0];
	if (n == 2)
		return arena_printf(ar, "%s and %s", topics[0], topics[1]);
	return arena_printf(ar, "%s and %s", topics[0], str_counted(ar, n - 1, "more topic"));
}

/* "orders-3", or "2 partitions of orders". */
static const char *partitions_phrase(const struct duty_writer *wr)
{
	if (wr->duty->debts.n == 1)
		return arena_printf(wr->ar, "%s-%d", wr->first->topic, wr->first->partition);
	return arena_printf(wr->ar, "%s of %s", str_counted(wr->ar, wr->duty->debts.n, "partition"),
		topics_phrase(wr->topics, wr->n_topics, wr->ar));
}

static const char *quoted(const char *text, struct arena *ar)
{
	SCOPED_STRBUF(out);

	strbuf_put_shell(&out, text);
	return strbuf_to_arena(&out, ar);
}

static const char *option(const char *name, const char *value, struct arena *ar)
{
	SCOPED_STRBUF(out);

	strbuf_put_option(&out, name, value);
	return strbuf_to_arena(&out, ar);
}

static const char *topic_option(const char *const *topics, size_t n, struct arena *ar)
{
	SCOPED_STRBUF(pattern);

	for (size_t i = 0; i < n; i++)
		pattern_add_topic(&pattern, topics[i]);
	return option("--topic", pattern.s, ar);
}

static void add_command(const struct duty_writer *wr, const char *command, const char *options)
{
	const char *cluster = wr->fa->runs ? wr->fa->runs->options.cluster : NULL;

	wr->duty->commands[wr->duty->n_commands++] =
		arena_printf(wr->ar, "kafops %s%s %s", command, cluster ? cluster : "", options);
}

/* ---- resets ---- */

/* A reader that finds its commit beyond the end may jump back to the end of that moment. */
static int64_t skipped_until(const struct debt *debt, int64_t commit)
{
	return commit > debt->wanted && commit < debt->found ? commit : debt->found;
}

static bool has_moved(const struct debt *debt, int64_t commit)
{
	return commit > debt->wanted && commit != debt->found;
}

static const char *reset_text(const struct debt *debt, const struct cluster *cl, struct arena *ar)
{
	int64_t commit = debt_commit(debt, cl);

	if (!debt->name)
		return arena_printf(ar, "the rescued log ended at %lld", (long long)debt->wanted);
	return arena_printf(ar, "%s offsets %lld to %lld",
		has_moved(debt, commit) ? "may have missed" : "would skip", (long long)debt->wanted,
		(long long)skipped_until(debt, commit) - 1);
}

static void describe_unseen(const struct duty_writer *wr)
{
	wr->duty->title = arena_printf(
		wr->ar, "Unknown groups may skip new records in %s", partitions_phrase(wr));
	wr->duty->detail = "kafops couldn't see all groups during the rescue. Reset each reader "
			   "that was beyond the rescued end, then dismiss this duty.";
	add_command(wr, "groups",
		arena_printf(
			wr->ar, "%s --partitions", topic_option(wr->topics, wr->n_topics, wr->ar)));
}

static void add_reset(const struct duty_writer *wr, const struct debt *debt)
{
	const struct consumer_group *gr = traffic_group(wr->fa->cl->traffic, debt->name);
	struct arena *ar = wr->ar;

	if (gr && gr->type == GROUP_SHARE) {
		wr->duty->commands[wr->duty->n_commands++] = tool_share_reset(
			wr->fa->cl, debt->name, debt->topic, debt->partition, debt->wanted, ar);
		return;
	}
	add_command(wr, "reset-offsets",
		arena_printf(ar,
			"%s %s --partition %d --to-offset %lld --operate --execute "
			"--expect-partitions 1",
			option("--group", debt->name, ar), topic_option(&debt->topic, 1, ar),
			debt->partition, (long long)debt->wanted));
}

static void describe_reset(const struct duty_writer *wr)
{
	struct duty *duty = wr->duty;
	struct arena *ar = wr->ar;
	const struct debt *moved = NULL;
	int64_t n_skipped = 0, n_repeated = 0;

	for (const struct debt *debt = wr->first; debt < wr->first + duty->debts.n; debt++) {
		int64_t commit = debt_commit(debt, wr->fa->cl);

		n_skipped = disk_bytes_plus(n_skipped, skipped_until(debt, commit) - debt->wanted);
		if (has_moved(debt, commit)) {
			n_repeated = disk_bytes_plus(n_repeated, commit - debt->wanted);
			moved = moved ? moved : debt;
		}
		add_reset(wr, debt);
	}
	duty->verb = "reset the group";
	duty->title = arena_printf(ar, "Group %s %s %s", STR_QUOTE(wr->first->name, 80),
		moved ? "may have missed" : "would skip",
		str_counted(ar, (uint64_t)n_skipped, "new record"));
	duty->detail = arena_printf(ar, "A rescue cut %s below its commit.", partitions_phrase(wr));
	if (moved)
		duty->detail = arena_printf(ar,
			"%s It has read on, and %s of %s-%d. A reset repeats up to %s.",
			duty->detail, reset_text(moved, wr->fa->cl, ar), moved->topic,
			moved->partition, str_counted(ar, (uint64_t)n_repeated, "record"));
}

/* ---- the other kinds ---- */

static void describe_replicas(const struct duty_writer *wr)
{
	struct duty *duty = wr->duty;
	long long factor = wr->first->wanted;

	duty->verb = "plan the replicas";
	duty->title = arena_printf(wr->ar, "Replicas are missing in %s", partitions_phrase(wr));
	duty->detail = arena_printf(wr->ar, "A rescue recreated %s with 1 of %lld replicas.",
		duty->debts.n == 1 ? "the partition" : "each partition", factor);
	if (!wr->first->is_recreation)
		duty->detail = "A rescue had to remove the stopped brokers.";
	add_command(wr, "plan",
		arena_printf(wr->ar, "%s --replication-factor %lld",
			topic_option(wr->topics, wr->n_topics, wr->ar), factor));
}

static const char *setting_text(const struct debt *debt, struct arena *ar)
{
	const char *now = arena_printf(ar, "%lld", (long long)debt->found);

	return arena_printf(ar, "is %s, and was %s", config_value_text(debt->name, now, ar),
		debt->override ? config_value_text(debt->name, debt->override, ar) : "the default");
}

static void describe_setting(const struct duty_writer *wr)
{
	const struct debt *first = wr->first;
	struct duty *duty = wr->duty;
	struct arena *ar = wr->ar;
	const char *edit = arena_printf(ar, "--delete-config %s", first->name);

	if (first->override)
		edit = arena_printf(
			ar, "--add-config %s=%s", first->name, quoted(first->override, ar));
	duty->verb = "restore the old value";
	duty->title = arena_printf(ar, "%s of %s is still lowered", first->name,
		topics_phrase(wr->topics, wr->n_topics, ar));
	duty->detail = arena_printf(ar, "On %s it %s.", first->topic, setting_text(first, ar));
	add_command(wr, "configs",
		arena_printf(ar, "%s %s", topic_option(wr->topics, wr->n_topics, ar), edit));
}

static void describe_restart(const struct duty_writer *wr)
{
	struct duty *duty = wr->duty;
	bool sees_restarts = behaviour_of(wr->fa->cl)->has_znodes;

	duty->verb = "see whether it is safe to stop";
	duty->title = arena_printf(wr->ar, "Broker %d needs a restart", wr->first->broker);
	duty->detail = arena_printf(wr->ar,
		"A cancelled log-dir move left retention and compaction off for %s.%s",
		partitions_phrase(wr),
		sees_restarts ? "" : " If it restarted while no console ran, dismiss this duty.");
	add_command(wr, "safe-to-stop", arena_printf(wr->ar, "%d", wr->first->broker));
}

void duty_describe(struct duty *duty, const struct duty_facts *fa, struct arena *ar)
{
	struct duty_writer wr = { .duty = duty, .first = duty->debts.v, .fa = fa, .ar = ar };

	wr.topics = duty_topics(duty, &wr.n_topics, ar);
	duty->commands = arena_alloc(ar, duty->debts.n * sizeof(*duty->commands));
	if (duty->kind == DUTY_REPLICAS)
		describe_replicas(&wr);
	else if (duty->kind == DUTY_SETTING)
		describe_setting(&wr);
	else if (duty->kind == DUTY_RESTART)
		describe_restart(&wr);
	else if (wr.first->name)
		describe_reset(&wr);
	else
		describe_unseen(&wr);
	if (duty->is_unverified)
		duty->detail = arena_printf(
			ar, "%s kafops can't check now whether this is done.", duty->detail);
}

const char *debt_text(const struct debt *debt, const struct cluster *cl, struct arena *ar)
{
	const struct partition *pt = cluster_partition_find(cl, debt->topic, debt->partition);
	const char *name = arena_printf(ar, "%s-%d", debt->topic, debt->partition);

	if (debt->kind == DUTY_SETTING)
		return arena_printf(ar, "%s: %s", debt->topic, setting_text(debt, ar));
	if (debt->kind == DUTY_RESET)
		return arena_printf(ar, "%s: %s", name, reset_text(debt, cl, ar));
	if (debt->kind == DUTY_REPLICAS && pt)
		return arena_printf(ar, "%s: %d of %lld replicas are in sync", name, pt->n_isr,
			(long long)debt->wanted);
	return name;
}
