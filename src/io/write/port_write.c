/* SPDX-License-Identifier: Apache-2.0 */
#include "io/write/port_write.h"

#include <assert.h>

#include "base/err.h"
#include "base/mem.h"
#include "core/change/port_write.h"
#include "io/kafka/kafka_write.h"
#include "io/zookeeper/zk_write.h"

struct writers {
	struct port_write port;
	struct zk *zk;
	struct kclient *kc;
};

static bool send_request(void *ctx, const struct request *rq, struct err *err)
{
	struct writers *wr = ctx;

	if (rq->to != TO_ZOOKEEPER && wr->kc == NULL)
		return err_set(err, ERR_UNSUPPORTED, "kafops has no connection to the brokers");
	if (rq->to != TO_ZOOKEEPER)
		return kafka_write_send(wr->kc, rq, err);
	if (wr->zk == NULL)
		return err_set(err, ERR_UNSUPPORTED, "kafops has no connection to ZooKeeper. Give --zookeeper");
	if (rq->api == REQUEST_CREATE_MARKER)
		return zk_write_create_marker(wr->zk, rq->id, rq->items[0].topic, err);
	assert(rq->api == REQUEST_DELETE_CONTROLLER);
	return zk_write_move_controller(wr->zk, rq->id, &rq->items[0].identity, err);
}

struct port_write *port_write_new(struct zk *zk, struct kclient *kc)
{
	struct writers *wr = mem_zalloc(sizeof(*wr));

	*wr = (struct writers){ { wr, send_request }, zk, kc };
	return &wr->port;
}

void port_write_free(struct port_write **pp)
{
	struct writers *wr = *pp != NULL ? (*pp)->ctx : NULL;

	mem_free(&wr);
	*pp = NULL;
}
