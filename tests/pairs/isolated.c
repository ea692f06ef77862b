#include "isolated.h"

#include "base/poison.h"

#include <assert.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#define ADDRESS_SPACE_BYTES (1500ULL << 20)

void *isolated_share(size_t size)
{
	void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	assert(memory != MAP_FAILED);
	return memory;
}

void isolated_allow(double seconds)
{
	const long long us = (long long)(seconds * 1e6);
	setitimer(ITIMER_PROF, &(struct itimerval){.it_value = {us / 1000000, us % 1000000}}, NULL);
}

static void run_child(const struct isolated *cases, size_t *next)
{
	/* cmocka catches these signals, and would continue its tests in the child. */
	static const int faults[] = {SIGSEGV, SIGFPE, SIGILL, SIGBUS, SIGSYS};
	for (size_t i = 0; i < sizeof(faults) / sizeof(faults[0]); i++) {
		signal(faults[i], SIG_DFL);
	}
	setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
#ifndef SIM_POISONS /* which reserves terabytes */
	setrlimit(RLIMIT_AS, &(struct rlimit){ADDRESS_SPACE_BYTES, ADDRESS_SPACE_BYTES});
#endif
	for (; *next < cases->n_cases; ++*next) {
		isolated_allow(ISOLATED_SECONDS);
		cases->run(cases->context, *next);
		fflush(stdout);
	}
	isolated_allow(0);
	exit(EXIT_SUCCESS);
}

void isolated_run(const struct isolated *cases)
{
	size_t *next = isolated_share(sizeof(*next));
	for (; *next < cases->n_cases; ++*next) {
		fflush(NULL);
		const pid_t child = fork();
		assert(child >= 0);
		if (child == 0) {
			run_child(cases, next);
		}
		int status = 0;
		const pid_t ended = waitpid(child, &status, 0);
		assert(ended == child);
		const bool out_of_time = WIFSIGNALED(status) && WTERMSIG(status) == SIGPROF;
		char how[80];
		if (out_of_time) {
			snprintf(how, sizeof(how), "out of processor time");
		} else if (WIFSIGNALED(status)) {
			snprintf(how, sizeof(how), "%s", strsignal(WTERMSIG(status)));
		} else {
			snprintf(how, sizeof(how), "the process ended with status %d", WEXITSTATUS(status));
		}
		if (status != 0 || *next < cases->n_cases) {
			cases->died(cases->context, *next, how, out_of_time || (WIFEXITED(status) && WEXITSTATUS(status) == 3));
		}
	}
	munmap(next, sizeof(*next));
}
