#include "shared_search.h"

#include "base/cleanup.h"
#include "base/memory.h"
#include "base/notice.h"
#include "command.h"
#include "modules/modules.h"
#include "run/mpi_sweep.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char interrupted[] = "synod: interrupted; the same command continues the search\n";
static atomic_bool has_journal;

bool shared_search_join(struct shared_search *search, const char *jobs)
{
	*search = (struct shared_search){.ranks = ranks_join(jobs == NULL ? 0 : (unsigned)strtoul(jobs, NULL, 10))};
	if (search->ranks == NULL) {
		return true;
	}
	struct sharing *sharing = &search->sharing;
	sharing->ranks = ranks_connect(search->ranks, &sharing->rank, &search->n_threads);
	if (sharing->rank == 0) {
		return true;
	}
	unsigned rank;
	struct dispatch_header head;
	unsigned char *bytes;
	while (!sharing->ranks.receive(sharing->ranks.context, 100, &rank, &head, &bytes)) {
	}
	sharing->ended = head.kind == DISPATCH_END;
	if (!sharing->ended) {
		memcpy(&search->identity, bytes, sizeof(search->identity));
	}
	free(bytes);
	scenario_notes_hidden = true;
	return !sharing->ended;
}

/* mpirun turns Ctrl-C into SIGTERM for all ranks, so that no time is left for a summary. */
static void on_signal(int number)
{
	if (atomic_exchange(&has_journal, false)) {
		(void)!write(STDERR_FILENO, interrupted, sizeof(interrupted) - 1);
	}
	cleanup_now();
	signal(number, SIG_DFL);
	raise(number);
}

/* Ignored signals stay so. */
static void watch_signals(void)
{
	static const int ends[] = {SIGHUP, SIGINT, SIGTERM};
	atomic_store(&has_journal, true);
	for (size_t i = 0; i < sizeof(ends) / sizeof(*ends); i++) {
		struct sigaction before, action = {.sa_handler = on_signal};
		if (sigaction(ends[i], NULL, &before) == 0 && before.sa_handler != SIG_IGN) {
			sigaction(ends[i], &action, NULL);
		}
	}
}

/* Searches that differ have different journals, so that none replaces another. */
static void open_journal(struct shared_search *search, const char *folder)
{
	snprintf(search->path, sizeof(search->path), "%s/search-%016" PRIx64 ".journal", folder, search->identity);
	search->journal = search->sharing.journal = fopen(search->path, "a+be");
	if (search->journal == NULL) {
		notice_note("%s: %s; an interrupted search will begin anew", search->path, strerror(errno));
		return;
	}
	uint64_t n_saved = sharing_saved_runs(search->journal);
	if (n_saved > 0) {
		notice_note("the interrupted search in %s continues; %" PRIu64 " run%s saved", folder, n_saved,
			n_saved == 1 ? " was" : "s were");
	}
	watch_signals();
}

void shared_search_begin(
	struct shared_search *search, const struct scenario_file *file, const char *options, const char *folder)
{
	const char *inputs = scenario_inputs(file);
	char *text = NULL;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	fprintf(out, "%s\n%s\n%s\n%s", modules_build(), options, inputs == NULL ? "" : inputs, scenario_text(file));
	fclose(out);
	uint64_t identity = sharing_identity(must(text));
	free(text);
	const struct sharing *sharing = &search->sharing;
	if (sharing->rank > 0 && identity != search->identity) {
		complain(
			"rank %u has another program, scenario, option or data file than rank 0: use the same ones on all machines, or " SEPARATE_TASKS_ADVICE,
			sharing->rank);
		exit(EXIT_ENVIRONMENT);
	}
	search->identity = identity;
	for (unsigned rank = 1; sharing->rank == 0 && rank < sharing->ranks.n_workers; rank++) {
		sharing->ranks.send(sharing->ranks.context, rank, DISPATCH_SCENARIO, &identity, sizeof(identity));
	}
	if (folder != NULL) {
		open_journal(search, folder);
	}
}

void shared_search_end(struct shared_search *search, bool complete)
{
	if (search->journal == NULL) {
		return;
	}
	atomic_store(&has_journal, false);
	fclose(search->journal);
	search->journal = search->sharing.journal = NULL;
	if (complete) {
		unlink(search->path);
	} else {
		fflush(stdout);
		fputs(interrupted, stderr);
	}
}

int shared_search_leave(struct shared_search *search, int status)
{
	fflush(NULL);
	if (search->sharing.rank > 0 && status == EXIT_DONE) {
		ranks_follow(search->ranks, search->sharing.ended);
	} else if (search->ranks != NULL && search->sharing.rank == 0) {
		ranks_leave(search->ranks);
	}
	return status; /* if another rank has failed, its launcher ends all */
}
