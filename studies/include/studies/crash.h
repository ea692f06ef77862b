/* Crashes of runs: signals (an invalid pointer, a stack overflow, abort) and failed assertions.
 *
 * A crash leaves memory that can't be trusted, so nothing is repaired within the process. The signal handler finds out
 * which run the thread was executing and why it crashed, and reports that. The whole process is then replaced by a new
 * one (cli/run/crash_restart.c). Runs that do not crash pay nothing.
 *
 * Once a module is loaded, an assertion, abort(), a null pointer and a division by zero end only their run
 * (base/abort_guard.h). */
#ifndef LAB_CRASH_H
#define LAB_CRASH_H

#include <stdint.h>

/* Installs handlers that call `died` once when a thread crashes within a run. `died` may only do what signal handlers
 * may. If it returns, the program crashes as usual. A sanitizer's own handlers stay in place, so that only aborts are
 * caught then. */
void crash_watch(void (*died)(uint64_t run, const char *reason));

/* A stack for signal handlers, so that a thread with a stack overflow can still report it; for the calling thread. */
struct crash_stack {
	void *memory;
};
void crash_stack_init(struct crash_stack *stack);
void crash_stack_finish(struct crash_stack *stack);

/* The calling thread executes this run until crash_leave. */
void crash_enter(uint64_t run);
void crash_leave(void);

#endif
