/* SPDX-License-Identifier: Apache-2.0 */
/* Formats numbers without printf, which would take most of the time of a large failover. */
#include "subjects.h"

#include <string.h>

#include "base/str.h"
#include "core/throttles/throttle.h"

enum { NUMBER_MAX = 12 };

static char *put_number(char *tail, int32_t number)
{
	uint32_t rest = number < 0 ? -(uint32_t)number : (uint32_t)number;
	char digits[NUMBER_MAX];
	size_t n = 0;

	if (number < 0)
		*tail++ = '-';
	do
		digits[n++] = (char)('0' + rest % 10);
	while ((rest /= 10) > 0);
	while (n > 0)
		*tail++ = digits[--n];
	return tail;
}

const char *subject_key(char key[KEY_MAX], const char *topic, int32_t partition)
{
	char *tail = put_number(key, partition);
	size_t len = strnlen(topic, ZNODE_NAME_MAX);

	*tail++ = ' ';
	memcpy(tail, topic, len);
	tail[len] = '\0';
	return key;
}

const char *subject_ids(char out[IDS_MAX], const int32_t *ids, size_t n)
{
	char *tail = out;

	for (size_t i = 0; i < n && tail + NUMBER_MAX < out + IDS_MAX; i++) {
		if (i > 0)
			*tail++ = ',';
		tail = put_number(tail, ids[i]);
	}
	*tail = '\0';
	return out;
}

bool subject_ids_have(const char *ids, int32_t id)
{
	char number[NUMBER_MAX];
	size_t len = (size_t)(put_number(number, id) - number);

	for (; *ids; ids += *ids == ',') {
		size_t n = strcspn(ids, ",");

		if (n == len && memcmp(ids, number, len) == 0)
			return true;
		ids += n;
	}
	return false;
}

const char *subject_host(const struct cluster *cl, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);
	const struct endpoint *ep = br && br->has_info ? broker_main_endpoint(&br->info) : NULL;

	return ep ? ep->host : NULL;
}

const char *subject_deletion_doubt(const struct cluster *cl)
{
	return behaviour_of(cl)->hides_topics ? "the brokers no longer list it" : NULL;
}

bool subject_is_throttle(const char *setting)
{
	for (enum throttle_setting i = 0; i < THROTTLE_SETTINGS; i++)
		if (str_same(setting, throttle_setting_name(i)))
			return true;
	return false;
}
