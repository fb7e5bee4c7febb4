/* SPDX-License-Identifier: Apache-2.0 */
/*
 * completion bash|zsh|fish: prints the completion of that shell for kafops, made from the program's tables.
 * The build runs it; it isn't installed.
 */
#include <stdio.h>
#include <string.h>

static const struct command {
	const char *name, *help;
} commands[] = {
#define COMMAND(id, name, operand, brief, words) { name, words },
#include "batch/commands.def"
	{ "replay", "open a recording in the console" },
	{ "demo", "try the console on a built-in recording" },
};

/* `arg` is NULL for a flag, `commands` for an option of all commands, as in app/options.def. */
static const struct option {
	const char *name, *arg, *commands, *help;
} options[] = {
#define OPTION(id, name, arg, env, kind, field, commands, help) { name, arg, commands, help },
#include "app/options.def"
};

enum { N_COMMANDS = sizeof(commands) / sizeof(commands[0]), N_OPTIONS = sizeof(options) / sizeof(options[0]) };

/* ---- values ----------------------------------------------------------------------------- */

static const char *views(void)
{
	static const char names[] =
#define TAB(id, name, ...) " " name
#include "ui/terminal/actions.def"
		;

	return names + 1;
}

/* The other option of this name takes a state. */
static bool is_until_time(const struct option *op)
{
	return strcmp(op->name, "--until") == 0 && strcmp(op->arg, "TIME") == 0;
}

/* The words that the option takes; NULL if it takes anything. tests/install/completion.sh compares them with the program. */
static const char *values(const struct option *op)
{
	static const struct { const char *option, *words; } known[] = {
		{ "--color", "auto always never" },
		{ "--output", "table tsv json plan nagios prometheus" },
		{ "--until", "healthy deleted moved" },
		{ "--use", "current proposed" },
		{ "--from", "both zookeeper brokers" },
	};

	if (is_until_time(op))
		return NULL;
	if (strcmp(op->name, "--view") == 0)
		return views();
	for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++)
		if (strcmp(op->name, known[i].option) == 0)
			return known[i].words;
	return NULL;
}

static bool takes_file(const struct option *op)
{
	return op->arg && (strcmp(op->arg, "FILE") == 0 || strcmp(op->arg, "DIR") == 0);
}

/* After --resume, another option may follow. */
static bool needs_value(const struct option *op)
{
	return op->arg && strcmp(op->arg, "[RUN]") != 0;
}

static bool takes_profile(const struct option *op)
{
	return strcmp(op->name, "--cluster") == 0;
}

/* ---- parts of all three ------------------------------------------------------------------ */

static bool has_word(const char *list, const char *word)
{
	size_t n = strlen(word);

	for (const char *at = list; at && (at = strstr(at, word)) != NULL; at += n)
		if ((at == list || at[-1] == ' ') && (at[n] == ' ' || at[n] == '\0'))
			return true;
	return false;
}

static void put_commands(const char *between)
{
	for (size_t i = 0; i < N_COMMANDS; i++)
		printf("%s%s", i ? between : "", commands[i].name);
}

static void put_options_with_arg(const char *between)
{
	const char *sep = "";

	for (size_t i = 0; i < N_OPTIONS; i++)
		if (needs_value(&options[i]) && !is_until_time(&options[i])) {
			printf("%s%s", sep, options[i].name);
			sep = between;
		}
}

/* The first sentence or part of the help, up to where details begin, with `escaped` characters escaped. */
static void put_summary(const char *help, const char *escaped)
{
	for (const char *s = help; *s != '\0'; s++) {
		if (strncmp(s, ". ", 2) == 0 || strncmp(s, " (", 2) == 0 || strncmp(s, ": ", 2) == 0 || strncmp(s, "; ", 2) == 0)
			return;
		if (*s == '`' || *s == '\'')
			continue;
		if (strchr(escaped, *s))
			putchar('\\');
		putchar(*s);
	}
}

/* Prints the names of the profiles in a file. Only valid names: bash's compgen runs what it finds in a word. */
#define SED_PROFILES \
	"env LC_ALL=C sed -nE 's/^[[:blank:]]*[[][[:blank:]]*[Pp]rofile[[:blank:]]+([A-Za-z0-9._-]+)[[:blank:]]*].*/\\1/p'"

static const char print_profiles[] = SED_PROFILES " \"${XDG_CONFIG_HOME:-$HOME/.config}/kafops/config\" 2>/dev/null";

/* ---- bash ------------------------------------------------------------------------------------- */

static void bash_options(const char *command)
{
	printf("    %s) words='", command);
	for (size_t i = 0; i < N_OPTIONS; i++)
		if (!options[i].commands || has_word(options[i].commands, command))
			printf("%s ", options[i].name);
	puts("' ;;");
}

static void bash(void)
{
	puts("_kafops()\n{\n"
	     "    local cur=${COMP_WORDS[COMP_CWORD]} prev=${COMP_WORDS[COMP_CWORD-1]} command=console words='' i\n"
	     "    # Bash splits --output=json at the equals sign.\n"
	     "    if [ \"$cur\" = = ]; then cur=''; elif [ \"$prev\" = = ]; then prev=${COMP_WORDS[COMP_CWORD-2]}; fi\n"
	     "    COMPREPLY=()\n"
	     "    for ((i = 1; i < COMP_CWORD; i++)); do\n"
	     "        case ${COMP_WORDS[i]} in");
	printf("        ");
	put_options_with_arg(" | ");
	puts(") i=$((i + 1)); [ \"${COMP_WORDS[i]}\" != = ] || i=$((i + 1)) ;;");
	printf("        ");
	put_commands(" | ");
	puts(") command=${COMP_WORDS[i]}; break ;;\n"
	     "        esac\n"
	     "    done\n"
	     "    case $prev in");
	for (size_t i = 0; i < N_OPTIONS; i++) {
		const struct option *op = &options[i];

		if (is_until_time(op))
			continue;
		if (strcmp(op->name, "--until") == 0)
			printf("    %s) [ \"$command\" != wait ] || words='%s' ;;\n", op->name, values(op));
		else if (values(op))
			printf("    %s) words='%s' ;;\n", op->name, values(op));
		else if (takes_profile(op))
			printf("    %s) words=$(%s) ;;\n", op->name, print_profiles);
		else if (takes_file(op))
			printf("    %s) compopt -o default 2>/dev/null; return ;;\n", op->name);
		else if (needs_value(op))
			printf("    %s) return ;;\n", op->name);
	}
	puts("    *)\n"
	     "    case $command,$cur in\n"
	     "    replay,[!-]* | replay,) compopt -o default 2>/dev/null; return ;;");
	printf("    console,[!-]* | console,) words='");
	put_commands(" ");
	puts("' ;;\n"
	     "    *)\n"
	     "    case $command in");
	bash_options("console");
	for (size_t i = 0; i < N_COMMANDS; i++)
		bash_options(commands[i].name);
	puts("    esac ;;\n"
	     "    esac ;;\n"
	     "    esac\n"
	     "    mapfile -t COMPREPLY < <(compgen -W \"$words\" -- \"$cur\")\n"
	     "}\n"
	     "complete -F _kafops kafops");
}

/* ---- zsh -------------------------------------------------------------------------------------- */

static void zsh_option(const struct option *op)
{
	printf("        '%s[", op->name);
	put_summary(op->help, "[]:\\");
	putchar(']');
	if (needs_value(op)) {
		printf(":%s:", takes_profile(op) ? "profile" : "value");
		if (values(op))
			printf("(%s)", values(op));
		else if (takes_profile(op))
			printf("_kafops_profiles");
		else if (takes_file(op))
			printf("_files");
	}
	puts("'");
}

static void zsh_command(const char *command)
{
	printf("    %s) specs=(\n", command);
	for (size_t i = 0; i < N_OPTIONS; i++)
		if (!options[i].commands || has_word(options[i].commands, command))
			zsh_option(&options[i]);
	puts("        ) ;;");
}

static void zsh(void)
{
	puts("#compdef kafops\n\n"
	     "_kafops_commands()\n{\n    local -a commands=(");
	for (size_t i = 0; i < N_COMMANDS; i++) {
		printf("        '%s:", commands[i].name);
		put_summary(commands[i].help, ":\\");
		puts("'");
	}
	puts("    )\n    _describe command commands\n}\n");
	printf("_kafops_profiles()\n{\n    local -a names=(${(f)\"$(%s)\"})\n    compadd -a names\n}\n\n", print_profiles);
	puts("_kafops()\n{\n"
	     "    local command=console i\n"
	     "    local -a specs\n"
	     "    for ((i = 2; i < CURRENT; i++)); do\n"
	     "        case $words[i] in");
	printf("        ");
	put_options_with_arg(" | ");
	puts(") i=$((i + 1)) ;;");
	printf("        ");
	put_commands(" | ");
	puts(") command=$words[i]; break ;;\n"
	     "        esac\n"
	     "    done\n"
	     "    case $command in");
	zsh_command("console");
	for (size_t i = 0; i < N_COMMANDS; i++)
		zsh_command(commands[i].name);
	puts("    esac\n"
	     "    specs+=('1:command:_kafops_commands')\n"
	     "    [[ $command != replay ]] || specs+=('2:recording:_files')\n"
	     "    _arguments $specs\n"
	     "}\n\n"
	     "_kafops \"$@\"");
}

/* ---- fish ------------------------------------------------------------------------------------- */

static void fish_option(const struct option *op)
{
	printf("complete -c kafops ");
	if (op->commands)
		printf("-n '__kafops_in %s' ", op->commands);
	printf("-%c %s", strncmp(op->name, "--", 2) == 0 ? 'l' : 's', op->name + strspn(op->name, "-"));
	if (takes_file(op))
		printf(" -r -F");
	else if (takes_profile(op))
		printf(" -x -a '(__kafops_profiles)'");
	else if (needs_value(op))
		printf(" -x");
	if (values(op))
		printf(" -a '%s'", values(op));
	printf(" -d '");
	put_summary(op->help, "\\");
	puts("'");
}

static void fish(void)
{
	printf("function __kafops_in\n"
	       "    set -l command console\n"
	       "    set -l previous ''\n"
	       "    for word in (commandline -opc)[2..-1]\n"
	       "        if not contains -- $previous ");
	put_options_with_arg(" ");
	printf("; and contains -- $word ");
	put_commands(" ");
	puts("\n            set command $word\n"
	     "            break\n"
	     "        end\n"
	     "        set previous $word\n"
	     "    end\n"
	     "    contains -- $command $argv\n"
	     "end\n"
	     "function __kafops_profiles\n"
	     "    set -l config $HOME/.config\n"
	     "    set -q XDG_CONFIG_HOME; and set config $XDG_CONFIG_HOME\n"
	     "    " SED_PROFILES " $config/kafops/config 2>/dev/null\n"
	     "end\n"
	     "complete -c kafops -f\n"
	     "complete -c kafops -n '__kafops_in replay' -F");
	for (size_t i = 0; i < N_COMMANDS; i++) {
		printf("complete -c kafops -n '__kafops_in console' -a %s -d '", commands[i].name);
		put_summary(commands[i].help, "\\");
		puts("'");
	}
	for (size_t i = 0; i < N_OPTIONS; i++)
		fish_option(&options[i]);
}

int main(int argc, char **argv)
{
	static const struct { const char *name; void (*print)(void); } shells[] = { { "bash", bash }, { "zsh", zsh }, { "fish", fish } };

	for (size_t i = 0; argc == 2 && i < sizeof(shells) / sizeof(shells[0]); i++)
		if (strcmp(argv[1], shells[i].name) == 0) {
			shells[i].print();
			return fflush(stdout) || ferror(stdout) ? 1 : 0;
		}
	fprintf(stderr, "usage: completion bash|zsh|fish\n");
	return 2;
}
