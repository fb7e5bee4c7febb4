/* SPDX-License-Identifier: Apache-2.0 */
/* The lines above the list of brokers about Kafka's version and the feature levels. */
#ifndef VIEW_BROKERS_VERSION_LINES_H
#define VIEW_BROKERS_VERSION_LINES_H

struct view;

void versions_describe(struct view *view);

#endif
