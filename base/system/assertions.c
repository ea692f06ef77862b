/* Replaces the C library's function behind `assert`, to keep the text of a failed assertion for the report of a crash.
 * The path is relative to the source tree, so that the text does not depend on the build folder. */
#include "base/system.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static _Thread_local char failed[160];

const char *system_failed_assertion(void)
{
	return failed;
}

static _Noreturn void fail(const char *text, const char *file, long line, const char *function)
{
	while (strncmp(file, "../", 3) == 0) {
		file += 3;
	}
	snprintf(failed, sizeof(failed), "assertion %.90s (%s:%ld)", text, file, line);
	fprintf(stderr, "synod: %s:%ld: %s: Assertion `%s' failed.\n", file, line, function, text);
	abort();
}

#if defined(__APPLE__)
void __assert_rtn(const char *function, const char *file, int line, const char *text)
#elif defined(__GLIBC__)
void __assert_fail(const char *text, const char *file, unsigned line, const char *function)
#else /* musl */
void __assert_fail(const char *text, const char *file, int line, const char *function)
#endif
{
	fail(text, file, line, function);
}
