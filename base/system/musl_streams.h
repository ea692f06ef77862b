/* musl's stdout and stderr are constants, but synod replaces both (base/text.h). With this C library, the build
 * includes this header before each source file, which then prints to two variables instead. */
#ifndef SYSTEM_MUSL_STREAMS_H
#define SYSTEM_MUSL_STREAMS_H

#include <stdio.h>

/* All files share one pair, also in programs without base/. */
__attribute__((weak)) FILE *system_stdout, *system_stderr;

__attribute__((constructor)) static void begin_streams(void)
{
	system_stdout = stdout;
	system_stderr = stderr;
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
