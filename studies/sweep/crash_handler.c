#include "studies/crash.h"

#include "base/abort_guard.h"
#include "base/cleanup.h"
#include "base/poison.h"
#include "base/system.h"

#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdlib.h>
#include <unistd.h>

#define NO_RUN UINT64_MAX
#define STACK_BYTES 65536
#define NULL_PAGES_BYTES 65536 /* an address below this comes from a null pointer */

/* Data for the signal handler, which receives no arguments. */
static void (*watcher)(uint64_t run, const char *reason);
static volatile sig_atomic_t dying;
static thread_local volatile uint64_t current_run = NO_RUN;

static const struct {
	int number;
	const char *reason;
} deadly[] = {{SIGABRT, "signal SIGABRT"}, {SIGSEGV, "signal SIGSEGV"}, {SIGBUS, "signal SIGBUS"},
	{SIGFPE, "signal SIGFPE"}, {SIGILL, "signal SIGILL"}};

static const char *reason_of(int number)
{
	if (number == SIGABRT && system_failed_assertion()[0] != '\0') {
		return system_failed_assertion();
	}
	size_t i = 0;
	while (deadly[i].number != number) {
		i++;
	}
	return deadly[i].reason;
}

/* These crashes happen before any memory is damaged, so that a module's run can end as after an assertion. */
static void leave_if_harmless(int number, const siginfo_t *info)
{
	if (number == SIGSEGV && info->si_code == SEGV_MAPERR && (uintptr_t)info->si_addr < NULL_PAGES_BYTES) {
		abort_guard_jump("a null pointer");
	} else if (number == SIGFPE && info->si_code == FPE_INTDIV) {
		abort_guard_jump("a division by zero");
	} else if (number == SIGILL && info->si_code == ILL_ILLOPN) {
		abort_guard_jump("an illegal instruction, such as that of __builtin_trap()");
	}
}

static void on_crash(int number, siginfo_t *info, void *context)
{
	leave_if_harmless(number, info);
	/* A signal from another process concerns the program, not a run. */
	bool sent = info->si_code <= 0 || info->si_code == SI_USER || info->si_code == SI_QUEUE;
	bool own = !sent || info->si_pid == getpid();
	if (own && current_run != NO_RUN) {
		if (__atomic_exchange_n(&dying, 1, __ATOMIC_SEQ_CST)) {
			for (;;) {
				pause(); /* another thread has crashed first and ends the process */
			}
		}
		watcher(current_run, reason_of(number));
	}
	cleanup_now();
	signal(number, SIG_DFL);
	raise(number); /* delivered when the handler returns */
}

void crash_watch(void (*died)(uint64_t run, const char *reason))
{
	watcher = died;
	struct sigaction action = {.sa_sigaction = on_crash, .sa_flags = SA_SIGINFO | SA_ONSTACK};
#ifdef SIM_POISONS
	size_t n = 1; /* sanitizers handle the other signals */
#else
	size_t n = sizeof(deadly) / sizeof(*deadly);
#endif
	for (size_t i = 0; i < n; i++) {
		sigaction(deadly[i].number, &action, NULL);
	}
}

void crash_stack_init(struct crash_stack *stack)
{
	stack->memory = malloc(STACK_BYTES);
	if (stack->memory != NULL) {
		sigaltstack(&(stack_t){.ss_sp = stack->memory, .ss_size = STACK_BYTES}, NULL);
	}
}

void crash_stack_finish(struct crash_stack *stack)
{
	if (stack->memory != NULL) {
		sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL);
		free(stack->memory);
	}
}

void crash_enter(uint64_t run)
{
	current_run = run;
}

void crash_leave(void)
{
	current_run = NO_RUN;
}
