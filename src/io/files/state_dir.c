/* SPDX-License-Identifier: Apache-2.0 */
#include "io/files/state_dir.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/err.h"
#include "base/str.h"

bool state_dir_path(char *out, size_t size, const char *name, struct err *err)
{
	const char *state = getenv("XDG_STATE_HOME"), *home = getenv("HOME");
	bool fits;

	if (state != NULL && state[0] == '/')
		fits = str_printf(out, size, "%s/kafops/%s", state, name);
	else if (home != NULL && home[0] == '/')
		fits = str_printf(out, size, "%s/.local/state/kafops/%s", home, name);
	else
		return err_set(err, ERR_USAGE, "HOME is not set. Set HOME or XDG_STATE_HOME to a folder");
	return fits || err_set(err, ERR_USAGE, "the path is too long. Set XDG_STATE_HOME to a shorter one");
}

/* The id as the name of a file: Kafka's are base64url, but this one is read from a znode. */
void state_dir_put_id(struct strbuf *out, const char *id)
{
	for (const char *p = id; *p != '\0'; p++)
		if ((*p >= 'a' && *p <= 'z') || (*p >= 'A' && *p <= 'Z') || (*p >= '0' && *p <= '9') || *p == '-' || *p == '_')
			strbuf_putc(out, *p);
		else
			strbuf_printf(out, "%%%02X", (unsigned char)*p);
}

bool state_dir_make(const char *folder, struct err *err)
{
	char path[PATH_MAX];

	if (!str_copy(path, sizeof(path), folder))
		return err_set(err, ERR_USAGE, "%s: the path is too long", folder);
	for (char *p = path + 1;; p++) {
		char c = *p;

		if (c != '/' && c != '\0')
			continue;
		*p = '\0';
		int error = mkdir(path, 0700) == 0 ? 0 : errno;

		if (error && error != EEXIST && error != EISDIR && !(error == EROFS && access(path, X_OK) == 0))
			return err_set(err, ERR_IO, "%s: %s", path, strerror(error));
		*p = c;
		if (c == '\0')
			return true;
	}
}
