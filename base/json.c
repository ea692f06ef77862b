#include "base/json.h"

#include "base/text.h"

#include <inttypes.h>
#include <math.h>
#include <stdarg.h>

static void print_gap(struct json *json, const char *otherwise)
{
	const char *gap = json->gap != NULL ? json->gap : otherwise;
	if (gap[0] != '\0') {
		fputs(gap, json->out);
	}
	json->gap = NULL;
}

void json_begin(struct json *json, const char *name, char bracket)
{
	if (json->begun) {
		fputc(',', json->out);
	}
	print_gap(json, json->begun && !json->compact ? " " : "");
	if (name != NULL) {
		text_print_json(json->out, name);
		fputs(json->compact ? ":" : ": ", json->out);
	}
	if (bracket != '\0') {
		fputc(bracket, json->out);
	}
	json->begun = bracket == '\0';
}

void json_end(struct json *json, char bracket)
{
	print_gap(json, "");
	fputc(bracket, json->out);
	json->begun = true;
}

/* Prints the digits that "%.17g" would print, but much faster. */
static void print_count(FILE *out, uint32_t count)
{
	char digits[sizeof("4294967295")], *const end = digits + sizeof(digits), *first = end;
	do {
		*--first = (char)('0' + count % 10);
		count /= 10;
	} while (count > 0);
	fwrite(first, 1, (size_t)(end - first), out);
}

void json_number(struct json *json, const char *name, double value)
{
	json_begin(json, name, '\0');
	if (!signbit(value) && value <= UINT32_MAX && value == (uint32_t)value) {
		print_count(json->out, (uint32_t)value);
	} else {
		fprintf(json->out, isfinite(value) ? "%.17g" : "null", value);
	}
}

void json_members(struct json *json, const struct json_member *members)
{
	for (; members->name != NULL; members++) {
		json_number(json, members->name, members->value);
	}
}

void json_text(struct json *json, const char *name, const char *value)
{
	json_begin(json, name, '\0');
	text_print_json(json->out, value);
}

void json_whole(struct json *json, const char *name, int64_t value)
{
	json_formatted(json, name, "%" PRId64, value);
}

void json_texts(struct json *json, const char *name, const char *const *texts, size_t n)
{
	json_begin(json, name, '[');
	for (size_t i = 0; i < n; i++) {
		json_text(json, NULL, texts[i]);
	}
	json_end(json, ']');
}

void json_reals(struct json *json, const char *name, const double *numbers, size_t n)
{
	json_begin(json, name, '[');
	for (size_t i = 0; i < n; i++) {
		json_number(json, NULL, numbers[i]);
	}
	json_end(json, ']');
}

void json_formatted(struct json *json, const char *name, const char *format, ...)
{
	va_list values;
	va_start(values, format);
	json_begin(json, name, '\0');
	vfprintf(json->out, format, values);
	va_end(values);
}
