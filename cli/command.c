/* What all commands share (command.h): the printing of errors, and options whose values are numbers. */
#include "command.h"

#include "base/for_python.h"
#include "base/notice.h"
#include "results/results.h"

#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>

void complain(const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	fputs(notice_label(NOTICE_ERROR), stderr);
	vfprintf(stderr, format, arguments);
	fputc('\n', stderr);
	va_end(arguments);
}

int output_failed(const struct results_error *error)
{
	complain("%s", error->text);
	return error->other ? EXIT_USAGE : EXIT_ENVIRONMENT;
}

bool option_number(const char *option, const char *text, long long min, long long max, long long *number)
{
	char *end;
	errno = 0;
	if (text == NULL) {
		return true;
	}
	*number = strtoll(text, &end, 10);
	if (errno != 0 || end == text || *end != '\0' || *number < min || *number > max) {
		complain("%s takes a whole number from %lld to %lld, got '%s'", OPTION_FOR_CALLER(option), min, max, text);
		return false;
	}
	return true;
}
