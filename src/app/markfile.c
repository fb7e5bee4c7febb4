/* SPDX-License-Identifier: Apache-2.0 */
#include "app/markfile.h"

#include <sys/stat.h>

#include "base/err.h"
#include "base/secret.h"
#include "base/str.h"
#include "core/cluster/traffic_answer.h"
#include "core/pattern/policy.h"
#include "io/files/userfile.h"
#include "io/slurp.h"

bool markfile_save(const char *path, bool overwrite, const struct choice *ch, const struct cluster *cl, const struct policy *po, wall_ms now,
	size_t *n_left_out, struct err *err)
{
	SCOPED_STRBUF(sb);

	choice_put_text(ch, cl, po->profile, now, &sb, n_left_out);
	return userfile_save(path, overwrite, &sb, err);
}

bool markfile_export(const char *path, bool overwrite, const struct strbuf *text, struct err *err)
{
	return userfile_save(path, overwrite, text, err);
}

bool markfile_save_value(const char *path, bool overwrite, const struct record_contents *record, struct err *err)
{
	SCOPED_STRBUF(value);

	strbuf_putn(&value, record->value.data, record->value.n);
	return userfile_save_private(path, overwrite, &value, err);
}

bool markfile_load(const char *path, struct choice *ch, const struct cluster *cl, const struct policy *po, struct choice_loaded *out,
	struct err *err)
{
	char full[USERFILE_PATH_MAX];
	struct secret text;
	struct stat st;
	bool is_ok;

	*out = (struct choice_loaded){ 0 };
	secret_init(&text);
	if (!userfile_path(path, full, err))
		return false;
	if (stat(full, &st) == 0 && !S_ISREG(st.st_mode)) /* a pipe would hold the screen up */
		return err_set(err, ERR_IO, "%s: not a regular file", path);
	if (!slurp_file(full, CHOICE_FILE_MAX_BYTES, &text, NULL, err))
		return false;
	is_ok = choice_take_text(ch, cl, po, secret_reveal(&text), text.n, out, err) || err_wrap(err, "%s", path);
	secret_fini(&text);
	return is_ok;
}
