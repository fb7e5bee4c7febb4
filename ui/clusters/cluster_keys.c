/* SPDX-License-Identifier: Apache-2.0 */
/* A console only names the next destination. app/clusters/switching goes there after its end. */
#include "ui/clusters/cluster_keys.h"

#include "core/change/change.h"
#include "core/change/record.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"

/* Only this process can record the outcome of a pending request, so the first attempt warns. */
static void leave(struct console *co, struct destination to)
{
	uint64_t out = change_running(co->world.op.change);
	const char *again = "Press q again to quit";
	char id[RECORD_ID_MAX];

	co->destination = to;
	if (out == co->quit_told || out == 0) {
		if (planner_may_drop(co))
			runs_quit(co);
		return;
	}
	co->quit_told = out;
	if (to.kind != TO_SHELL)
		again = "Repeat this to leave";
	if (change_awaits_quota(co->world.op.change))
		console_say(co, true, "A change waits for a quota. %s without sending the rest.",
			again);
	else
		console_say(co, true, "%s %s has no answer yet. %s anyway.",
			co->world.op.change->cm->ops->name, record_id_text(id, out), again);
	co->until_answer = out;
}

void cluster_keys_leave(struct console *co, enum destination_kind kind)
{
	leave(co, (struct destination){ .kind = kind });
}

/* The file is checked first, so that an error in it costs no open console. */
static bool read_profiles(struct console *co, struct profiles *out)
{
	struct err err = { 0 };

	if (!profiles_read(co->opt, out, co->key_ar, &err)) {
		console_say(co, true, "%s", err.text);
		return false;
	}
	if (out->n == 0)
		console_say(co, false, "There is no profile in %s. See man kafops-config.",
			out->file ? out->file : "~/.config/kafops/config");
	return out->n > 0;
}

void cluster_keys_show_list(struct console *co)
{
	struct profiles profiles;

	if (console_lists_clusters(co))
		screens_pop_to(&co->st, co->st.v[0]->type, session_now(co->ss));
	else if (switching_returns_to_list() || read_profiles(co, &profiles))
		cluster_keys_leave(co, TO_LIST);
}

void cluster_keys_open(struct console *co, const char *profile)
{
	struct destination to = { .kind = TO_CLUSTER };
	struct profiles profiles;
	struct err err = { 0 };

	if (!read_profiles(co, &profiles))
		return;
	if (!*profile)
		console_say(
			co, true, "Name a profile, for example :cluster %s", profiles.v[0].name);
	else if (!profiles_have(&profiles, profile, &err))
		console_say(co, true, "%s", err.text);
	else if (str_copy(to.profile, sizeof(to.profile), profile))
		leave(co, to);
}

const char *cluster_keys_obstacle(const struct console *co)
{
	if (session_replay(co->ss).is_replay && !co->opt->is_demo)
		return "A recording has only one cluster.";
	return NULL;
}

const char *cluster_keys_list_obstacle(const struct console *co)
{
	if (!console_lists_clusters(co) || screens_can_pop(&co->st))
		return cluster_keys_obstacle(co);
	return co->world.facts.clusters->n > 0 ? "This is the list of clusters."
					       : "There is no profile.";
}

const char *cluster_keys_reconnect_obstacle(const struct console *co)
{
	if (!console_lists_clusters(co))
		return console_replay_obstacle(co);
	return *screen_key(co->st.v[0]) ? NULL : "There is no cluster under the cursor.";
}

void cluster_keys_reconnect(struct console *co)
{
	if (!console_lists_clusters(co)) {
		session_reconnect(co->ss);
		return;
	}
	const char *profile = screen_key(co->st.v[0]);

	console_say(co, false, "Connecting to %s again.", profile);
	watchers_retry(co->world.watchers, arena_strdup(co->key_ar, profile));
}

void cluster_keys_complete(struct console *co, prompt_take_fn *take, void *ctx)
{
	struct profiles profiles;

	if (!profiles_read(co->opt, &profiles, co->ar, NULL))
		return;
	for (size_t i = 0; i < profiles.n; i++)
		take(ctx, arena_printf(co->ar, "cluster %s", profiles.v[i].name));
}
