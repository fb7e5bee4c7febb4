/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/config_answers.h"

#include "base/mem.h"

void broker_settings_fini(struct broker_settings *settings)
{
	kafka_config_fini(&settings->in_force);
	kafka_config_fini(&settings->overrides);
	kafka_config_fini(&settings->defaults);
}

void broker_description_fini(struct broker_description *description)
{
	arena_free(&description->ar);
	*description = (struct broker_description){ 0 };
}

void topic_configs_fini(struct topic_configs *configs)
{
	for (size_t i = 0; i < configs->n; i++) {
		mem_free(&configs->v[i].topic);
		mem_free(&configs->v[i].why);
		kafka_config_fini(&configs->v[i].overrides);
	}
	mem_free(&configs->v);
	configs->n = 0;
}
