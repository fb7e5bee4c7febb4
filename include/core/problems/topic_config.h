/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the values of topic configs as a starting broker does. */
#ifndef CORE_PROBLEMS_TOPIC_CONFIG_H
#define CORE_PROBLEMS_TOPIC_CONFIG_H

struct strbuf;

/* False only if Kafka 2.4.1, 2.8.2 and 3.9.1 all reject the value (LogConfig.fromProps). */
bool topic_config_is_valid(const char *key, const char *value);
/* Appends what a rejected value must be, such as "true or false". */
void topic_config_put_expected(struct strbuf *out, const char *key);
/* Returns the valid value that was evidently meant, or NULL. The caller frees it. */
char *topic_config_corrected(const char *key, const char *value);

#endif
