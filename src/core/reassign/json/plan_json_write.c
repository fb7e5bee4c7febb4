/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a plan in the format of kafka-reassign-partitions. */
#include "core/reassign/plan_json.h"

#include "base/json.h"
#include "base/str.h"

static void put_entry(struct strbuf *out, const struct plan_entry *entry, bool with_origin)
{
	strbuf_put(out, "{\"topic\":");
	json_write_text(out, entry->topic);
	strbuf_put(out, ",\"partition\":");
	strbuf_put_number(out, entry->partition);
	strbuf_put(out, ",\"replicas\":[");
	strbuf_put_numbers(out, entry->replicas, entry->n_replicas);
	if (with_origin && entry->from) {
		strbuf_put(out, "],\"from\":[");
		strbuf_put_numbers(out, entry->from, entry->n_from);
	}
	strbuf_put(out, "],\"log_dirs\":[");
	for (size_t i = 0; i < entry->n_replicas; i++) {
		const char *dir = plan_dir(entry, i);

		if (i > 0)
			strbuf_putc(out, ',');
		if (dir)
			json_write_text(out, dir);
		else
			strbuf_put(out, "\"any\"");
	}
	strbuf_put(out, "]}");
}

void plan_write(struct strbuf *out, const struct plan *plan, bool with_origin)
{
	strbuf_put(out, "{\"version\":1,");
	if (with_origin && plan->goal.text) {
		strbuf_put(out, "\"goal\":");
		json_write_text(out, plan->goal.text);
		strbuf_putc(out, ',');
	}
	if (with_origin && plan->throttle > 0)
		strbuf_printf(out, "\"throttle\":%lld,", (long long)plan->throttle);
	if (with_origin && plan->dir_throttle > 0)
		strbuf_printf(out, "\"log_dir_throttle\":%lld,", (long long)plan->dir_throttle);
	strbuf_put(out, "\"partitions\":[");
	for (size_t i = 0; i < plan->n; i++) {
		strbuf_put(out, i ? ",\n" : "\n");
		put_entry(out, &plan->v[i], with_origin);
	}
	strbuf_put(out, "\n]}\n");
}
