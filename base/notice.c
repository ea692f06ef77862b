#include "base/notice.h"

#include "base/abort_guard.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

void notice_note(const char *format, ...)
{
	char sentence[8192]; /* holds the longest path */
	va_list arguments;
	va_start(arguments, format);
	vsnprintf(sentence, sizeof(sentence), format, arguments);
	va_end(arguments);
	fprintf(stderr, "synod: note: %s\n", sentence);
}

void notice_relay(const char *name, const char *line)
{
	fprintf(stderr, "%s: %s", name, line);
}

[[noreturn]] void notice_abort(const char *why)
{
	fprintf(stderr, "synod: %s\n", why);
	abort_guards_remove();
	abort();
}
