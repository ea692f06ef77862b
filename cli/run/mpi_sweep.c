#include "mpi_sweep.h"

#include "base/child.h"
#include "base/library.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/process.h"
#include "base/system.h"
#include "protocols/protocol.h"
#include "studies/shared_batches.h"
#include "command.h"
#include "invoke_run_command.h"
#include "launcher.h"
#include "modules/module_notes.h"
#include "modules/modules.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <xxhash.h>

#define FIRST 0
#define SILENT_WAIT_MS 5000
#define MPI_MODULE "synod-mpi.so"

struct ranks {
	const struct launched *launched;
	struct system_processors processors; /* that the ranks on this machine may use together */
	unsigned n_threads;
	pid_t worker;   /* 0: none */
	int messages;   /* the socket to the worker */
	int last_words; /* the pipe from the worker */
	bool in_sweep;  /* a search runs a sweep */
};

static struct ranks *searching; /* MPI can be started only once */

static void post_send(void *context, unsigned worker, enum dispatch_kind kind, const void *bytes, size_t n_bytes);

unsigned processors_allowed(void)
{
	struct system_processors own;
	system_processors_of(0, &own);
	unsigned n = system_processors_count(&own);
	return n > 0 ? n : 1;
}

/* --- The launcher --- */

static unsigned number_of(const char *const *names)
{
	for (; *names != NULL; names++) {
		const char *text = getenv(*names);
		if (text != NULL) {
			return (unsigned)strtoul(text, NULL, 10);
		}
	}
	return 0;
}

/* Finds the MPI module beside the program, or installed. */
static launched_begin find_module(void)
{
	static const char *const places[] = {MPI_MODULE, "../lib/synod/" MPI_MODULE};
	char folder[PATH_MAX], path[PATH_MAX + 32];
	system_program_folder(folder);
	for (size_t i = 0; folder[0] != '\0' && i < sizeof(places) / sizeof(*places); i++) {
		snprintf(path, sizeof(path), "%s/%s", folder, places[i]);
		if (access(path, R_OK) != 0) {
			continue;
		}
		/* Modules of Open MPI look up its symbols in the global scope. */
		launched_begin begin = NULL;
		const char *why;
		if (library_load(path, true, (struct library_symbol[]){{LAUNCHED_BEGIN, &begin}, {0}}, &why) ==
			LIBRARY_ABSENT) {
			complain("%s", why);
		}
		return begin;
	}
	return NULL;
}

/* mpirun may bind a rank to fewer processors than its worker needs, or to those of other jobs. The worker then gets all
 * those of its own job. */
static void unbind(const struct system_processors *job, unsigned n_threads)
{
	struct system_processors own;
	system_processors_of(0, &own);
	for (size_t i = 0; i < SYSTEM_PROCESSORS_MAX / 64; i++) {
		own.bits[i] &= job->bits[i];
	}
	if (system_processors_count(&own) < n_threads) {
		system_processors_use(job);
	}
}

/* A thread that explains a long wait, unless the other end of its pipe is closed in time. */
static void *explain_wait(void *pipe_end)
{
	struct pollfd closed = {.fd = *(const int *)pipe_end, .events = POLLIN};
	if (poll(&closed, 1, SILENT_WAIT_MS) == 0) {
		notice_note("this MPI rank waits for all others to start synod; if they never do, " SEPARATE_TASKS_ADVICE);
	}
	return NULL;
}

/* MPI waits for all ranks, without a limit. */
static const struct launched *wait_for_ranks(launched_begin begin, struct system_processors *processors)
{
	int ends[2];
	pthread_t thread;
	if (!system_pipe(ends)) {
		return begin(processors, sizeof(*processors));
	}
	const bool has_thread = pthread_create(&thread, NULL, explain_wait, &ends[0]) == 0;
	const struct launched *launched = begin(processors, sizeof(*processors));
	close(ends[1]);
	if (has_thread) {
		pthread_join(thread, NULL);
	}
	close(ends[0]);
	return launched;
}

struct ranks *ranks_join(unsigned n_threads)
{
	static const char *const ranks_by[] = {"OMPI_COMM_WORLD_RANK", "PMIX_RANK", "PMI_RANK", NULL};
	static const char *const sizes_by[] = {
		"OMPI_COMM_WORLD_SIZE", "PMI_SIZE", "SLURM_STEP_NUM_TASKS", "SLURM_NTASKS", NULL};
	if (searching != NULL) {
		for (int rank = 1; rank < searching->launched->n_ranks; rank++) {
			post_send(searching, (unsigned)rank, DISPATCH_HELLO, NULL, 0);
		}
		searching->in_sweep = true;
		return searching;
	}
	const char *const *by = ranks_by;
	while (*by != NULL && getenv(*by) == NULL) {
		by++;
	}
	unsigned n_ranks = number_of(sizes_by);
	if (*by == NULL) {
		return NULL;
	}
	/* mpirun binds each rank to few processors, but not itself. Slurm gives each task its own. */
	struct system_processors processors;
	system_processors_of(getenv("OMPI_COMM_WORLD_RANK") == NULL ? 0 : getppid(), &processors);
	if (n_ranks == 1) {
		unbind(&processors, n_threads > 0 ? n_threads : system_processors_count(&processors));
		return NULL;
	}
	launched_begin begin = find_module();
	const struct launched *launched = begin == NULL ? NULL : wait_for_ranks(begin, &processors);
	if (launched == NULL || (launched->n_ranks == 1 && n_ranks > 1)) {
		if (number_of(ranks_by) == FIRST) {
			complain("an MPI launcher has started several copies of this program, %s, or " SEPARATE_TASKS_ADVICE,
				begin == NULL ? "but the MPI module " MPI_MODULE
								" is missing: install libopenmpi-dev and build everything (`ninja -C build`)"
							  : "but Open MPI cannot connect them; under Slurm use srun --mpi=pmix");
		}
		exit(EXIT_ENVIRONMENT);
	}
	if (launched->n_ranks == 1) {
		launched->finish();
		return NULL;
	}
	struct ranks *ranks = memory_zeroed(1, sizeof(*ranks));
	int n_processors = (int)system_processors_count(&processors) / launched->n_processes;
	ranks->launched = launched;
	ranks->processors = processors;
	ranks->n_threads = n_threads > 0 ? n_threads : n_processors < 1 ? 1 : (unsigned)n_processors;
	return ranks;
}

static uint64_t sweep_identity(
	const char *scenario, const struct option_values *sets, const char *output, const char *shard)
{
	char *text = NULL;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	fprintf(out, "%s\n%s\n%s", scenario, output == NULL ? "" : output, shard == NULL ? "" : shard);
	for (size_t i = 0; i < sets->n; i++) {
		fprintf(out, "\n%s", sets->values[i]);
	}
	fclose(out);
	const uint64_t identity = sharing_identity(must(text));
	free(text);
	return identity;
}

/* Each rank of `verify` has its own temporary folders, so a result counts by its beginning, which has the seal's digest. */
static uint64_t repetition_identity(const struct run_file *request)
{
	char beginning[4096] = "";
	const int file = open(request->scenario, O_RDONLY | O_CLOEXEC);
	if (file >= 0) {
		(void)!read(file, beginning, sizeof(beginning));
		close(file);
	}
	return XXH3_64bits(beginning, sizeof(beginning)) ^
		XXH3_64bits(request->runs, request->n_runs * sizeof(*request->runs));
}

/* A launcher chooses another folder on a machine that lacks this one, which does not count. */
static bool works_outside(const char *folder)
{
	struct stat named, own;
	if (stat(folder, &named) != 0 || stat(".", &own) != 0) {
		return false;
	}
	return named.st_dev != own.st_dev || named.st_ino != own.st_ino;
}

void ranks_require_one_sweep(const struct ranks *ranks, const char *scenario, const struct option_values *sets,
	const char *output, const char *shard)
{
	if (ranks == searching) { /* a search has compared its ranks */
		return;
	}
	assert(!ranks->in_sweep);
	const bool repeats = run_file_request()->scenario != NULL;
	const uint64_t identity = repeats ? repetition_identity(run_file_request())
									  : sweep_identity(scenario, sets, output, shard);
	struct {
		uint64_t identity;
		char folder[PATH_MAX];
	} first = {0};
	if (ranks_is_dispatcher(ranks)) {
		first.identity = identity;
		(void)!getcwd(first.folder, sizeof(first.folder) - 1);
	}
	ranks->launched->unite(&first, sizeof(first));
	const bool uses_folder = scenario[0] != '/' || (output != NULL && output[0] != '/');
	bool differ = identity != first.identity || (!repeats && uses_folder && works_outside(first.folder));
	ranks->launched->unite(&differ, sizeof(differ));
	if (!differ) {
		return;
	}
	if (ranks_is_dispatcher(ranks)) {
		complain("MPI ranks share one sweep, but these differ in the scenario, the result file, the folder or the "
				 "chosen runs: give all the same command, or " SEPARATE_TASKS_ADVICE);
	}
	ranks->launched->finish();
	exit(EXIT_ENVIRONMENT);
}

bool ranks_is_dispatcher(const struct ranks *ranks)
{
	return ranks->launched->rank == FIRST;
}

/* --- The worker of this rank --- */

static bool start_worker(struct ranks *ranks)
{
	int messages[2], last_words[2];
	ranks->worker = 0;
	if (!system_socket_pair(messages) || !system_pipe(last_words)) {
		return false;
	}
	char argument[64], name[PATH_MAX];
	snprintf(argument, sizeof(argument), "%d,%d,%u,%d", messages[1], last_words[1], ranks->n_threads,
		ranks->launched->n_processes);
	const char *modules[MODULES_MAX];
	size_t n_modules = modules_paths(modules), n_commands = 0, n = 0;
	while (programs_allowed_command(n_commands) != NULL) {
		n_commands++;
	}
	char **arguments = memory_zeroed(2 * (n_modules + n_commands) + 5, sizeof(*arguments));
	arguments[n++] = realpath(system_program(), name) != NULL ? name : "synod";
	arguments[n++] = WORKER_ARGUMENT;
	arguments[n++] = argument;
	for (size_t i = 0; i < n_commands; i++) {
		arguments[n++] = ALLOW_COMMAND_OPTION;
		arguments[n++] = (char *)(uintptr_t)programs_allowed_command(i);
	}
	for (size_t i = 0; i < n_modules; i++) {
		arguments[n++] = MODULE_OPTION;
		arguments[n++] = (char *)(uintptr_t)modules[i];
	}
	arguments[n] = protocols_programs_allowed() ? ALLOW_OPTION : NULL;
	ranks->worker = child_fork();
	if (ranks->worker == 0) {
		unbind(&ranks->processors, ranks->n_threads);
		fcntl(messages[1], F_SETFD, 0);
		fcntl(last_words[1], F_SETFD, 0);
		execv(system_program(), arguments);
		_exit(CHILD_NOT_FOUND);
	}
	free(arguments);
	close(messages[1]);
	close(last_words[1]);
	ranks->messages = messages[0];
	ranks->last_words = last_words[0];
	ranks->worker = ranks->worker < 0 ? 0 : ranks->worker;
	return ranks->worker != 0;
}

/* Makes a message for transport: header, content, and a terminating 0 that is not counted. */
static unsigned char *wrap(enum dispatch_kind kind, const void *bytes, size_t n_bytes)
{
	struct dispatch_header head = {kind, n_bytes};
	unsigned char *message = memory_zeroed(sizeof(head) + n_bytes + 1, 1);
	memcpy(message, &head, sizeof(head));
	if (n_bytes > 0) {
		memcpy(message + sizeof(head), bytes, n_bytes);
	}
	return message;
}

/* The worker has ended, either through a run, which it has reported, or for another reason. Starts a new one. */
static unsigned char *mourn(struct ranks *ranks)
{
	char words[256] = {0}, why[160];
	int status = 0;
	size_t n_bytes = 0;
	for (ssize_t n = 1; n > 0 && n_bytes<sizeof(words) - 1; n_bytes += n> 0 ? (size_t)n : 0) {
		n = read(ranks->last_words, words + n_bytes, sizeof(words) - 1 - n_bytes);
	}
	waitpid(ranks->worker, &status, 0);
	close(ranks->messages);
	close(ranks->last_words);
	ranks->worker = 0;
	if (n_bytes > sizeof(uint64_t) && start_worker(ranks)) {
		return wrap(DISPATCH_CRASHED, words, n_bytes);
	}
	snprintf(why, sizeof(why), "the worker of rank %d ended with %s %d%s", ranks->launched->rank,
		WIFSIGNALED(status) ? "signal" : "status", WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status),
		WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL ? ": did the machine run out of memory?" : "");
	return wrap(DISPATCH_FAILED, why, strlen(why));
}

/* Returns the next message from the worker, after waiting at most this long. NULL: none. */
static unsigned char *hear_worker(struct ranks *ranks, int wait_ms)
{
	struct pollfd ready = {.fd = ranks->worker == 0 ? -1 : ranks->messages, .events = POLLIN};
	if (poll(&ready, 1, wait_ms) <= 0) {
		return NULL;
	}
	struct dispatch_header head;
	if (!child_receive(ranks->messages, &head, sizeof(head))) {
		return mourn(ranks);
	}
	unsigned char *message = memory_zeroed(sizeof(head) + head.n_bytes + 1, 1);
	memcpy(message, &head, sizeof(head));
	if (!child_receive(ranks->messages, message + sizeof(head), head.n_bytes)) {
		free(message);
		return mourn(ranks);
	}
	return message;
}

static size_t length(const unsigned char *message)
{
	struct dispatch_header head;
	memcpy(&head, message, sizeof(head));
	return sizeof(head) + head.n_bytes;
}

/* Sends a message to the worker. If the worker has died, the next call of hear_worker detects it. */
static void tell_worker(const struct ranks *ranks, const unsigned char *message)
{
	if (ranks->worker != 0) {
		child_send(ranks->messages, message, length(message));
	}
}

/* Ends the worker when no runs are left or rank 0 is gone. Its unfinished runs are not needed. */
static void end_worker(struct ranks *ranks)
{
	pid_t ended = 0;
	if (ranks->worker == 0) {
		return;
	}
	close(ranks->messages); /* it then ends the programs that it has started, and itself */
	for (int i = 0; i < 1000 && ended == 0; i++) {
		ended = waitpid(ranks->worker, NULL, WNOHANG);
		poll(NULL, 0, ended == 0);
	}
	if (ended == 0) {
		kill(ranks->worker, SIGKILL);
		waitpid(ranks->worker, NULL, 0);
	}
	ranks->worker = 0;
}

/* --- All ranks except rank 0 --- */

static void tell_first(const struct ranks *ranks, unsigned char *message)
{
	ranks->launched->send(FIRST, message, length(message));
	free(message);
}

static void serve_sweep(struct ranks *ranks)
{
	static const char why[] = "a rank could not start its worker";
	if (!start_worker(ranks)) {
		tell_first(ranks, wrap(DISPATCH_FAILED, why, strlen(why)));
	}
	for (bool ended = false; !ended;) {
		unsigned char *message = hear_worker(ranks, 1);
		if (message != NULL) {
			tell_first(ranks, message);
		}
		int from;
		void *bytes;
		size_t n_bytes;
		if (ranks->launched->receive(&from, &bytes, &n_bytes)) {
			struct dispatch_header head;
			memcpy(&head, bytes, sizeof(head));
			ended = head.kind == DISPATCH_END;
			tell_worker(ranks, bytes);
			free(bytes);
		}
	}
	end_worker(ranks);
	tell_first(ranks, wrap(DISPATCH_END, NULL, 0));
}

int ranks_serve(struct ranks *ranks)
{
	serve_sweep(ranks);
	ranks->launched->finish();
	free(ranks);
	return EXIT_DONE;
}

/* --- Rank 0 --- */

static void post_send(void *context, unsigned worker, enum dispatch_kind kind, const void *bytes, size_t n_bytes)
{
	struct ranks *ranks = context;
	unsigned char *message = wrap(kind, bytes, n_bytes);
	if ((int)worker == ranks->launched->rank) {
		tell_worker(ranks, message);
	} else {
		ranks->launched->send((int)worker, message, length(message));
	}
	free(message);
}

static bool post_receive(
	void *context, int wait_ms, unsigned *worker, struct dispatch_header *head, unsigned char **bytes)
{
	struct ranks *ranks = context;
	for (int waited = 0; waited <= wait_ms; waited++) {
		int from = FIRST;
		void *message;
		size_t n_bytes;
		if (!ranks->launched->receive(&from, &message, &n_bytes)) {
			from = FIRST;
			message = hear_worker(ranks, 1);
		} else {
			((unsigned char *)message)[n_bytes] = '\0';
		}
		if (message != NULL) {
			*worker = (unsigned)from;
			memcpy(head, message, sizeof(*head));
			*bytes = message;
			memmove(*bytes, *bytes + sizeof(*head), head->n_bytes + 1);
			return true;
		}
	}
	return false;
}

struct transport ranks_post(struct ranks *ranks)
{
	if (!start_worker(ranks)) {
		complain("no worker could be started on rank 0: %s; the other ranks continue", strerror(errno));
	}
	return (struct transport){(unsigned)ranks->launched->n_ranks, post_send, post_receive, ranks};
}

void ranks_leave(struct ranks *ranks)
{
	int n_there = ranks->launched->n_ranks - 1;
	end_worker(ranks);
	for (int rank = 1; rank <= n_there; rank++) {
		post_send(ranks, (unsigned)rank, DISPATCH_END, NULL, 0);
	}
	while (n_there > 0) { /* receives all pending messages, so that no sender blocks */
		unsigned rank;
		struct dispatch_header head;
		unsigned char *bytes;
		if (post_receive(ranks, 100, &rank, &head, &bytes)) {
			n_there -= head.kind == DISPATCH_END;
			free(bytes);
		}
	}
	if (ranks->in_sweep) {
		ranks->in_sweep = false;
		return;
	}
	searching = NULL;
	ranks->launched->finish();
	free(ranks);
}

/* --- Searches --- */

struct transport ranks_connect(struct ranks *ranks, unsigned *rank, unsigned *n_threads)
{
	searching = ranks;
	unbind(&ranks->processors, ranks->n_threads);
	*rank = (unsigned)ranks->launched->rank;
	*n_threads = ranks->n_threads;
	return (struct transport){(unsigned)ranks->launched->n_ranks, post_send, post_receive, ranks};
}

void ranks_follow(struct ranks *ranks, bool ended)
{
	while (!ended) {
		unsigned rank;
		struct dispatch_header head;
		unsigned char *bytes;
		if (post_receive(ranks, 100, &rank, &head, &bytes)) {
			free(bytes);
			ended = head.kind == DISPATCH_END;
			if (!ended) {
				serve_sweep(ranks);
			}
		}
	}
	tell_first(ranks, wrap(DISPATCH_END, NULL, 0));
	searching = NULL;
	ranks->launched->finish();
	free(ranks);
}

int worker_main(const char *argument)
{
	struct worker_settings worker = {.version = modules_build(), .changed_modules = modules_changed};
	if (argument == NULL ||
		sscanf(argument, "%d,%d,%u,%u", &worker.messages, &worker.last_words, &worker.n_threads, &worker.n_processes) !=
			4) {
		complain("%s is internal: `mpirun synod run` starts its workers with it", WORKER_ARGUMENT);
		return EXIT_USAGE;
	}
	worker_run(&worker);
	return EXIT_NO;
}
