/* SPDX-License-Identifier: Apache-2.0 */
/* The list engine: incremental updates, rows that outlive their entities, and the field tables. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/list/view.h"

enum { TOPICS = 64, PARTITIONS = 3, CHANGED = 6 };

static void set_state(struct fixture *fx, int topic, int partition, int which)
{
	static const char *const states[] = { "1,\"isr\":[1,2]", "1,\"isr\":[1]", "2,\"isr\":[2]",
		"-1,\"isr\":[]", "unreadable" };
	char path[64], data[128];

	str_printf(
		path, sizeof(path), "/brokers/topics/t-%d/partitions/%d/state", topic, partition);
	str_printf(data, sizeof(data),
		"{\"version\":1,\"controller_epoch\":1,\"leader_epoch\":1,\"leader\":%s}",
		states[which % 5]);
	fixture_znode(fx, path, data);
}

static struct fixture *many_topics(void)
{
	struct fixture *fx = fixture_new();
	struct strbuf tree;

	strbuf_init(&tree);
	for (int id = 1; id <= 2; id++)
		strbuf_printf(&tree,
			"/brokers/ids/"
			"%d\t{\"host\":\"b\",\"port\":1,\"jmx_port\":-1,\"timestamp\":\"1\","
			"\"version\":1}\n",
			id);
	for (int i = 0; i < TOPICS; i++)
		strbuf_printf(&tree,
			"/brokers/topics/t-%d\t{\"version\":1,\"partitions\":"
			"{\"0\":[1,2],\"1\":[2,1],\"2\":[1,2]}}\n",
			i);
	fixture_load_text(fx, tree.s);
	strbuf_fini(&tree);
	for (int i = 0; i < TOPICS * PARTITIONS; i++)
		set_state(fx, i / PARTITIONS, i % PARTITIONS, 0);
	return fx;
}

static void update(struct view *view, struct fixture *fx, const struct query *qu)
{
	struct changes ch = model_changes(fx->md);

	view_update(view, &ch, qu, fixture_now(fx));
	model_changes_clear(fx->md);
}

static void assert_like_new(struct view *kept, struct fixture *fx)
{
	struct view *fresh = view_new(kept->type, kept->world, kept->arg);
	const struct table *a = view_table(kept), *b = view_table(fresh);

	update(fresh, fx, &kept->qu);
	assert_int_equal(a->n_rows, b->n_rows);
	assert_int_equal(kept->n_undecided, fresh->n_undecided);
	for (size_t i = 0; i < b->n_rows; i++)
		assert_int_equal(a->find(a, b->key(b, i)), i);
	view_free(&fresh);
}

static void change_at_random(const struct view_type *type, const char *arg)
{
	static const char *const filters[] = { "", "under", "!offline", "leader 1" };
	struct fixture *fx = many_topics();
	struct view *view = view_new(type, fx->world, arg);
	unsigned seed = 1;

	for (int col = -1; col < (int)view_table(view)->n_cols; col++) {
		for (int turn = 0; turn < 64; turn++) {
			struct query qu = fixture_query(filters[turn / 16], col, turn & 8);

			for (int i = 0; i < CHANGED; i++) {
				int at = rand_r(&seed) % (TOPICS * PARTITIONS);

				set_state(fx, at / PARTITIONS, at % PARTITIONS, rand_r(&seed));
			}
			update(view, fx, &qu);
			assert_like_new(view, fx);
		}
	}
	view_free(&view);
	fixture_free(&fx);
}

static void updated_topics_equal_a_new_list_in_every_order(void **state)
{
	change_at_random(&topic_list, NULL);
}

static void updated_replicas_equal_a_new_list_in_every_order(void **state)
{
	change_at_random(&broker_replica_list, "1");
}

static int n_ranks, n_cells;

static void describe_nothing(struct view *view)
{
}

static struct value count_reads(const struct item *it)
{
	n_ranks += it->form == FORM_ORDER;
	n_cells += it->form == FORM_SCREEN;
	return value_of(VALUE_COUNT, health_topic(it->tp));
}

static void only_changed_topics_are_ranked_and_only_painted_cells_are_made(void **state)
{
	static const struct field fields[] = { { count_reads, "N", "n", .min = 4 }, { 0 } };
	struct query qu = fixture_query("", 0, false);
	struct fixture *fx = many_topics();
	struct view_type type = topic_list;
	struct view *view;
	struct strbuf out;

	type.fields = fields;
	type.describe = describe_nothing;
	view = view_new(&type, fx->world, NULL);
	update(view, fx, &qu);
	set_state(fx, 7, 0, 1);
	update(view, fx, &qu);
	assert_int_equal(n_ranks, TOPICS + 1);
	strbuf_init(&out);
	table_print(view_table(view), 80, 0, 5, false, &out);
	assert_int_equal(n_cells, 5);
	strbuf_fini(&out);
	view_free(&view);
	fixture_free(&fx);
}

static void a_key_leads_to_its_entity_until_the_entity_is_gone(void **state)
{
	static const struct {
		const struct view_type *type;
		const char *arg, *key;
	} rows[] = { { &topic_list, NULL, "t-7" }, { &partition_list, "t-7", "2" },
		{ &broker_replica_list, "1", "t-7-2" } };

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct fixture *fx = many_topics();
		struct view *view = view_new(rows[i].type, fx->world, rows[i].arg);
		const struct table *tb = view_table(view);
		struct item it;

		update(view, fx, NULL);
		fixture_children(fx, "/brokers/topics", (const char *[]){ "t-7", "t-8", NULL });
		assert_true(view_item(view, rows[i].key, &it));
		assert_string_equal(it.tp->name, "t-7");
		assert_ptr_equal(it.pt, rows[i].arg ? &it.tp->parts[2] : NULL);
		fixture_children(fx, "/brokers/topics", (const char *[]){ "t-8", NULL });
		assert_false(view_item(view, rows[i].key, &it));
		assert_true(tb->find(tb, rows[i].key) < tb->n_rows);
		view_free(&view);
		fixture_free(&fx);
	}
}

static void columns_come_first_and_names_are_unique_in_every_table(void **state)
{
	static const struct view_type *const types[] = {
#define LIST(id, type, title, words) &type,
#include "view/list/views.def"
	};

	for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++) {
		for (const struct field *a = types[i]->fields; a->get; a++) {
			assert_true(a->title ? a->name && a->min > 0 : !a[1].title);
			assert_true(!a->word || a->help);
			for (const struct field *b = a + 1; b->get; b++) {
				assert_false(a->name && str_same(a->name, b->name));
				assert_false(a->json && str_same(a->json, b->json));
				assert_false(a->word && str_same(a->word, b->word));
			}
		}
	}
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(updated_topics_equal_a_new_list_in_every_order),
		cmocka_unit_test(updated_replicas_equal_a_new_list_in_every_order),
		cmocka_unit_test(only_changed_topics_are_ranked_and_only_painted_cells_are_made),
		cmocka_unit_test(a_key_leads_to_its_entity_until_the_entity_is_gone),
		cmocka_unit_test(columns_come_first_and_names_are_unique_in_every_table),
	};

	return cmocka_run_group_tests_name("view/list/list", tests, NULL, NULL);
}
