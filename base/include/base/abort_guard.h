/* Lets a thread go on after a user's module has aborted. A failed assertion of a library is a result of its run, and a
 * search must survive thousands of them. The guard is a jump buffer of the thread, and costs one system call. */
#ifndef BASE_ABORT_GUARD_H
#define BASE_ABORT_GUARD_H

#include <stdbool.h>

#define ABORT_CAUSE 200

/* Guards work from this call on. The program calls it when it loads a module, before any thread begins. Without
 * modules, an abort is a bug of synod, and ends the process. */
void abort_guards_enable(void);

/* Calls `work`. False: it has been left through abort_guard_jump, whose text is in `cause`. Guards may be nested. */
bool abort_guard_call(void (*work)(void *context), void *context, char cause[ABORT_CAUSE]);

/* Leaves the thread's innermost guarded call, and returns only if there is none. Signal handlers may call it. */
void abort_guard_jump(const char *cause);

/* Removes the thread's guards, before an abort that must end the process. */
void abort_guards_remove(void);

#endif
