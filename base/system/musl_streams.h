/* musl's stdout and stderr are constants, but synod replaces both (base/text.h). With this C library, the build
 * includes this header before each source file, which then prints to two variables instead. */
#ifndef SYSTEM_MUSL_STREAMS_H
#define SYSTEM_MUSL_STREAMS_H

#include <stdio.h>

extern FILE *system_stdout, *system_stderr;

static inline FILE *musl_stdout(void)
{
	return stdout;
}

static inline FILE *musl_stderr(void)
{
	return stderr;
}

#undef stdout
#undef stderr
#define stdout system_stdout
#define stderr system_stderr
#define printf(...) fprintf(stdout, __VA_ARGS__)
#define vprintf(format, arguments) vfprintf(stdout, format, arguments)
#define puts(text) fprintf(stdout, "%s\n", text)
#define putchar(c) fputc(c, stdout)

#endif
