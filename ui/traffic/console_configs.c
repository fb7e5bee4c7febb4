/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of topic configs: they find the topics, and ask for the edits. */
#include <string.h>

#include "app/audit.h"
#include "core/change/alter_configs.h"
#include "core/configs/configs.h"
#include "core/configs/retention.h"
#include "ui/console/console.h"

/* From the key until the answer. */
struct configs_ui {
	struct arena *ar;
	const struct screen *screen;
	enum action action;
	struct choice_mark *topics;
	size_t n_topics;
	enum selection_use use;
	const char *setting; /* of the row; NULL: the operator types it */
	char help[160];      /* of the question about the retention */
};

static bool take_edits(struct console *co, const char *added, const char *deleted, struct err *err)
{
	const struct cluster *cl = session_cluster(co->ss);
	const struct configs_ui *ui = co->configs;
	struct config_edits edits;

	if (!config_edits_parse(added, deleted, ui->ar, &edits, err))
		return false;
	struct command *cm = command_new(&command_alter_configs);

	for (size_t i = 0; i < ui->n_topics; i++) {
		struct command_subject subject = { cluster_topic_find(cl, ui->topics[i].name),
			.by_hand = ui->topics[i].by_hand };

		if (subject.topic)
			command_add_edits(cm, cl, &subject, edits);
	}
	console_change_select(co, cm, ui->action, ui->use, NULL);
	return true;
}

/* ---- questions ---- */

static bool take_settings(struct console *co, const char *text, struct err *err)
{
	text += strspn(text, " ");
	return text[0] == '-' ? take_edits(co, NULL, text + 1, err)
			      : take_edits(co, text, NULL, err);
}

static bool take_value(struct console *co, const char *text, struct err *err)
{
	bool needs_brackets = strchr(text, ',') && text[strspn(text, " ")] != '[';

	return take_edits(co,
		arena_printf(co->key_ar, needs_brackets ? "%s=[%s]" : "%s=%s", co->configs->setting,
			text),
		NULL, err);
}

/* The unit chooses the setting. */
static bool take_retention(struct console *co, const char *text, struct err *err)
{
	bool is_size = strchr(text, 'B') != NULL;
	int64_t n;

	if (text[strspn(text, "0123456789. ")] == '\0' ||
		!(is_size ? units_parse_bytes(text, &n) : units_parse_dur(text, &n)))
		return err_set(
			err, ERR_USAGE, "Type a time or a size with its unit, such as 6h or 50GB.");
	co->configs->setting = is_size ? "retention.bytes" : "retention.ms";
	return take_value(co, text, err);
}

/* ---- keys ---- */

static void add_topic(struct configs_ui *ui, const char *name, bool by_hand)
{
	for (size_t i = 0; ui->screen->type == &dir_replica_list && i < ui->n_topics; i++)
		if (str_same(ui->topics[i].name, name))
			return;
	ui->topics[ui->n_topics++] =
		(struct choice_mark){ arena_strdup(ui->ar, name), .by_hand = by_hand };
}

/* The names are copied now, so that nothing that moves on the screen changes them. */
static void find_topics(struct console *co, struct configs_ui *ui)
{
	const struct screen *sc = ui->screen;
	size_t n_marks = 0;
	struct choice_mark *marks =
		sc->type == &topic_list ? choice_list(co->marks, &n_marks) : NULL;
	struct row_places rows =
		sc->type == &dir_replica_list ? console_selection(co) : (struct row_places){ 0 };
	const char *name = sc->view->arg ? sc->view->arg : screen_key(sc);

	ui->topics = arena_alloc(ui->ar, (n_marks + rows.n + 1) * sizeof(*ui->topics));
	for (size_t i = 0; i < n_marks; i++)
		add_topic(ui, marks[i].name, marks[i].by_hand);
	for (size_t i = 0; i < rows.n; i++)
		add_topic(ui, rows.v[i].topic, rows.n == 1);
	if (n_marks == 0 && sc->type != &dir_replica_list && *name)
		add_topic(ui, name, true);
	if (n_marks > 0)
		ui->use = SELECTED_TOPICS;
	if (rows.n > 0)
		ui->use = SELECTED_ROWS;
	mem_free(&marks);
}

static int64_t limit_of(const struct described_topic *described, const char *key)
{
	const struct reported_config *config = described ? described_config(described, key) : NULL;

	return retention_limit(config ? config->value : NULL, 1);
}

static struct retention_limits limits_of(const struct cluster *cl, const char *topic)
{
	const struct described_topic *described = described_find(cl, topic);

	return (struct retention_limits){ .ms = limit_of(described, "retention.ms"),
		.bytes = limit_of(described, "retention.bytes") };
}

/* "Now: 7d, no size limit. ", or "" if that is unknown. */
static const char *present_retention(
	const struct cluster *cl, const struct configs_ui *ui, struct arena *ar)
{
	struct retention_limits now = limits_of(cl, ui->topics->name);
	const char *size = "";

	for (size_t i = 0; i < ui->n_topics; i++) {
		struct retention_limits other = limits_of(cl, ui->topics[i].name);

		if (other.ms < 0)
			return "";
		if (other.ms != now.ms || other.bytes != now.bytes)
			return "Now their retention differs. ";
	}
	if (now.bytes == NEVER_MS)
		size = ", no size limit";
	else if (now.bytes >= 0)
		size = arena_printf(ar, ", %s per partition", UNITS_BYTES(now.bytes));
	return arena_printf(
		ar, "Now: %s%s. ", now.ms == NEVER_MS ? "no time limit" : UNITS_DUR(now.ms), size);
}

/* The present retention is read while the question is open. */
void console_configs_update(struct console *co)
{
	struct configs_ui *ui = co->configs;
	struct need_list needs = { 0 };

	if (co->pr.kind == PROMPT_QUESTION && co->question.answer == take_retention) {
		const char **topics = arena_alloc(co->ar, ui->n_topics * sizeof(*topics));

		for (size_t i = 0; i < ui->n_topics; i++)
			topics[i] = ui->topics[i].name;
		need_add(&needs,
			(struct need){ .facts = NEED_TOPIC_SETTINGS,
				.topics = topics,
				.n_topics = ui->n_topics });
		str_printf(ui->help, sizeof(ui->help),
			"%sType a time such as 6h, or a size per partition such as 50GB.",
			present_retention(session_cluster(co->ss), ui, co->ar));
	}
	session_declare(co->ss, &co->configs, &needs);
}

/* Sets co->configs. Returns false, and says why, if no edit can begin. */
static bool begin(struct console *co, enum action a)
{
	if (change_running(co->world.op.change)) {
		console_say(co, true, "Another change is still being sent. Wait until it is done.");
		return false;
	}
	console_range_drop(co);
	co->configs = arena_alloc(co->key_ar, sizeof(*co->configs));
	*co->configs = (struct configs_ui){ co->key_ar, screens_top(&co->st), .action = a };
	find_topics(co, co->configs);
	if (co->configs->n_topics == 0)
		console_say(co, true, "This list has no row to change.");
	return co->configs->n_topics > 0;
}

static const char *scope_text(struct console *co)
{
	if (co->configs->n_topics == 1)
		return console_shortened(co, co->configs->topics->name, 30);
	return str_counted(co->key_ar, co->configs->n_topics, "topic");
}

void console_edit_retention(struct console *co, const char *typed)
{
	if (!begin(co, ACTION_RETENTION))
		return;
	struct ui_question question = { .label = arena_printf(
						co->key_ar, "Retention of %s: ", scope_text(co)),
		.help = co->configs->help,
		.answer = take_retention };

	console_ask_unless_typed(co, question, typed);
}

void console_edit_configs(struct console *co, const char *typed)
{
	if (!begin(co, ACTION_EDIT_CONFIGS))
		return;
	struct ui_question question = { .label = arena_printf(
						co->key_ar, "Set on %s: ", scope_text(co)),
		.help = "KEY=VALUE,KEY=VALUE sets overrides, and -KEY,KEY removes them",
		.answer = take_settings };

	console_ask_unless_typed(co, question, typed);
}

void console_edit_value(struct console *co, const char *typed)
{
	if (!begin(co, ACTION_EDIT_VALUE))
		return;
	co->configs->setting = arena_strdup(co->key_ar, screen_key(co->configs->screen));
	struct ui_question question = { .label = arena_printf(
						co->key_ar, "%s=", co->configs->setting),
		.help = "the new value; times and sizes can have units: 6h, 50GB",
		.answer = take_value };

	console_ask_unless_typed(co, question, typed);
}

void console_remove_override(struct console *co)
{
	const char *setting = arena_strdup(co->key_ar, screen_key(screens_top(&co->st)));
	struct err err = { 0 };

	if (begin(co, ACTION_REMOVE_OVERRIDE) && !take_edits(co, NULL, setting, &err))
		console_say(co, true, "%s", err.text);
}

void console_undo_config(struct console *co)
{
	struct err err = { 0 };

	if (!begin(co, ACTION_UNDO_CONFIG))
		return;
	struct command *cm = audit_undo(&command_alter_configs, 0, co->configs->topics->name,
		session_cluster(co->ss), &err);

	if (cm)
		console_change_begin(co, cm, co->configs->action);
	if (err.code != ERR_NONE)
		console_say(co, true, "%s", err.text);
}
