/* SPDX-License-Identifier: Apache-2.0 */
/* kafops: wires options, session and screen or batch command together. */
#include <errno.h>
#include <fcntl.h>
#include <locale.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "app/clusters/switching.h"
#include "app/exit.h"
#include "app/libraries.h"
#include "app/options.h"
#include "app/reach.h"
#include "app/runs/launcher.h"
#include "app/session/session.h"
#include "base/err.h"
#include "base/fd.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/proctitle.h"
#include "base/str.h"
#include "batch/batch.h"
#include "batch/usage.h"
#include "commit.h"
#include "io/clock.h"
#include "io/net/sasl_kerberos.h"
#include "io/rdk/rdk.h"
#include "io/token/child.h"
#include "ui/terminal/term.h"
#include "ui/ui.h"

static void print_version(void)
{
	const char *library;

	printf("%s, commit %s\n\nlibraries\n  %s\n", PACKAGE_STRING, *KAFOPS_COMMIT ? KAFOPS_COMMIT : "unknown", term_library());
	for (size_t i = 0; (library = libraries_get(i)) != NULL; i++)
		printf("  %s\n", library);
}

/* A reader that has seen enough (head) is no failure. */
static int end_of_text(void)
{
	if (!ferror(stdout)) /* else errno has the reason of an earlier write */
		errno = 0;
	if ((fflush(stdout) == 0 && !ferror(stdout)) || errno == EPIPE)
		return EXIT_DONE;
	fprintf(stderr, "kafops: write to standard output: %s\n", errno ? strerror(errno) : "only a part was written");
	return EXIT_FAILED;
}

/* The client settings may name the brokers, so only `reach` shows for sure that no cluster is named. May be NULL. */
static bool check_console(const struct options *opt, const struct reach *reach, struct err *err)
{
	bool has_brokers = reach != NULL ? reach_bootstrap(reach)->n > 0 : opt->bootstrap_server != NULL || opt->command_config != NULL;
	char profiles[ERR_TEXT_MAX];

	if (opt->command != NULL || opt->has_several)
		return true;
	if (opt->from == FROM_ZOOKEEPER && !opt->has_zookeeper)
		return err_set(err, ERR_USAGE, "--from zookeeper needs --zookeeper zk1:2181,zk2:2181/kafka");
	if (opt->from == FROM_ZOOKEEPER && opt->policy.operate)
		return err_set(err, ERR_USAGE, "changes need the brokers, so --operate doesn't work with --from zookeeper");
	if (opt->has_zookeeper || has_brokers)
		return true;
	if (opt->cluster != NULL)
		return options_explain_empty_profile(opt, err);
	options_profiles_text(opt, profiles, sizeof(profiles));
	if (profiles[0] == '\0')
		str_printf(profiles, sizeof(profiles), ". Without a cluster, try: kafops demo");
	return err_set(err, ERR_USAGE, "which cluster? Write: kafops --zookeeper zk1:2181,zk2:2181/kafka, or --bootstrap-server kafka1:9092%s", profiles);
}

static struct session_ask ask_of_console(const struct options *opt, const struct reach *reach)
{
	struct session_ask ask = session_ask_all;

	if (opt->from == FROM_ZOOKEEPER)
		ask.brokers = 0;
	ask.operate = opt->policy.operate;
	ask.only_brokers = opt->from == FROM_BROKERS;
	ask.zookeeper = opt->has_zookeeper && !(ask.only_brokers && reach_bootstrap(reach)->n > 0);
	return ask;
}

/* What a process of the launcher inherits. */
struct inheritance {
	const struct options *opt;
	struct reach *reach;
};

static void drive_detached(const struct launch *launch, void *ctx)
{
	const struct inheritance *from = ctx;
	struct options opt = *from->opt;
	struct session_ask ask = ask_of_console(&opt, from->reach);
	struct session *ss = NULL;
	struct err err = { 0 };
	int status = EXIT_FAILED;

	opt.command = "reassign";
	opt.record_file = NULL;
	ask.watch = true;
	ask.memory = false;
	sasl_kerberos_keep_ticket();
	if (exit_init())
		ss = session_new(&opt, from->reach, ask, &err);
	if (ss != NULL) {
		exit_unblock();
		status = batch_drive(&opt, ss, launch);
	} else {
		err_set(&err, ERR_IO, "no pipe for signals");
		launcher_report(&err);
	}
	session_free(&ss);
	child_kill();
	rdk_exit(status);
}

static int run_watcher(const struct options *opt, struct reach *reach)
{
	struct session_ask ask = ask_of_console(opt, reach);
	struct options of_console = *opt;
	struct err err = { 0 };
	struct session *ss = NULL;
	int status;

	of_console.command = NULL;
	ask.watch = ask.fills_configs = true;
	if (opt->is_demo || check_console(&of_console, reach, &err))
		ss = session_new(opt, reach, ask, &err);
	if (ss == NULL)
		return batch_give_up(opt, err.text, EXIT_FAILED);
	exit_unblock();
	status = batch_watch_cluster(opt, ss);
	child_kill(); /* the list may kill this process while it waits for a token */
	session_free(&ss);
	return status;
}

static int run_console(const struct options *opt, struct reach *reach, struct destination *to)
{
	struct session *ss;
	struct err err = { 0 };
	int status;

	if (!check_console(opt, reach, &err)) {
		fprintf(stderr, "kafops: %s\n", err.text);
		return EXIT_USAGE;
	}
	if (opt->replay_file != NULL)
		exit_unblock(); /* no thread will be started, and a large trace takes a while to read */
	ss = session_new(opt, reach, ask_of_console(opt, reach), &err);
	if (ss == NULL) {
		fprintf(stderr, "kafops: %s\n", err.text);
		return EXIT_FAILED;
	}
	exit_unblock();
	status = ui_run(ss, opt, to);
	session_free(&ss);
	return status;
}

/* The console and the commands, with all that is needed to reach the cluster. `info` shows settings that can't be used, too. */
static int run_live(const struct options *opt, struct destination *to)
{
	struct reach *reach;
	const struct err *why;
	int status;

	if (opt->command_config != NULL || opt->zk_auth != NULL || opt->zk_tls_config_file != NULL)
		exit_forbid_core();
	exit_unblock(); /* a file may be a pipe that nobody writes to */
	profile_child_begin_reading(opt);
	reach = reach_new(opt, clock_wall());
	profile_child_end_reading(opt);
	exit_block();
	why = reach_error(reach);
	bool drives_runs = str_same(opt->command, "reassign") && opt->execute;
	bool may_take_over = opt->value[OPT_CONTROL] != NULL || opt->value[OPT_CANCEL] != NULL;
	bool may_detach = opt->command == NULL || (drives_runs && (opt->detaches || may_take_over));

	if (drives_runs)
		sasl_kerberos_keep_ticket();
	if (why == NULL && opt->policy.operate && may_detach)
		launcher_open(drive_detached, &(struct inheritance){ .opt = opt, .reach = reach });
	if (exit_signal()) {
		status = exit_status_of_signal(exit_signal());
	} else if (why != NULL && (opt->command == NULL || !batch_does_without_reach(opt->command))) {
		log_put(LOG_ERROR, "reach", "%s", why->text);
		status = batch_give_up(opt, why->text, why->code == ERR_USAGE ? EXIT_USAGE : EXIT_FAILED);
	} else if (opt->role == ROLE_WATCHER) {
		status = run_watcher(opt, reach);
	} else if (opt->command != NULL) {
		status = batch_run(opt, reach);
	} else {
		status = run_console(opt, reach, to);
	}
	launcher_close();
	reach_free(&reach);
	return status;
}

static bool open_log(const struct options *opt, struct err *err)
{
	return opt->log_file == NULL || log_open(opt->log_file, opt->verbose ? LOG_DEBUG : LOG_INFO, err);
}

static int run_one_cluster(const struct options *opt, struct destination *to)
{
	if (opt->replay_file == NULL)
		return run_live(opt, to);
	return opt->role == ROLE_WATCHER ? run_watcher(opt, NULL) : run_console(opt, NULL, to);
}

static int run_in_child(const struct options *opt)
{
	struct destination to = { .kind = TO_SHELL };
	struct err err = { 0 };
	int status;

	if (!open_log(opt, &err))
		return batch_give_up(opt, err.text, EXIT_FAILED);
	status = run_one_cluster(opt, &to);
	if (opt->role == ROLE_CONSOLE)
		switching_leave(&to);
	return status;
}

/* Goes from console to console, until the user leaves them. */
static int visit_clusters(const struct options *opt, struct watchers *watchers, struct destination *to)
{
	struct options of_list = *opt;
	struct err err = { 0 };
	int status = EXIT_USAGE;
	bool has_list = false;

	/* The list has no cluster, whatever the first console had. */
	of_list.replay_file = of_list.record_file = NULL;
	of_list.policy = (struct policy){ 0 };
	struct session *ss = session_new(&of_list, NULL, (struct session_ask){ 0 }, &err);
	if (ss == NULL)
		return batch_give_up(opt, err.text, EXIT_FAILED);
	struct ui *list = ui_list_new(ss, &of_list, watchers);

	exit_unblock();
	while (list != NULL && (to->kind == TO_LIST || to->kind == TO_CLUSTER)) {
		has_list |= to->kind == TO_LIST;
		if (to->kind == TO_LIST)
			status = ui_list_show(list, to);
		else
			status = switching_visit(opt, run_in_child, watchers, has_list, to);
	}
	ui_list_free(&list);
	session_free(&ss);
	return status;
}

static int run_several_clusters(const struct options *opt, struct destination *to)
{
	struct arena *ar = arena_new(0);
	struct watchers *watchers = NULL;
	struct profiles profiles;
	struct err err = { 0 };

	if (profiles_choose(opt, &profiles, ar, &err))
		watchers = watchers_new(opt, &profiles, run_in_child, &err);
	int status = watchers != NULL ? visit_clusters(opt, watchers, to) : batch_give_up(opt, err.text, EXIT_USAGE);

	watchers_free(&watchers);
	arena_free(&ar);
	return status;
}

static int run(struct options *opt)
{
	struct destination to = switching_take_destination();
	struct err err = { 0 };
	int status;

	if (opt->has_several && opt->command != NULL)
		return batch_status_of_several(opt, run_in_child);
	if (opt->has_several)
		to.kind = TO_LIST;
	if (to.kind != TO_SHELL && opt->command == NULL) {
		status = run_several_clusters(opt, &to);
		if (to.kind != TO_DEMO)
			return status;
		options_choose_demo(opt);
	}
	to.kind = TO_SHELL;
	status = run_one_cluster(opt, &to);
	if (to.kind == TO_SHELL)
		return status;
	if (opt->is_demo) /* it has had no connection and no login */
		return run_several_clusters(opt, &to);
	child_kill();
	switching_restart(opt, &to, &err);
	return batch_give_up(opt, err.text, EXIT_FAILED);
}

/*
 * A descriptor we were started without would be given to the next file opened, and take what was meant for
 * the operator. Standard output and error are put in its place such that writing fails.
 */
static void fill_descriptors(void)
{
	for (int fd = 0; fd <= 2; fd++)
		if (fcntl(fd, F_GETFD) < 0 && open("/dev/null", fd == 0 ? O_RDWR : O_RDONLY) < 0)
			_exit(EXIT_FAILED);
}

/* Each broker needs a few descriptors. */
static void raise_file_limit(void)
{
	const rlim_t enough = OWN_FDS_MAX;
	struct rlimit limit;

	if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= enough)
		return;
	limit.rlim_cur = limit.rlim_max < enough ? limit.rlim_max : enough;
	setrlimit(RLIMIT_NOFILE, &limit);
}

int main(int argc, char **argv)
{
	struct options opt;
	struct err err = { 0 };
	int status;

	proctitle_init(argc, argv);
	fill_descriptors();
	raise_file_limit();
	mem_return_large();
	setlocale(LC_CTYPE, "");
	if (!exit_init()) {
		perror("kafops: no pipe for signals");
		return EXIT_FAILED;
	}
	if (!options_parse(argc, argv, &opt, &err) || (!opt.help && !opt.version && !check_console(&opt, NULL, &err)))
		return batch_give_up(&opt, err.text, EXIT_USAGE);
	if (opt.version || opt.help) {
		if (opt.version)
			print_version();
		else
			usage_print(stdout, opt.command);
		return end_of_text();
	}
	if (!open_log(&opt, &err))
		return batch_give_up(&opt, err.text, EXIT_FAILED);
	status = run(&opt);
	log_close();
	child_kill();
	/* What the options hold stays: a thread that could not be ended may still read it. */
	rdk_exit(status);
}
