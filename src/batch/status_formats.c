/* SPDX-License-Identifier: Apache-2.0 */
#include "batch/status_formats.h"

#include <string.h>

#include "base/utf8.h"
#include "core/duties/duties.h"
#include "core/groups/groups.h"

const char *status_level_name(enum health_level level)
{
	static const char *const names[] = { "ok", "warning", "critical", "unknown" };

	return names[level];
}

static void push_duties(json_t *findings, const struct duties *duties, enum duty_kind kind)
{
	json_t *finding = json_object(), *commands = json_array();
	SCOPED_STRBUF(text);
	json_int_t n = 0;

	for (size_t i = 0; i < duties->n; i++) {
		const struct duty *duty = &duties->v[i];

		if (duty->kind != kind)
			continue;
		strbuf_printf(&text, "%s%s. %s", n++ > 0 ? " " : "", duty->title, duty->detail);
		for (size_t k = 0; k < duty->n_commands; k++)
			json_push(commands, json_text(duty->commands[k]));
	}
	json_put(finding, "severity", json_text("info"));
	json_put(finding, "kind", json_text(duty_kind_name(kind)));
	json_put(finding, "count", json_integer(n));
	json_put(finding, "text", json_text(text.s));
	json_put(finding, "commands", commands);
	if (n > 0)
		json_push(findings, finding);
	else
		json_decref(finding);
}

json_t *status_item(const struct status_answer *answer)
{
	json_t *item = json_object(), *findings = json_array();

	for (enum health_kind kind = 0; kind < HEALTH_KINDS; kind++) {
		const struct health_finding *found = &answer->report.of[kind];
		enum health_level level =
			thresholds_level_in(answer->thresholds, &answer->report, kind);
		json_t *finding;

		if (found->count == 0)
			continue;
		finding = json_object();
		json_put(finding, "severity",
			json_text(level == HEALTH_OK ? "info" : status_level_name(level)));
		json_put(finding, "kind", json_text(health_kind_name(kind)));
		json_put(finding, "count", json_integer((json_int_t)found->count));
		json_put(finding, "text", json_text(found->text));
		json_push(findings, finding);
	}
	for (enum duty_kind kind = 0; answer->duties && kind < DUTY_KINDS; kind++)
		push_duties(findings, answer->duties, kind);
	json_put(item, "status", json_text(status_level_name(answer->level)));
	json_put(item, "findings", findings);
	return item;
}

static bool is_fresh(const struct status_answer *answer)
{
	return answer->report.of[HEALTH_STALE].count == 0;
}

static bool is_judged(const struct status_answer *answer, enum health_kind kind)
{
	if (kind == HEALTH_GROUP_BEHIND)
		return answer->is_by_age;
	if (kind == HEALTH_GROUP_STUCK || kind == HEALTH_GROUP_STOPPED)
		return answer->groups && !answer->is_by_age;
	return kind < HEALTH_GROUP_LOSING_DATA || answer->groups;
}

/* A graph shows a missing value as a gap, where an old value or 0 would mislead. */
static bool has_value(const struct status_answer *answer, enum health_kind kind)
{
	const struct health_finding *found = &answer->report.of[kind];

	return health_is_current(&answer->report, kind) && is_judged(answer, kind) &&
		(found->count > 0 || !found->is_undecided);
}

/* Nagios reads performance data after a bar, and shows a semicolon as a colon. */
static void put_plugin_text(struct strbuf *out, const char *text)
{
	SCOPED_STRBUF(safe);

	utf8_printable(&safe, text, strlen(text), true);
	for (const char *at = safe.s; *at; at++)
		if (*at == '|')
			strbuf_put(out, "\\x7c");
		else
			strbuf_putn(out, *at == ';' ? "," : at, 1);
}

static void put_performance(
	struct strbuf *out, const struct status_answer *answer, enum health_kind kind)
{
	if (!has_value(answer, kind))
		return;
	strbuf_putc(out, ' ');
	for (const char *at = health_kind_name(kind); *at; at++)
		strbuf_putn(out, *at == '-' ? "_" : at, 1);
	strbuf_printf(out, "=%zu", answer->report.of[kind].count);
}

/* Of the smaller findings, the line names what is unchecked, and what a threshold raises. */
static void put_reasons(struct strbuf *out, const struct status_answer *answer)
{
	bool is_healthy = headline_is_working(answer->report.headline);
	const char *separator = is_healthy ? "" : ", ";
	const char *suspected = answer->report.of[HEALTH_SUSPECTED_PROBLEM].text;

	put_plugin_text(out, is_healthy ? "" : answer->report.summary);
	if (suspected && answer->level == HEALTH_UNKNOWN &&
		answer->report.headline == HEADLINE_UNHEALTHY) {
		strbuf_put(out, separator);
		put_plugin_text(out, suspected);
	}
	for (enum health_kind kind = 0; is_fresh(answer) && kind < HEALTH_KINDS; kind++) {
		const struct health_finding *found = &answer->report.of[kind];
		bool is_raised =
			thresholds_level_in(answer->thresholds, &answer->report, kind) != HEALTH_OK;
		bool is_named = is_raised || kind == HEALTH_UNCHECKED;
		bool is_in_summary =
			health_kind_level(kind) != HEALTH_OK && kind < HEALTH_GROUP_LOSING_DATA;

		if (kind == HEALTH_BROKER_SLOW)
			is_named = is_healthy; /* else the summary has it */
		if ((kind == HEALTH_DIR_FULL || kind == HEALTH_RUN_ATTENTION) && found->count > 0)
			is_in_summary = !is_healthy && strstr(answer->report.summary, found->text);
		if (found->count == 0 || !is_named || is_in_summary)
			continue;
		strbuf_put(out, separator);
		put_plugin_text(out, found->text);
		separator = ", ";
	}
	if (is_fresh(answer) && cluster_brokers_are_known(answer->cl) &&
		cluster_assignments_are_whole(answer->cl))
		strbuf_printf(out, "%s%zu broker%s, %zu partition%s", separator,
			answer->cl->n_brokers, answer->cl->n_brokers == 1 ? "" : "s",
			answer->cl->n_partitions, answer->cl->n_partitions == 1 ? "" : "s");
}

static bool is_off(struct threshold threshold)
{
	return threshold.is_set && threshold.from == 0;
}

/* In Nagios, a threshold of 0 means "above 0". Here it means off, so the line says so. */
void status_put_ignored(struct strbuf *out, const struct thresholds *th)
{
	for (enum health_kind kind = 0; kind < HEALTH_KINDS; kind++) {
		struct threshold warning = th->warning[kind], critical = th->critical[kind];
		const char *name = health_kind_name(kind);

		if (!is_off(warning) && !is_off(critical))
			continue;
		if (critical.from > 0)
			strbuf_printf(out, " (%s ignored below %d)", name, (int)critical.from);
		else if (critical.percent > 0)
			strbuf_printf(out, " (%s ignored unless critical)", name);
		else
			strbuf_printf(out, " (%s %s)", name,
				warning.from > 0 || warning.percent > 0 ? "never critical"
									: "ignored");
	}
}

void status_put_plugin_level(struct strbuf *out, enum health_level level)
{
	static const char *const words[] = { "OK", "WARNING", "CRITICAL", "UNKNOWN" };

	strbuf_printf(out, "KAFOPS %s - ", words[level]);
}

void status_put_nagios(struct strbuf *out, const struct status_answer *answer)
{
	status_put_plugin_level(out, answer->level);
	put_reasons(out, answer);
	status_put_ignored(out, answer->thresholds);
	strbuf_put(out, " |");
	put_performance(out, answer, HEALTH_UNDER_REPLICATED);
	put_performance(out, answer, HEALTH_OFFLINE);
	for (enum health_kind kind = 0; kind < HEALTH_KINDS; kind++)
		if (kind != HEALTH_UNDER_REPLICATED && kind != HEALTH_OFFLINE)
			put_performance(out, answer, kind);
	strbuf_putc(out, '\n');
}

struct gauges {
	json_t *all;
	struct strbuf cluster; /* the value of the label, escaped */

	/* Of the present gauge. */
	const char *name, *help;
	struct strbuf *out; /* its samples */
};

static void end_gauge(struct gauges *ga)
{
	SCOPED_STRBUF(head);

	strbuf_printf(&head, "# HELP %s %s\n# TYPE %s gauge\n", ga->name, ga->help, ga->name);
	json_put(ga->all, head.s, json_text(ga->out->s));
	strbuf_clear(ga->out);
}

static void begin_gauge(struct gauges *ga, const char *name, const char *help)
{
	if (ga->name)
		end_gauge(ga);
	ga->name = name;
	ga->help = help;
}

/* `label` may be NULL. */
static void put_sample(struct gauges *ga, const char *label, const char *value, size_t number)
{
	strbuf_printf(ga->out, "%s{cluster=\"%s\"", ga->name, ga->cluster.s);
	if (label)
		strbuf_printf(ga->out, ",%s=\"%s\"", label, value);
	strbuf_printf(ga->out, "} %zu\n", number);
}

static void put_label_value(struct strbuf *out, const char *text)
{
	SCOPED_STRBUF(safe);

	utf8_printable(&safe, text, strlen(text), false);
	for (const char *at = safe.s; *at; at++) {
		strbuf_put(out, *at == '"' || *at == '\\' ? "\\" : "");
		strbuf_putc(out, *at);
	}
}

static void put_sizes(struct gauges *ga, const struct cluster *cl)
{
	if (cluster_brokers_are_known(cl)) {
		begin_gauge(ga, "kafops_brokers", "Brokers that are registered or have replicas.");
		put_sample(ga, "state", "up", cluster_brokers_up(cl));
		put_sample(
			ga, "state", "down", cluster_brokers_expected(cl) - cluster_brokers_up(cl));
	}
	if (cl->topics_fact.know == KNOW_PRESENT) {
		begin_gauge(ga, "kafops_topics", "Topics that kafops can see.");
		put_sample(ga, NULL, NULL, cl->n_topics);
	}
	if (cluster_assignments_are_whole(cl)) {
		begin_gauge(ga, "kafops_partitions", "Partitions of these topics.");
		put_sample(ga, NULL, NULL, cl->n_partitions);
	}
}

/* A request that has no answer makes the data stale, which is the alarm. */
static void put_zookeeper_watched(struct gauges *ga, const struct status_answer *answer)
{
	const struct cluster *cl = answer->cl;

	if (!cl || !behaviour_of(cl)->hides_zookeeper)
		return;
	bool is_unprobed = evidence_for(cl, EVIDENCE_PROBE).gap == GAP_UNPROBED;
	bool is_blind = cl->skips_topic_configs || (is_unprobed && is_fresh(answer));

	begin_gauge(ga, "kafops_zookeeper_watched",
		"0: an outage of ZooKeeper would go unnoticed. kafops needs a lasting state "
		"folder, and DESCRIBE_CONFIGS on a topic.");
	put_sample(ga, NULL, NULL, !is_blind);
}

/* `topic` may be NULL. */
static void put_group_sample(
	struct gauges *ga, const char *group, const char *topic, int64_t number)
{
	strbuf_printf(ga->out, "%s{cluster=\"%s\",group=\"", ga->name, ga->cluster.s);
	put_label_value(ga->out, group);
	if (topic) {
		strbuf_put(ga->out, "\",topic=\"");
		put_label_value(ga->out, topic);
	}
	strbuf_printf(ga->out, "\"} %lld\n", (long long)number);
}

static void put_lags(struct gauges *ga, const struct consumer_group *gr, wall_ms seen)
{
	for (size_t i = 0; gr->is_current && i < gr->n_parts; i++) {
		const char *topic = gr->parts[i].log->topic;

		if (i > 0 && topic == gr->parts[i - 1].log->topic)
			continue;
		struct group_sum sum =
			group_sum_of(gr, (struct topic_filter){ .name = topic }, seen);

		if (sum.n > sum.n_unclaimed && sum.n_unknown == sum.n_unclaimed)
			put_group_sample(ga, gr->name, topic, sum.lag);
	}
}

static void put_groups(struct gauges *ga, const struct status_answer *answer)
{
	begin_gauge(ga, "kafops_group_lag",
		"Offsets that a group can still read, where all are known.");
	for (size_t i = 0; i < answer->n_groups; i++)
		put_lags(ga, answer->groups[i], answer->cl->traffic->seen);
	begin_gauge(ga, "kafops_group_seconds_behind", "Age of a group's oldest unread record.");
	for (size_t i = 0; i < answer->n_groups; i++) {
		const struct consumer_group *gr = answer->groups[i];

		if (gr->is_current && gr->sum.n > 0 && gr->sum.behind >= 0)
			put_group_sample(ga, gr->name, NULL, (gr->sum.behind + 500) / 1000);
	}
}

json_t *status_gauges(const struct status_answer *answer)
{
	SCOPED_STRBUF(samples);
	struct gauges ga = { .all = json_object(), .out = &samples };

	strbuf_init(&ga.cluster);
	put_label_value(&ga.cluster, answer->name);
	begin_gauge(&ga, "kafops_status", "Exit status: 0 ok, 1 warning, 2 critical, 3 unknown.");
	put_sample(&ga, NULL, NULL, answer->level);
	begin_gauge(&ga, "kafops_findings", "Count of each kind of finding, where it is known.");
	for (enum health_kind kind = 0; kind < HEALTH_KINDS; kind++)
		if (has_value(answer, kind))
			put_sample(
				&ga, "kind", health_kind_name(kind), answer->report.of[kind].count);
	if (is_fresh(answer))
		put_sizes(&ga, answer->cl);
	put_zookeeper_watched(&ga, answer);
	if (answer->groups)
		put_groups(&ga, answer);
	begin_gauge(&ga, "kafops_taken_at_seconds", "Unix time of this answer.");
	put_sample(&ga, NULL, NULL, (size_t)(answer->taken_at.ms / 1000));
	end_gauge(&ga);
	strbuf_fini(&ga.cluster);
	return ga.all;
}

void status_put_gauges(struct strbuf *out, json_t *gauges)
{
	const char *head;
	json_t *samples;

	json_object_foreach(gauges, head, samples)
		strbuf_printf(out, "%s%s", head, json_string_value(samples));
	json_decref(gauges);
}

struct status_answer status_unknown(const char *name, const struct thresholds *th, const char *why)
{
	return (struct status_answer){ .name = name,
		.thresholds = th,
		.level = HEALTH_UNKNOWN,
		.report = { .headline = HEADLINE_UNKNOWN,
			.summary = why,
			.of[HEALTH_STALE] = { .count = 1, .text = why } } };
}

json_t *status_part(const struct status_answer *answer, json_t *causes)
{
	json_t *part = json_object();
	SCOPED_STRBUF(reasons);

	put_reasons(&reasons, answer);
	json_put(part, "level", json_integer(answer->level));
	json_put(part, "headline", json_text(headline_word(answer->report.headline)));
	json_put(part, "summary", json_text(answer->report.summary));
	json_put(part, "causes", causes);
	json_put(part, "reasons", json_text(reasons.s));
	json_put(part, "gauges", status_gauges(answer));
	return part;
}
