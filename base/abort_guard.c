#include "base/abort_guard.h"

#include <setjmp.h>
#include <stddef.h>
#include <string.h>

struct guard {
	sigjmp_buf place;
	char *cause;
};

static bool is_enabled;
static _Thread_local struct guard *innermost;

void abort_guards_enable(void)
{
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
