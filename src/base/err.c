/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The text of an err may quote names from outside, so it goes through
 * utf8_printable() once, here, and every place that shows an err may trust it.
 */
#include "base/err.h"

#include <assert.h>
#include <stdarg.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"

static void err_store(struct err *err, const struct strbuf *raw)
{
	SCOPED_STRBUF(clean);

	utf8_printable(&clean, raw->s, raw->len, false);
	str_copy_message(err->text, sizeof(err->text), clean.s);
}

void err_init(struct err *err)
{
	err->code = ERR_NONE;
	err->causes = 0;
	err->setting = NULL;
	err->text[0] = '\0';
}

__attribute__((format(printf, 4, 0))) static void err_vset(
	struct err *err, enum err_code code, unsigned causes, const char *fmt, va_list ap)
{
	SCOPED_STRBUF(raw);

	assert(code != ERR_NONE);
	if (!err || err->code != ERR_NONE)
		return;
	strbuf_vprintf(&raw, fmt, ap);
	err->code = code;
	err->causes = causes;
	err->setting = NULL;
	err_store(err, &raw);
}

bool err_set(struct err *err, enum err_code code, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	err_vset(err, code, 0, fmt, ap);
	va_end(ap);
	return false;
}

bool err_because(struct err *err, enum err_code code, unsigned causes, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	err_vset(err, code, causes, fmt, ap);
	va_end(ap);
	return false;
}

bool err_copy(struct err *err, const struct err *from)
{
	assert(from->code != ERR_NONE);
	if (err && err->code == ERR_NONE)
		*err = *from;
	return false;
}

bool err_wrap(struct err *err, const char *fmt, ...)
{
	SCOPED_STRBUF(raw);
	va_list ap;

	if (!err)
		return false;
	assert(err->code != ERR_NONE);
	va_start(ap, fmt);
	strbuf_vprintf(&raw, fmt, ap);
	va_end(ap);
	strbuf_put(&raw, ": ");
	strbuf_put(&raw, err->text);
	err_store(err, &raw);
	return false;
}

const char *err_unwrap(const char *text)
{
	const char *end = strstr(text, ": ");

	return end ? end + 2 : text;
}

bool err_blame(struct err *err, const char *setting)
{
	if (err)
		err->setting = setting;
	return false;
}
