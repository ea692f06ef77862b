#include "base/abort_guard.h"

#include "base/cleanup.h"

#include <setjmp.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define STATUS_AFTER_EXIT 3

struct guard {
	sigjmp_buf place;
	char *cause;
};

static bool is_enabled;
static thread_local struct guard *innermost;

/* A handler of `exit` must not jump back. It can only keep a search from ending in silence, perhaps with status 0. */
static void tell_exit(void)
{
	if (innermost != NULL) {
		fputs("synod: error: exit() was called during a run. If a module calls abort() instead, only its run fails.\n",
			stderr);
		fflush(NULL);
		cleanup_now();
		_exit(STATUS_AFTER_EXIT);
	}
}

void abort_guards_enable(void)
{
	if (!is_enabled) {
		atexit(tell_exit);
	}
	is_enabled = true;
}

bool abort_guard_call(void (*work)(void *context), void *context, char cause[ABORT_CAUSE])
{
	if (!is_enabled) {
		work(context);
		return true;
	}
	struct guard guard, *const outer = innermost;
	guard.cause = cause;
	if (sigsetjmp(guard.place, 1) != 0) {
		innermost = outer;
		return false;
	}
	innermost = &guard;
	work(context);
	innermost = outer;
	return true;
}

void abort_guard_jump(const char *cause)
{
	if (innermost != NULL) {
		size_t length = strnlen(cause, ABORT_CAUSE - 1);
		memcpy(innermost->cause, cause, length);
		innermost->cause[length] = '\0';
		siglongjmp(innermost->place, 1);
	}
}

void abort_guards_remove(void)
{
	innermost = NULL;
}
