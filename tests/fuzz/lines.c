/* The target for the lines of external programs. A pipe stands for the program, and gets the input's next answer after each
 * question. Lines are parsed where they are used, so a tiny, fixed scenario asks the questions. */
#include "fuzz.h"
#include "study.h"

#include "base/process.h"
#include "protocols/external.h"

#include <assert.h>
#include <fcntl.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

#define PROGRAM "kind: external, command: 'false', patience: 1 ms"
#define NODES "validators: 2\nprotocol: {" PROGRAM ", messages: [vote term index]}\n"
#define RULES "validators: 2\nprotocol: none\n"

static const char *const scenarios[] = {
	NODES "workload: {kind: requests, clients: 1}",
	NODES "workload: {kind: kv, clients: 1}",
	NODES "workload: {kind: broadcast, clients: 1}",
	NODES "workload: {kind: transactions, clients: 1}",
	RULES "workload: dimweight\npredictor: {" PROGRAM ", train: 20, keep: on}",
	RULES "workload: {kind: fltrain, data: program, model: {" PROGRAM ", parameters: 2}}",
	RULES "workload: dimweight\naggregator: {" PROGRAM ", context: on}",
	RULES "workload: dimweight\nscorer: {" PROGRAM "}",
};
#define N_SCENARIOS (sizeof(scenarios) / sizeof(*scenarios))

static const char *answers, *answers_end;

WRAP(bool, process_start, struct process *process, const char *command, bool shows, char why[PROCESS_WHY])
{
	int ends[2];
	const int status = pipe(ends);
	assert(status == 0);
	fcntl(ends[0], F_SETFL, O_NONBLOCK);
	*process = (struct process){.pid = -1, .in = ends[1], .out = ends[0], .log = -1};
	return true;
}

WRAP(ssize_t, system_write_quietly, int fd, const struct iovec question[2], int n_parts)
{
	assert(n_parts == 2); /* the line and its binary numbers */
	const char *end = memchr(answers, '\f', (size_t)(answers_end - answers));
	const ssize_t n_written = write(fd, answers, (size_t)((end == NULL ? answers_end : end) - answers));
	assert(n_written >= 0);
	answers = end == NULL ? answers : end + 1;
	return (ssize_t)(question[0].iov_len + question[1].iov_len);
}

WRAP(int, system_poll, void *ends, size_t n_ends, int64_t wait_ns)
{
	return 0;
}

WRAP(bool, system_is_idle, pid_t process, int to, int from)
{
	return true;
}

/* The first byte selects the scenario. Form feeds separate the answers, the last of which is repeated. */
bool fuzz_lines(char *input, size_t n_bytes)
{
	static struct study *studies[N_SCENARIOS];
	const size_t i = (unsigned char)*input % N_SCENARIOS;
	if (studies[i] == NULL) {
		studies[i] = study_open("%s\nstop: {items: 2, events: 100, memory: 100 MB}\n", scenarios[i]);
	}
	answers = n_bytes == 0 ? input : input + 1;
	answers_end = input + n_bytes;
	const struct run_request request = {.file = studies[i]->file, .schemas = &studies[i]->schemas};
	struct outcome outcome = {studies[i]};
	char error[256];
	const bool is_accepted = run_one(&request, &outcome.blocks, &outcome.summary, error) &&
		strcmp(string_at(&outcome, TABLE_RUNS, 0, "verdict"), "failed") != 0;
	run_blocks_finish(&outcome.blocks);
	programs_end_idle();
	return is_accepted;
}
