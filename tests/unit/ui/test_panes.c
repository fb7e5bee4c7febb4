/* SPDX-License-Identifier: Apache-2.0 */
/* Which panes a terminal gets, where they are, and which has the focus. The views are made up. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/lib/unit.h"
#include "ui/views/panes.h"

static const wall_ms now = { 1000 };
static struct screens st;
static struct pane_room room;
static const char *const *names; /* the rows of each list */
static int n_work, n_alerts, n_updates;

static size_t count(struct view *view)
{
	size_t n = 0;

	while (names[n])
		n++;
	return n;
}

static bool load(struct item *it)
{
	return it->at < count(NULL);
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return names[it->at];
}

static struct value name_of(const struct item *it)
{
	return value_text(names[it->at]);
}

static void describe(struct view *view)
{
	n_updates++;
}

static struct pane_lines work_lines(const struct view *view)
{
	return (struct pane_lines){ .least = 1, .most = n_work };
}

static struct pane_lines alert_lines(const struct view *view)
{
	return (struct pane_lines){ .least = n_alerts, .most = n_alerts };
}

static const struct field fields[] = { { .title = "NAME", .name = "name", .get = name_of }, { 0 } };

#define PAGE(id) .name = #id, .rebuild_on = CHG_TOPICS, .describe = describe
#define LIST(id) PAGE(id), .fields = fields, .count = count, .load = load, .key = key_of

static const struct view_type page = { PAGE(page) };
static const struct view_type work = { PAGE(work), .lines = work_lines };
static const struct view_type alerts = { PAGE(alerts), .lines = alert_lines };
static const struct view_type confirmation = { PAGE(confirmation), .fills_screen = true };
static const struct view_type form = { PAGE(form), .side = &page };
static const struct view_type topics = { LIST(topics), .where = IN_TOPICS, .has_details = true,
	.opens = &page };
static const struct view_type moves = { LIST(moves), .has_details = true, .opens = &page };
static const struct pane_row rows[] = { { .left = &alerts }, { .left = &work, .right = &topics },
	{ .left = &page }, { 0 } };
static const struct view_type grid = { PAGE(grid), .panes = rows };

static int set_up(void **state)
{
	static const struct cluster cluster;
	static const struct world_facts world = { .cl = &cluster };
	static const char *const all[] = { "a", "b", "c", NULL };

	st = (struct screens){ .world = &world };
	room = (struct pane_room){ .has_spare_line = true, .progress = &work };
	names = all;
	n_work = n_alerts = 0;
	return 0;
}

static int tear_down(void **state)
{
	screens_fini(&st);
	return 0;
}

static void show(const struct view_type *type)
{
	screens_push(&st, type, NULL, now);
}

static void arrange(int width, int height)
{
	struct layout lo = layout_frame(width, height);

	room.terminal_height = height;
	room.area = (struct rect){ .y = lo.title, .width = width, .height = lo.message - lo.title };
	panes_arrange(&st, &room, now);
}

static void update(void)
{
	screens_update(&st, &(struct changes){ .bits = CHG_TOPICS }, now);
}

/* The shown panes with their sizes. The focused one has a star. */
static const char *panes(int width, int height)
{
	static char text[256];
	SCOPED_STRBUF(sb);

	arrange(width, height);
	for (int i = 0; i < PANES_MAX; i++) {
		const struct screen *sc = panes_shown(&st, i);

		if (sc)
			strbuf_printf(&sb, ", %s%s %dx%d", sc == screens_top(&st) ? "*" : "",
				sc->view->arg ? sc->view->arg : sc->type->name, sc->rect.width,
				sc->rect.height);
	}
	str_printf(text, sizeof(text), "%s", sb.s + strlen(", "));
	return text;
}

static void press_tab(void)
{
	panes_choose(&st, panes_next(&st));
}

static void press_down(void)
{
	tablewin_move(&screens_top(&st)->tw, screen_table(screens_top(&st)), 1);
}

/* Each pane begins where the one before it ends. */
static void assert_tiled(void)
{
	int x = 0, y = room.area.y;

	for (int i = 0; i < PANES_MAX; i++) {
		const struct screen *sc = panes_shown(&st, i);

		if (!sc)
			continue;
		assert_true(sc->rect.x == x && sc->rect.y == y);
		assert_true(sc->rect.width >= LAYOUT_WIDTH_MIN - (x > 0 ? LAYOUT_DIVIDER : 0));
		assert_int_equal(sc->view->page.width, sc->rect.width);
		x += sc->rect.width + LAYOUT_DIVIDER;
		if (x == room.area.width + LAYOUT_DIVIDER) {
			x = 0;
			y += sc->rect.height;
		}
	}
	assert_true(x == 0 && y == room.area.y + room.area.height);
	assert_true(screens_top(&st)->rect.height > 1);
}

static void panes_fill_each_size_without_gap_or_overlap(void **state)
{
	const struct view_type *const types[] = { &topics, &moves, &form, &grid };

	room.has_spare_line = false;
	for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++) {
		show(types[i]);
		for (int height = 5; height <= 120; height++) {
			for (int width = 20; width <= 400; width++) {
				if (layout_frame(width, height).too_small)
					continue;
				n_work = width % 31;
				n_alerts = width % 37;
				arrange(width, height);
				assert_tiled();
				if (panes_next(&st) >= 0)
					press_tab();
			}
		}
	}
}

static void details_are_beside_a_long_list_and_below_a_wide_one(void **state)
{
	show(&topics);
	assert_string_equal(panes(80, 24), "*topics 80x20");
	assert_string_equal(panes(160, 50), "*topics 86x46, a 72x46");
	assert_string_equal(panes(80, 50), "*topics 80x9, a 80x37");
	show(&moves);
	assert_string_equal(panes(160, 50), "*moves 160x9, a 160x37");
	assert_string_equal(panes(160, 24), "*moves 86x20, a 72x20");
}

static void details_follow_the_cursor_unless_they_have_the_focus(void **state)
{
	static const char *const others[] = { "a", "c", NULL };

	show(&topics);
	press_down();
	assert_string_equal(panes(160, 50), "*topics 86x46, b 72x46");
	press_tab();
	names = others;
	update();
	assert_string_equal(panes(160, 50), "topics 86x46, *b 72x46");
	assert_true(screens_pop(&st, now));
	assert_string_equal(panes(160, 50), "*topics 86x46, c 72x46");
	names += 2;
	update();
	assert_string_equal(panes(160, 50), "*topics 160x46");
}

static void a_prompt_keeps_its_pane_when_the_terminal_shrinks(void **state)
{
	show(&topics);
	arrange(160, 50);
	press_tab();
	room.holds_focus = true;
	assert_string_equal(panes(80, 24), "*a 80x20");
	room.holds_focus = false;
	assert_string_equal(panes(80, 24), "*topics 80x20");
}

static void progress_takes_a_fifth_or_one_line_and_nothing_of_a_confirmation(void **state)
{
	show(&page);
	n_work = 500;
	assert_string_equal(panes(160, 50), "*page 160x36, work 160x10");
	assert_string_equal(panes(80, 24), "*page 80x20, work 80x1");
	assert_int_equal(panes_next(&st), -1);
	show(&confirmation);
	assert_string_equal(panes(160, 50), "*confirmation 160x46");
}

static void a_side_pane_never_has_the_focus(void **state)
{
	show(&form);
	assert_string_equal(panes(160, 50), "*form 105x46, page 53x46");
	assert_int_equal(panes_next(&st), -1);
	assert_int_equal(panes_at(&st, 150, 10), -1);
}

static void a_new_first_pane_gets_the_focus_until_the_user_works_in_another(void **state)
{
	show(&grid);
	assert_string_equal(panes(119, 30), "*grid 119x26");
	assert_string_equal(panes(120, 30), "*topics 120x5, page 120x21");
	n_alerts = n_work = 2;
	assert_string_equal(panes(120, 30), "*alerts 120x3, work 59x5, topics 59x5, page 120x18");
	n_alerts = n_work = 0;
	arrange(120, 30);
	press_down();
	n_alerts = 2;
	assert_string_equal(panes(120, 30), "alerts 120x3, *topics 120x5, page 120x18");
}

static void a_tall_narrow_terminal_stacks_the_grid(void **state)
{
	show(&grid);
	n_work = 2;
	assert_string_equal(panes(80, 50), "*work 80x3, topics 80x5, page 80x38");
}

static int count_updates(void)
{
	arrange(160, 50);
	n_updates = 0;
	update();
	arrange(160, 50);
	return n_updates;
}

static void hidden_covered_and_replaced_views_are_not_updated(void **state)
{
	show(&grid);
	assert_int_equal(count_updates(), 4);
	show(&topics);
	assert_int_equal(count_updates(), 3);
	st.hides_panes = true;
	assert_int_equal(count_updates(), 1);
}

#define CLAIM(fn) cmocka_unit_test_setup_teardown(fn, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		CLAIM(panes_fill_each_size_without_gap_or_overlap),
		CLAIM(details_are_beside_a_long_list_and_below_a_wide_one),
		CLAIM(details_follow_the_cursor_unless_they_have_the_focus),
		CLAIM(a_prompt_keeps_its_pane_when_the_terminal_shrinks),
		CLAIM(progress_takes_a_fifth_or_one_line_and_nothing_of_a_confirmation),
		CLAIM(a_side_pane_never_has_the_focus),
		CLAIM(a_new_first_pane_gets_the_focus_until_the_user_works_in_another),
		CLAIM(a_tall_narrow_terminal_stacks_the_grid),
		CLAIM(hidden_covered_and_replaced_views_are_not_updated),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
