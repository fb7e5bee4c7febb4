/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/console/export.h"

#include <string.h>
#include <strings.h>

#include "app/markfile.h"
#include "base/str.h"
#include "base/utf8.h"
#include "view/list/table.h"

enum { EXPORT_WIDTH = 1000 };

static void export_line(struct strbuf *out, const char *text, bool ascii)
{
	utf8_printable(out, text, strlen(text), ascii);
	strbuf_putc(out, '\n');
}

static void export_text(struct strbuf *out, const char *about, const struct table *tb, const struct cell *head, size_t n_head,
	bool ascii)
{
	export_line(out, about, ascii);
	if (tb->title[0])
		export_line(out, tb->title, ascii);
	for (size_t i = 0; i < n_head; i++)
		export_line(out, head[i].text ? head[i].text : "", ascii);
	if (tb->n_rows)
		table_print(tb, EXPORT_WIDTH, 0, tb->n_rows, ascii, out);
	else
		export_line(out, tb->empty, ascii);
}

bool export_write(const char *path, bool overwrite, const char *about, const struct table *tb, const struct cell *head,
	size_t n_head, bool ascii, struct err *err)
{
	const char *ending = strrchr(path, '.');
	struct strbuf sb;
	bool ok;

	strbuf_init(&sb);
	if (ending && strcasecmp(ending, ".tsv") == 0)
		table_tsv(tb, &sb);
	else
		export_text(&sb, about, tb, head, n_head, ascii);
	ok = markfile_export(path, overwrite, &sb, err);
	strbuf_fini(&sb);
	return ok;
}
