/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of app/options share, and nobody else. Thread: UI thread. */
#ifndef APP_OPTIONS_PARTS_H
#define APP_OPTIONS_PARTS_H

#include "app/options.h"

/* `value` NULL: of a flag. `by` is who says so, and outlives `opt`. */
bool options_set(struct options *opt, enum option_id id, const char *value, const char *by, enum options_origin origin, struct err *err);
/* Only says so. */
void options_note_value(struct options *opt, enum option_id id, const char *value, const char *by, enum options_origin origin);

/* options_profile.c: reads the profile asked for, and takes from it what neither command line nor environment have set. */
bool options_take_profile(struct options *opt, struct err *err);
void options_each_policy(const struct options *opt, void (*fn)(const char *name, const char *value, const char *set_by, void *ctx), void *ctx);

/* Parses the parent's command line for this profile. `ignored` has an entry for each option id. */
bool options_parse_again(const struct options *parent, const bool *ignored, const char *profile, struct options *out, struct err *err);
/* options_clusters.c: sets has_several, and refuses what is meant for one cluster. */
bool options_take_several(struct options *opt, struct err *err);

/* Whether the command line by itself is right, without environment and profile. `out` is the caller's to options_fini either way. */
bool options_parse_words(int argc, const char *const *argv, struct options *out, struct err *err);
bool options_is_command(const char *word);
/* Of an option's name or alias. */
bool options_takes_value(const char *name);
/* The name of its value in the help, such as FILE. NULL: it takes none. */
const char *options_arg(const char *name);

/* options_paste.c: a command line with plain hyphens and without curly quotes. */
struct pasted_line {
	int argc;
	const char **argv;    /* the caller frees the array; the words stay */
	const char *odd_word; /* a word that was corrected, as typed; NULL: none */
	bool has_odd_option, had_quotes;
};

void options_correct(int argc, const char *const *argv, struct pasted_line *line);
/* Refuses a change that needed a correction, and shows the corrected line. Returns false. */
bool options_offer_corrected(const struct pasted_line *line, struct err *err);

/* Replaces the error with a text that ends in a line to run, unless that line would be cut. */
bool options_set_offer(const char *text, struct err *err);

/* Appends a value of --log-dir-size to opt->plan. */
bool options_add_dir_size(struct options *opt, const char *value, struct err *err);

/* The value of --topic is like "orders:0,1", as in kafka-consumer-groups. It may be NULL. */
bool options_has_partitions(const char *topic);
/* options_habit.c: after an error of usage. If the line is right once it is written as kafops has it, the error says how. */
bool options_offer(int argc, const char *const *argv, struct err *err);
/* Whether a message must not quote this value of --add-config, or a stray word next to it. */
bool options_may_be_secret(const char *settings);

#endif
