/* SPDX-License-Identifier: Apache-2.0 */
/* The commands of simmain that play histories. */
#include <ftw.h>
#include <limits.h>
#include <signal.h>
#include <sys/time.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/mem.h"
#include "evidence.h"

enum { OPEN_FOLDERS = 8, MOST_CPU_SECONDS = 10 };

static int remove_entry(const char *path, const struct stat *st, int type, struct FTW *place)
{
	return remove(path);
}

/* The watchers of a history share a new home, and see no other settings. */
static void enter_home(char home[PATH_MAX])
{
	static char parent[PATH_MAX];

	if (!parent[0])
		str_printf(
			parent, sizeof(parent), "%s", getenv("TMPDIR") ? getenv("TMPDIR") : "/tmp");
	str_printf(home, PATH_MAX, "%s/kafops-sim-XXXXXX", parent);
	if (!mkdtemp(home)) {
		perror(home);
		exit(2);
	}
	clearenv();
	setenv("TZ", "UTC", 1);
	setenv("HOME", home, 1);
}

static char last_words[100];

static void bail_out(int number)
{
	fd_write_all(STDOUT_FILENO, last_words, strlen(last_words));
	_exit(2);
}

/* An assertion, or a loop that never waits, ends all histories. */
static void guard(uint64_t seed)
{
	str_printf(last_words, sizeof(last_words), "Bail out! History %llu aborts or never ends.\n",
		(unsigned long long)seed);
	signal(SIGABRT, bail_out);
	signal(SIGVTALRM, bail_out);
	setitimer(ITIMER_VIRTUAL, &(struct itimerval){ .it_value.tv_sec = MOST_CPU_SECONDS }, NULL);
}

struct outcome_of_history {
	char failure[1200]; /* "": none */
	int64_t ms;
	uint64_t n_answers;
};

static struct outcome_of_history play(
	uint64_t seed, const char *wanted, struct strbuf *tape, bool is_verbose)
{
	struct outcome_of_history outcome = { .ms = 0 };
	struct history *history = mem_zalloc(sizeof(*history));
	struct sim *sim = mem_zalloc(sizeof(*sim));
	char home[PATH_MAX];

	sim->plan.seed = history->random = seed;
	sim->rnd = sim_random(&history->random);
	sim->tape = tape;
	history->sim = sim;
	history->wanted = wanted;
	history->is_verbose = is_verbose;
	guard(seed);
	enter_home(home);
	network_begin(history);
	system_run(history, history_play);
	network_end();
	nftw(home, remove_entry, OPEN_FOLDERS, FTW_DEPTH | FTW_PHYS);
	if (sim->has_failed)
		str_printf(outcome.failure, sizeof(outcome.failure), "history %llu (%s): %.*s",
			(unsigned long long)seed, history->title, (int)strcspn(sim->failure, "\n"),
			sim->failure);
	outcome.ms = sim->now;
	outcome.n_answers = history->n_answers;
	mem_free(&sim);
	mem_free(&history);
	return outcome;
}

int evidence_histories(uint64_t count, uint64_t seed, const char *wanted)
{
	unsigned long long n_played = 0, n_failed = 0, n_answers = 0, seconds = 0;

	for (uint64_t i = 0; i < count; i++) {
		struct outcome_of_history outcome = play(seed + i, wanted, NULL, false);

		n_played += outcome.ms > 0;
		n_answers += outcome.n_answers;
		seconds += (uint64_t)outcome.ms / 1000;
		n_failed += outcome.failure[0] != '\0';
		if (outcome.failure[0])
			printf("# %s\n", outcome.failure);
		fflush(stdout);
	}
	printf("1..1\n%sok 1 - in %llu histories from seed %llu, each verdict has evidence\n",
		n_failed > 0 ? "not " : "", n_played, (unsigned long long)seed);
	printf("# %llu failed; %llu answers and screens in %llu hours\n", n_failed, n_answers,
		seconds / 3600);
	return n_failed > 0;
}

int evidence_story(uint64_t seed, bool is_verbose)
{
	SCOPED_STRBUF(tape);
	struct outcome_of_history outcome = play(seed, "", &tape, is_verbose);

	printf("%s%s\n", tape.s, outcome.failure[0] ? outcome.failure : "nothing is wrong");
	return outcome.failure[0] != '\0';
}
