/* SPDX-License-Identifier: Apache-2.0 */
#include "change_consent.h"

#include "base/mem.h"

void consent_put_options(
	const struct batch_change *bc, const struct harms *refused, struct strbuf *out)
{
	if (harms_put_options(refused, out))
		return;
	batch_note(bc->job,
		"PATTERN must match the %s that would stop working. To list them, run the command "
		"without --execute, and add: --json | jq -r '.items[] | select(.harms.outage) | "
		".topic'",
		str_counted(bc->cm->text, harms_count(refused, HARM_OUTAGE), "topic"));
}

void consent_warn_unused(const struct batch_change *bc)
{
	const struct command *cm = bc->cm;
	const char **names = mem_array(cm->n_items + cm->n_left_out + 1, sizeof(*names));

	for (size_t i = 0; i < cm->n_items; i++)
		names[i] = cm->items[i].topic;
	for (size_t i = 0; i < cm->n_left_out; i++)
		names[cm->n_items + i] = cm->left_out[i].topic;
	batch_warn_unused_accept(bc->job, names, cm->n_items + cm->n_left_out, "change");
	mem_free(&names);
}

void consent_put_harms(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	const struct findings *fs = &bc->op->change->findings;
	size_t n;

	if (harms_is_empty(&fs->harms))
		return;
	const struct finding *v = findings_about(fs, SEVERITY_WARNING, it->name, &n);
	json_t *harms = json_object();

	if (bc->cm->ops->effect == EFFECT_CUTS_LOGS)
		v = findings_about(fs, SEVERITY_WARNING, it->topic, &n);
	for (size_t i = 0; i < n; i++)
		if (v[i].harm != HARM_NONE)
			json_put(harms, harm_name(v[i].harm), json_text(v[i].kind));
	if (json_object_size(harms) > 0)
		json_put(out, "harms", harms);
	else
		json_decref(harms);
}
