#include "extremes.h"

#include "frames.h"

#include "base/param_kind.h"

#include <assert.h>
#include <float.h>
#include <inttypes.h>
#include <math.h>
#include <stdarg.h>
#include <string.h>

#define MONEY_LARGEST 1e30 /* of an amount without a limit of its own */

__attribute__((format(printf, 2, 3))) static struct extreme *add(struct extremes *out, const char *format, ...)
{
	assert(out->n < sizeof(out->values) / sizeof(out->values[0]));
	struct extreme *value = &out->values[out->n];
	va_list arguments;
	va_start(arguments, format);
	vsnprintf(value->text, sizeof(value->text), format, arguments);
	va_end(arguments);
	value->is_large_count = false;
	size_t first = 0;
	while (strcmp(out->values[first].text, value->text) != 0) {
		first++;
	}
	out->n += first == out->n;
	return &out->values[first];
}

static void add_words(struct extremes *out, const char *words)
{
	for (const char *word = words; *word != '\0'; word += strcspn(word, "|"), word += *word == '|') {
		add(out, "%.*s", (int)strcspn(word, "|"), word);
	}
}

static const char *unit_of(enum param_kind kind)
{
	switch (kind) {
	case PARAM_DURATION:
		return " ns";
	case PARAM_RATE:
		return " /s";
	case PARAM_BYTES:
		return " B";
	case PARAM_BANDWIDTH:
		return " bit/s";
	default:
		return "";
	}
}

/* Writes one end of the range of a parameter whose numbers are of this kind. */
static void write_end(const struct param *param, enum param_kind kind, bool upper, char out[48])
{
	const bool is_open = (param->flags & PARAM_EXCLUDE_MIN) != 0, has_max = param->max > param->min;
	const enum param_storage storage = param_kinds[kind].storage;
	if (storage == STORED_REAL) {
		const double least = is_open ? fmax(nextafter(param->min, INFINITY), DBL_MIN) : param->min;
		const double most = has_max ? param->max : DBL_MAX;
		snprintf(out, 48, "%.17g%s", upper ? most : least, unit_of(kind));
	} else if (storage == STORED_MONEY) {
		const double most = has_max ? param->max : MONEY_LARGEST;
		snprintf(out, 48, "%.0f", upper ? most : param->min + is_open);
	} else {
		const int64_t most = has_max && param->max < 0x1p63 ? (int64_t)param->max : INT64_MAX - 1;
		snprintf(out, 48, "%" PRId64 "%s", upper ? most : (int64_t)param->min + is_open, unit_of(kind));
	}
}

static void add_ends(struct extremes *out, const struct param *param)
{
	const struct param_kind_info *info = &param_kinds[param->kind];
	const bool is_single = info->storage != STORED_PAIR && info->storage != STORED_LIST;
	const enum param_kind kind = is_single ? param->kind : info->element;
	if (param_kinds[kind].read == NULL) {
		return;
	}
	for (int upper = 0; upper < 2; upper++) {
		char end[48];
		write_end(param, kind, upper, end);
		if (is_single) {
			add(out, "%s", end)->is_large_count = upper && kind == PARAM_INT;
		} else if (info->storage == STORED_PAIR) {
			add(out, "[%s, %s]", end, end);
		} else {
			static_assert(FRAME_VALIDATORS == 7, "the second list has a value for each validator");
			add(out, "[%s]", end);
			add(out, "[%s, %s, %s, %s, %s, %s, %s]", end, end, end, end, end, end, end);
		}
	}
}

void extremes_of(const struct param *param, struct extremes *out)
{
	out->n = 0;
	add(out, "none");
	add_ends(out, param);
	for (size_t i = 0; param_word(param, i).words != NULL; i++) {
		add_words(out, param_word(param, i).words);
	}
	if (param_kinds[param->kind].storage == STORED_LIST) {
		add(out, "[]");
	}
	switch (param->kind) {
	case PARAM_BOOL:
		add_words(out, "off|on");
		break;
	case PARAM_CHOICE:
		add_words(out, param->choices);
		break;
	case PARAM_NODES:
		add_words(out, "[]|leader|[0, 1, 2, 3, 4, 5, 6]");
		add_words(out, (param->flags & PARAM_HALVES) != 0 ? "all|half|other-half|[1, 6]" : "");
		break;
	case PARAM_GROUPS:
		add_words(out, "[[]]|[[0, 1, 2, 3, 4, 5, 6]]|[[0], [1], [2], [3], [4], [5], [6]]");
		break;
	case PARAM_STRING:
		add(out, "\"\"");
		break;
	default:
		break;
	}
}
