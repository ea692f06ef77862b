/* Spells options and commands for the caller (base/for_python.h). The caller of each function owns the buffer. */
#include "base/for_python.h"

#include "base/text_split.h"
#include "base/text_wrap.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define APPEND(out, ...) text_append(out, FOR_CALLER_BYTES, __VA_ARGS__)

bool is_called_by_python(void)
{
	return getenv(CALLER_VARIABLE) != NULL;
}

bool is_for_python(void)
{
	const char *caller = getenv(CALLER_VARIABLE);
	return caller != NULL && strcmp(caller, "function") == 0;
}

/* `option` is "--name", "--name VALUE" or "--name KEY=VALUE". */
static void append_keyword(char out[FOR_CALLER_BYTES], char *option)
{
	char *value = option + strlen("--");
	char *name = text_split(&value, " ");
	for (char *hyphen = name; (hyphen = strchr(hyphen, '-')) != NULL;) {
		*hyphen = '_';
	}
	const bool is_reserved = strcmp(name, "for") == 0 || strcmp(name, "from") == 0;
	APPEND(out, "%s%s=", name, is_reserved ? "_" : "");
	if (value == NULL) {
		return;
	}
	const char *first = text_split(&value, "=");
	if (value == NULL) {
		APPEND(out, "\"%s\"", first);
	} else {
		APPEND(out, "{\"%s\": \"%s\"}", first, value);
	}
}

/* `command` is "synod" and its arguments. */
static void append_call(char out[FOR_CALLER_BYTES], char *command)
{
	APPEND(out, "%s.call(", text_split(&command, " "));
	while (command != NULL) {
		const char *argument = text_split(&command, " ");
		APPEND(out, "\"%s\"%s", argument, command == NULL ? ")" : ", ");
	}
}

static void append_placeholder(char out[FOR_CALLER_BYTES], const char *placeholder, size_t n)
{
	char copy[FOR_CALLER_BYTES] = "";
	APPEND(copy, "%.*s", (int)n, placeholder);
	char *in_python = copy;
	char *in_shell = text_split(&in_python, "|");
	if (!is_for_python()) {
		APPEND(out, "%s", in_shell);
	} else if (in_python != NULL) {
		APPEND(out, "%s", in_python);
	} else if (in_shell[0] == '-') {
		append_keyword(out, in_shell);
	} else {
		append_call(out, in_shell);
	}
}

const char *for_caller(const char *text, char out[FOR_CALLER_BYTES])
{
	out[0] = '\0';
	for (const char *begin; (begin = strstr(text, "[[")) != NULL;) {
		const char *placeholder = begin + 2, *end = strstr(placeholder, "]]");
		assert(end != NULL);
		APPEND(out, "%.*s", (int)(begin - text), text);
		append_placeholder(out, placeholder, (size_t)(end - placeholder));
		text = end + 2;
	}
	APPEND(out, "%s", text);
	assert(strlen(out) < FOR_CALLER_BYTES - 1); /* a format must never be cut */
	return out;
}

const char *option_for_caller(const char *name, char out[FOR_CALLER_BYTES])
{
	if (strncmp(name, "--", 2) != 0) { /* a short option has no keyword */
		return name;
	}
	out[0] = '\0';
	append_placeholder(out, name, strlen(name));
	return out;
}
