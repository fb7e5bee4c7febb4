/* SPDX-License-Identifier: Apache-2.0 */
/* Reads ConnectResponse and SetSASLResponse, and writes GetSASLRequest. */
#include "zk_frames.h"

/* The server only repeats the xid, and the library has no request in flight during the login. */
enum { OP_SASL = 102, SASL_XID = 1, SASL_HEADER_BYTES = 12 };

static bool fail_foreign(struct err *err)
{
	return err_set(
		err, ERR_FORMAT, "the answer is not ZooKeeper's. Is that ZooKeeper's client port?");
}

bool zk_frame_missing(const uint8_t *frame, size_t n, size_t *missing, struct err *err)
{
	uint32_t length = n < ZK_LENGTH_BYTES ? 0 : wire_be32(frame);

	if (length > ZK_FRAME_MAX_BYTES - ZK_LENGTH_BYTES || n > ZK_LENGTH_BYTES + length)
		return fail_foreign(err);
	*missing = ZK_LENGTH_BYTES + length - n;
	return true;
}

bool zk_frame_check_session(const uint8_t *frame, size_t n, struct err *err)
{
	struct wire_reader rd;
	int32_t version, timeout;

	wire_reader_init(&rd, frame, n, false);
	wire_get_i32(&rd, "length");
	version = wire_get_i32(&rd, "protocol version");
	timeout = wire_get_i32(&rd, "timeout");
	wire_get_i64(&rd, "session id");
	wire_get_bytes(&rd, "password");
	if (wire_reader_left(&rd) > 0)
		wire_get_bool(&rd, "read-only");
	if (!wire_reader_end(&rd, NULL) || version != 0)
		return fail_foreign(err);
	return timeout > 0 || err_set(err, ERR_NET, "the session has expired");
}

void zk_frame_put_sasl(struct wire_writer *wr, const void *token, size_t n)
{
	wire_put_i32(wr, (int32_t)(SASL_HEADER_BYTES + n));
	wire_put_i32(wr, SASL_XID);
	wire_put_i32(wr, OP_SASL);
	wire_put_i32(wr, (int32_t)n); /* never -1, at which the server closes the connection */
	wire_put_raw(wr, token, n);
}

bool zk_frame_read_sasl(const uint8_t *frame, size_t n, struct zk_sasl_answer *out, struct err *err)
{
	struct wire_reader rd;
	int32_t xid, length = -1;

	wire_reader_init(&rd, frame, n, false);
	wire_get_i32(&rd, "length");
	xid = wire_get_i32(&rd, "xid");
	wire_get_i64(&rd, "zxid");
	*out = (struct zk_sasl_answer){ .error = wire_get_i32(&rd, "error") };
	if (out->error == 0)
		length = wire_get_i32(&rd, "token");
	if (!wire_reader_ok(&rd) || xid != SASL_XID)
		return fail_foreign(err);
	if (length < 0)
		return true;
	if ((size_t)length != wire_reader_left(&rd))
		return fail_foreign(err);
	out->token = (struct wire_span){ .s = (const char *)frame + rd.at, .n = (size_t)length };
	return true;
}
