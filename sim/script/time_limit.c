/* The limit on a call's processor time, for work that steps do not measure, such as comparisons of long texts or
 * collisions in a table.
 *
 * Each thread that calls scripts has a timer, which sends it a signal for each second of its processor time. After
 * SCRIPT_SECONDS_MAX the call has no steps left, and ends with its line. If it reaches no further step in as many seconds
 * again, the program aborts, since Lua cannot be interrupted anywhere else. */
#include "state.h"

#include "base/memory.h"
#include "base/system.h"

#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

static thread_local struct script *volatile running;
static thread_local struct system_timer *timer;
static thread_local bool has_timer;
static pthread_key_t at_end;
static pthread_once_t once = PTHREAD_ONCE_INIT;

static void on_second(int number)
{
	static const char stuck[] = "synod: a script uses its CPU time without a loop or a call, and can't be stopped\n";
	struct script *script = running;
	if (script == NULL || ++script->n_seconds <= SCRIPT_SECONDS_MAX) {
		return;
	}
	script->late = true;
	if (script->n_seconds > 2 * SCRIPT_SECONDS_MAX) {
		(void)!write(STDERR_FILENO, stuck, sizeof(stuck) - 1);
		abort();
	}
}

static void delete_timer(void *own)
{
	system_timer_stop(own);
}

/* A child process inherits no timers. */
static void forget_timer(void)
{
	has_timer = false;
	pthread_setspecific(at_end, NULL);
}

static void prepare_process(void)
{
	pthread_key_create(&at_end, delete_timer);
	pthread_atfork(NULL, NULL, forget_timer);
	sigaction(SIGVTALRM, &(struct sigaction){.sa_handler = on_second, .sa_flags = SA_RESTART}, NULL);
}

static void start_timer(void)
{
	pthread_once(&once, prepare_process);
	free(timer); /* that of the parent process, if any */
	timer = system_timer_start(SIGVTALRM, SIM_SECOND);
	if (timer == NULL) {
		out_of_memory("the timer for scripts");
	}
	has_timer = true;
	pthread_setspecific(at_end, timer);
	sigset_t own;
	sigemptyset(&own);
	sigaddset(&own, SIGVTALRM);
	pthread_sigmask(SIG_UNBLOCK, &own, NULL);
}

struct script *script_time(struct script *script)
{
	if (!has_timer) {
		start_timer();
	}
	struct script *before = running;
	running = script;
	return before;
}
