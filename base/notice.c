#include "base/notice.h"

#include "base/abort_guard.h"
#include "base/for_python.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#define MARK "\u2064" /* differs from the mark of a table's cell */

static const struct {
	const char *label, *name, *record;
} kinds[] = {
	[NOTICE_REMARK] = {"synod: ", "remark", MARK "remark" MARK},
	[NOTICE_NOTE] = {"synod: note: ", "note", MARK "note" MARK},
	[NOTICE_ERROR] = {"synod: error: ", "error", MARK "error" MARK},
};

const char *notice_label(enum notice_kind kind)
{
	return is_called_by_python() ? kinds[kind].record : kinds[kind].label;
}

struct notice_label notice_own_label(const char *label, enum notice_kind kind, const char *code)
{
	struct notice_label own;
	if (is_called_by_python()) {
		snprintf(own.text, sizeof(own.text), MARK "%s %.900s" MARK, kinds[kind].name, code == NULL ? "" : code);
	} else {
		snprintf(own.text, sizeof(own.text), "%s", label);
	}
	return own;
}

static void print(enum notice_kind kind, const char *format, va_list arguments)
{
	char sentence[16384]; /* holds three of the longest paths */
	vsnprintf(sentence, sizeof(sentence), format, arguments);
	fprintf(stderr, "%s%s\n", notice_label(kind), sentence);
}

void notice_note(const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	print(NOTICE_NOTE, format, arguments);
	va_end(arguments);
}

void notice_remark(const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	print(NOTICE_REMARK, format, arguments);
	va_end(arguments);
}

void notice_relay(const char *name, const char *line)
{
	fprintf(stderr, "%s: %s", name, line);
}

[[noreturn]] void notice_abort(const char *why)
{
	notice_remark("%s", why);
	abort_guards_remove();
	abort();
}
