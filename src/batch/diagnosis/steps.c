/* SPDX-License-Identifier: Apache-2.0 */
/* How far the connection to each server has come, as a table and as items. */
#include <string.h>

#include "base/shorten.h"
#include "base/utf8.h"
#include "core/settings/client_config.h"
#include "diagnosis_parts.h"

enum { ROWS_ALIKE = 3, ROWS_ALL = 10, LABEL_COLUMNS = 12 };

/* The rights come after the steps of a connection, so they have the column of STEP_DONE. */
static const char *const headings[LINK_STEPS] = { NULL, "PROXY", "NAME", "TCP ", "TLS ", "KAFKA",
	"LOGIN", "ID  ", "RIGHTS" };

const char *step_title(enum link_step step)
{
	static const char *const titles[LINK_STEPS] = { "the start", "the proxy", "the name", "TCP",
		"TLS", "the first Kafka request", "the login", "the id check", "a Kafka request" };

	return titles[step];
}

static void add(struct diagnosis *dg, struct server sv)
{
	const struct link_info *link = sv.link;

	sv.local = route_find(dg->route, sv.at.host, sv.at.port);
	sv.step = link->step;
	if (link->error[0] && !link->is_held) {
		sv.error = link->error + (link->map == LINK_MAP_WRONG ? 0 : link->reason_at);
		sv.causes = link->causes;
	} else if (link->state == LINK_CONNECTING && !link->is_held && sv.step != STEP_NONE) {
		sv.error = "no answer yet when kafops stopped waiting";
	} else if (link->is_held && sv.step == STEP_DONE) {
		sv.step = STEP_NONE;
	}
	if (!dg->entry && server_is_reached(&sv))
		dg->entry = &dg->servers[dg->n_servers];
	dg->n_brokers += sv.broker != NULL;
	dg->n_brokers_reached += sv.broker && server_is_reached(&sv);
	dg->servers[dg->n_servers++] = sv;
}

static void add_bootstrap(struct diagnosis *dg, const struct zkserver *at, size_t number)
{
	static const struct link_info untried;
	struct server sv = { .key = arena_printf(dg->ar, "bootstrap_%zu", number),
		.address = diagnosis_address(dg, at),
		.at = *at,
		.link = &untried };

	/* A link's address may be cut. */
	for (size_t i = 0; i < dg->cl->bootstrap.n; i++)
		if (!strncmp(sv.address, dg->cl->bootstrap.v[i].address,
			    sizeof(untried.address) - 1))
			sv.link = &dg->cl->bootstrap.v[i];
	add(dg, sv);
}

static void add_broker(struct diagnosis *dg, const struct broker *br)
{
	struct server sv = { br, arena_printf(dg->ar, "broker_%d", br->id), br->link.address,
		.link = &br->link };

	zkserver_parse(sv.address, strlen(sv.address), &sv.at);
	add(dg, sv);
}

void steps_find(struct diagnosis *dg)
{
	const struct bootstrap *given = reach_bootstrap(dg->job->reach);
	const struct cluster *cl = dg->cl;

	dg->servers = arena_alloc(dg->ar, (given->n + cl->n_brokers + 1) * sizeof(*dg->servers));
	dg->n_servers = dg->n_brokers = dg->n_brokers_reached = 0;
	dg->entry = NULL;
	for (size_t i = 0; i < given->n; i++)
		add_bootstrap(dg, &given->servers[i], i + 1);
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up || cl->brokers[i]->link.state != LINK_NONE)
			add_broker(dg, cl->brokers[i]);
}

static bool is_used(const struct diagnosis *dg, const struct server *sv, enum link_step step)
{
	switch (step) {
	case STEP_PROXY:
		return route_proxy(dg->route) != NULL;
	case STEP_NAME:
		return route_proxy(dg->route) == NULL;
	case STEP_TLS:
		return client_protocol_has_tls(dg->config->protocol);
	case STEP_LOGIN:
		return client_protocol_has_sasl(dg->config->protocol);
	case STEP_ID: /* a bootstrap server has no id, but can belong to another cluster */
		return sv->local && sv->broker;
	case STEP_DONE:
		return sv->broker != NULL;
	default:
		return true;
	}
}

static enum result result_of(
	const struct diagnosis *dg, const struct server *sv, enum link_step step)
{
	if (sv->error && step == (sv->step == STEP_DONE ? STEP_KAFKA : sv->step))
		return RESULT_FAILED;
	if (!is_used(dg, sv, step))
		return RESULT_NOT_USED;
	if (step == STEP_ID && sv->link->map == LINK_MAP_UNCHECKED && sv->step > step)
		return RESULT_UNKNOWN;
	if (step == STEP_DONE && server_is_reached(sv))
		return rights_on(dg, sv->broker);
	return step < sv->step ? RESULT_OK : RESULT_NOT_REACHED;
}

static const char *route_text(struct diagnosis *dg, const struct server *sv)
{
	const struct zkserver *proxy = route_proxy(dg->route);
	const char *map = sv->local ? diagnosis_address(dg, sv->local) : NULL;

	if (proxy)
		return arena_printf(dg->ar, "%s%s%sproxy %s", map ? "map " : "", map ? map : "",
			map ? " through " : "", diagnosis_address(dg, proxy));
	return map ? arena_printf(dg->ar, "map %s", map) : "direct";
}

static void put_items(struct diagnosis *dg, const struct server *sv)
{
	if (!sv->broker) {
		diagnosis_item(dg, sv->key, "address", sv->address);
		diagnosis_item(dg, sv->key, "error", sv->error);
	}
	diagnosis_item(dg, sv->key, "route", route_text(dg, sv));
	for (enum link_step step = STEP_PROXY; step < LINK_STEPS; step++)
		diagnosis_item(dg, sv->key,
			arena_printf(dg->ar, "step_%s",
				step == STEP_DONE ? "rights" : link_step_word(step)),
			result_word(result_of(dg, sv, step)));
}

static bool has_column(const struct diagnosis *dg, enum link_step step)
{
	if (step == STEP_ID)
		return dg->route->n_map > 0;
	return step > STEP_NAME || is_used(dg, NULL, step);
}

/* The steps of a row, or the headings if `sv` is NULL. */
static const char *cells_of(struct diagnosis *dg, const struct server *sv)
{
	static const char *const marks[] = { [RESULT_OK] = "ok",
		[RESULT_FAILED] = "FAIL",
		[RESULT_NOT_REACHED] = "-",
		[RESULT_NOT_USED] = "n/a",
		[RESULT_UNKNOWN] = "?" };
	SCOPED_STRBUF(cells);

	for (enum link_step step = STEP_PROXY; step < LINK_STEPS; step++)
		if (has_column(dg, step))
			strbuf_printf(&cells, " %-*s",
				step == STEP_DONE ? 0 : (int)strlen(headings[step]),
				sv ? marks[result_of(dg, sv, step)] : headings[step]);
	return strbuf_to_arena(&cells, dg->ar);
}

static void put_row(struct diagnosis *dg, const char *label, const char *address, size_t width,
	const char *cells)
{
	size_t used;

	strbuf_printf(&dg->text, "%-*s ", LABEL_COLUMNS - 1, label);
	used = shorten_name(&dg->text, address, width, NULL, false);
	strbuf_printf(&dg->text, "%*s%s\n", (int)(width - used) + 1, "", cells);
}

/* In a long table, servers with the same results share a line after the first few. */
static void put_rows(struct diagnosis *dg, size_t width)
{
	const char **cells = arena_alloc(dg->ar, dg->n_servers * sizeof(*cells));

	for (size_t i = 0; i < dg->n_servers; i++)
		cells[i] = cells_of(dg, &dg->servers[i]);
	for (size_t i = 0; i < dg->n_servers; i++) {
		const struct server *sv = &dg->servers[i];
		size_t before = 0, after = 0;

		for (size_t k = 0; k < dg->n_servers && dg->n_servers > ROWS_ALL; k++) {
			before += k < i && str_same(cells[k], cells[i]);
			after += k > i && str_same(cells[k], cells[i]);
		}
		if (before >= ROWS_ALIKE)
			continue;
		put_row(dg,
			sv->broker ? arena_printf(dg->ar, "broker %d", sv->broker->id)
				   : "bootstrap",
			sv->address, width, cells[i]);
		if (sv->local)
			diagnosis_say(
				dg, LABEL_COLUMNS, "via %s", diagnosis_address(dg, sv->local));
		if (before == ROWS_ALIKE - 1 && after > 0)
			put_row(dg, arena_printf(dg->ar, "%zu more", after), "", width, cells[i]);
	}
}

void steps_put(struct diagnosis *dg)
{
	const char *heading = cells_of(dg, NULL);
	const struct zkserver *proxy = route_proxy(dg->route);
	size_t width = strlen("ADDRESS"), most = COLUMNS - LABEL_COLUMNS - 1 - strlen(heading);

	strbuf_putc(&dg->text, '\n');
	if (dg->n_servers == 0)
		return;
	for (size_t i = 0; i < dg->n_servers; i++) {
		size_t columns = utf8_columns(dg->servers[i].address);

		width = columns > most ? most : columns > width ? columns : width;
		put_items(dg, &dg->servers[i]);
	}
	diagnosis_say(dg, 0, "Connections with %s%s%s", client_protocol_name(dg->config->protocol),
		proxy ? ", through the proxy " : "", proxy ? diagnosis_address(dg, proxy) : "");
	put_row(dg, "SERVER", "ADDRESS", width, heading);
	put_rows(dg, width);
	strbuf_put(&dg->text, "(- not reached, n/a doesn't apply, ? unknown)\n\n");
}
