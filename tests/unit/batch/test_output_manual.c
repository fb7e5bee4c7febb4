/* SPDX-License-Identifier: Apache-2.0 */
/* Compares kafops-output(5) with the fields that the batch commands print. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/str.h"
#include "batch/job.h"
#include "tests/lib/unit.h"

/* Appends the names in a line such as `.BR host ", " port`. */
static void put_names(struct strbuf *out, char *line)
{
	char *rest, *name;

	strtok_r(line, " ", &rest);
	while ((name = strtok_r(NULL, " \",", &rest)))
		strbuf_printf(out, "%s ", name);
}

static void put_documented(struct strbuf *out, const char *section)
{
	const char *top = getenv("top_srcdir");
	bool is_inside = false, is_tag = false;
	char path[4096], line[1024];
	FILE *manual;

	str_printf(path, sizeof(path), "%s/man/kafops-output.5", top ? top : ".");
	manual = fopen(path, "r");
	assert_non_null(manual);
	while (manual && fgets(line, sizeof(line), manual)) {
		line[strcspn(line, "\n")] = '\0';
		if (str_starts(line, ".SS ") || str_starts(line, ".SH "))
			is_inside = str_same(line + strlen(".SS "), section);
		if (is_inside && is_tag)
			put_names(out, line);
		is_tag = str_same(line, ".TP");
	}
	if (manual)
		fclose(manual);
}

static void assert_documented(const char *section, const char *const *fields)
{
	struct strbuf documented, printed;

	strbuf_init(&documented);
	strbuf_init(&printed);
	put_documented(&documented, section);
	for (; *fields; fields++)
		strbuf_printf(&printed, "%s ", *fields);
	assert_string_equal(documented.s, printed.s);
	strbuf_fini(&documented);
	strbuf_fini(&printed);
}

static void the_manual_lists_every_field_in_order(void **state)
{
	assert_documented("topics", cmd_topics.fields);
	assert_documented("brokers", cmd_brokers.fields);
	assert_documented("dirs", cmd_dirs.fields);
	assert_documented("groups", cmd_groups.fields);
	assert_documented("groups \\-\\-partitions", cmd_group_partitions.fields);
	assert_documented("reset\\-offsets", cmd_reset_offsets.fields);
	assert_documented("configs", cmd_configs.fields);
	assert_documented("configs with a change", cmd_alter_configs.fields);
	assert_documented("configs of brokers", cmd_broker_configs.fields);
	assert_documented("add\\-partitions", cmd_add_partitions.fields);
	assert_documented("rescue", cmd_rescue.fields);
	assert_documented("report", cmd_report.fields);
	assert_documented("peek", cmd_peek.fields);
	assert_documented("transactions", cmd_transactions.fields);
	assert_documented("deletions", cmd_deletions.fields);
	assert_documented("delete", cmd_delete.fields);
	assert_documented("delete \\-\\-group", cmd_delete_group.fields);
	assert_documented("delete\\-records", cmd_delete_records.fields);
	assert_documented("elect", cmd_elect.fields);
	assert_documented("unregister", cmd_unregister.fields);
	assert_documented("status", cmd_status.fields);
	assert_documented("wait", cmd_wait.fields);
	assert_documented("plan", cmd_plan.fields);
	assert_documented("reassign", cmd_reassign.fields);
	assert_documented("reassign \\-\\-runs", cmd_runs.fields);
	assert_documented("moves", cmd_moves.fields);
	assert_documented("throttles", cmd_throttles.fields);
	assert_documented("info", cmd_info.fields);
	assert_documented("describe", cmd_describe.detail_fields);
	assert_documented("dirs \\-\\-replicas", cmd_dirs.detail_fields);
	assert_documented("throttles \\-\\-clear\\-leftover", cmd_clear_leftover.fields);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_manual_lists_every_field_in_order),
	};

	return cmocka_run_group_tests_name("batch/output_manual", tests, NULL, NULL);
}
