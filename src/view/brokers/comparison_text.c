/* SPDX-License-Identifier: Apache-2.0 */
#include "view/brokers/comparison_text.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/health/whatif.h"

enum { LISTED_MAX = 8 };

bool comparison_parse_brokers(const char *text, struct ids *named)
{
	*named = (struct ids){ 0 };
	return str_same(text, "all") || whatif_parse_nodes(text, named);
}

static const char *brokers_text(const struct ids *brokers, struct arena *ar)
{
	const char *noun = brokers->n == 1 ? "broker" : "brokers";

	return arena_printf(ar, "%s %s", noun, ids_listed(brokers, LISTED_MAX, ar));
}

static const char *differences_text(const struct broker_comparison *cmp, struct arena *ar)
{
	if (cmp->n_different == 0)
		return cmp->n_hidden > 0 ? "No visible setting differs" : "No setting differs";
	if (cmp->n_different == 1)
		return "1 setting differs";
	return arena_printf(ar, "%zu settings differ", cmp->n_different);
}

const char *comparison_headline(const struct broker_comparison *cmp, struct arena *ar)
{
	unsigned n = cmp->compared.n;

	if (cmp->n_rows == 0)
		return "The settings are unknown";
	if (n == 1 && cmp->n_gaps == 0)
		return "The cluster has no other broker to compare with";
	if (n == 1)
		return "Not compared, because no other broker has reported";
	if (cmp->n_gaps > 0)
		return arena_printf(ar, "%s between the %u brokers that reported",
			differences_text(cmp, ar), n);
	return arena_printf(ar, "%s between the %u brokers", differences_text(cmp, ar), n);
}

const char *comparison_gap_text(const struct comparison_gap *gap, struct arena *ar)
{
	return arena_printf(ar, "The settings of %s are unknown: %s",
		brokers_text(&gap->brokers, ar), gap->why);
}

const char *comparison_unknown_ids_text(const struct broker_comparison *cmp, struct arena *ar)
{
	if (cmp->unknown_ids.n == 0)
		return NULL;
	return arena_printf(ar, "The cluster lists no %s.", brokers_text(&cmp->unknown_ids, ar));
}

const char *comparison_hidden_text(const struct broker_comparison *cmp, struct arena *ar)
{
	if (cmp->n_hidden == 0)
		return NULL;
	return arena_printf(
		ar, "kafops can't compare %s.", str_counted(ar, cmp->n_hidden, "hidden value"));
}
