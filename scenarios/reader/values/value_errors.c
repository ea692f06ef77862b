/* Messages about invalid values: the accepted values and the correct spelling. */
#include "normalise_spelling.h"
#include "sweep/sweep.h"

#include "base/for_python.h"
#include "base/format_into.h"
#include "base/note_list.h"
#include "base/param_kind.h"

#include <ctype.h>
#include <float.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define DIGITS_MAX 18 /* so many always fit the mantissa of a quantity */

/* Information about a numeric kind, including pairs of numbers, which have a range. */
static const struct param_kind_info *number_info(enum param_kind kind)
{
	const struct param_kind_info *info = &param_kinds[kind];
	info = info->storage == STORED_PAIR ? &param_kinds[info->element] : info;
	return info->read ? info : NULL;
}

bool param_has_max(const struct param *param)
{
	/* With only a lower bound, `max` is 0. */
	return param->max > param->min && param->max < 9e18;
}

/* Formats a bound, which tables give in the unit of storage, as in a scenario. */
static void print_bound(const struct param_kind_info *info, double bound, char out[80])
{
	if (!info->noun) {
		real_print(bound, out, 80);
		return;
	}
	const int64_t integer = info->storage == STORED_INTEGER ? (int64_t)bound : 0;
	const money amount = info->storage == STORED_MONEY ? (money)bound : 0;
	info->print(info->storage == STORED_INTEGER ? (const void *)&integer
			: info->storage == STORED_MONEY     ? (const void *)&amount
												: (const void *)&bound,
		out, 80);
}

/* Describes the values that the parameter accepts. */
static void describe(const struct param *param, char *out, size_t size)
{
	const char *unit = param->unit ? param->unit : "";
	const char *expected = param->kind == PARAM_REAL && !strcmp(unit, "probability") ? "a probability"
		: param->kind == PARAM_REAL && !strcmp(unit, "fraction")                     ? "a fraction"
		: param->flags & PARAM_CLIENTS ? "a list of validators and clients such as [0, client 1]"
		: param->flags & PARAM_HALVES  ? "`all`, `half`, `other-half` or a list of validators such as [0, 1]"
									   : param_kinds[param->kind].expected;
	const struct param_kind_info *info = number_info(param->kind);
	size_t n = (size_t)snprintf(out, size, "%s", expected);
	bool open = param->flags & PARAM_EXCLUDE_MIN;
	if (param->kind == PARAM_CHOICE) {
		for (const char *at = param->choices; *at && n + 4 < size; at++) {
			n += (size_t)snprintf(out + n, size - n, "%.*s", *at == '|' ? 2 : 1, *at == '|' ? ", " : at);
		}
	} else if (info) {
		char min[80], max[80];
		print_bound(info, param->min, min);
		if (!param_has_max(param)) {
			bool not_negative = param->min == 0 && param->max == 0;
			n += (size_t)snprintf(
				out + n, size - n, "%s %s", open ? " above" : " of at least", not_negative ? "0" : min);
		} else {
			print_bound(info, param->max, max);
			n += param->kind == PARAM_REAL
				? (size_t)snprintf(out + n, size - n, " in %s%s, %s]", open ? "(" : "[", min, max)
				: (size_t)snprintf(out + n, size - n, " %s %s to %s", open ? "above" : "from", min, max);
		}
	}
	struct param_word word;
	for (size_t i = 0; (word = param_word(param, i)).words && n + 20 < size; i++) {
		n += (size_t)snprintf(out + n, size - n, " or `%.*s`", (int)strcspn(word.words, "|"), word.words);
	}
}

/* Explains the spelling of a share for 5. */
static void note_percent(struct reader *reader, const struct tree *value, const struct param *param)
{
	char percent[USUAL_MAX], share[USUAL_MAX];
	if (value->kind == TREE_SCALAR && *value->text != '-') {
		snprintf(percent, sizeof(percent), "%.60s percent", value->text);
		if (usual_number(param, percent, share)) {
			diagnostics_note(reader->diagnostics, "%s %% is written %s", value->text, share);
		}
	}
}

bool looks_like_list(const struct tree *value)
{
	const char *comma = value->kind == TREE_SCALAR ? strchr(value->text, ',') : NULL;
	if (comma == NULL || comma == value->text || comma[1] == '\0') {
		return false;
	}
	bool has_thousands = strspn(comma + 1, "0123456789") == 3;
	return !isdigit((unsigned char)comma[-1]) || (strchr(comma + 1, ',') != NULL && !has_thousands);
}

void note_sweep(struct reader *reader, const struct tree *value, const struct key_path *path)
{
	const struct path_text name = path_text(path);
	bool is_list = value->kind == TREE_LIST && value->n > 0;
	if (!(is_list || looks_like_list(value)) || !sweep_allows(name.text)) {
		return;
	}
	struct text list = {0};
	if (is_list) {
		tree_emit_flow(value, &list);
	} else {
		text_add(&list, "[");
		text_add(&list, value->text);
		text_add(&list, "]");
	}
	bool in_file = value->place.source && value->place.source->has_lines;
	diagnostics_note(reader->diagnostics,
		in_file               ? "to sweep several values, write sweep: {%s: %s}"
			: is_for_python() ? "to sweep several values, write sweep={\"%s\": %s}"
							  : "to sweep several values, write --set 'sweep.%s=%s'",
		name.text, excerpt(list.bytes).text);
	text_free(&list);
}

bool refuse_value(
	struct reader *reader, const struct tree *value, const struct param *param, const struct key_path *path)
{
	char takes[400];
	describe(param, takes, sizeof(takes));
	diagnostics_wrong_value(reader->diagnostics, value->place, PHRASE("%s %s", path_text(path).text, takes),
		"%s must be %s, got %s", path_text(path).text, takes,
		value->kind == TREE_SCALAR     ? *value->text ? excerpt(value->text).text : "an empty text"
			: value->kind != TREE_LIST ? "a map"
			: value->n == 0            ? "an empty list"
									   : "a list");
	note_percent(reader, value, param);
	note_sweep(reader, value, path);
	return false;
}

static struct place place_of_path(const struct tree *root, const char *path)
{
	char above[200];
	snprintf(above, sizeof(above), "%s", path);
	const struct tree *value = tree_at(root, above);
	for (char *dot = NULL; !value && (dot = strrchr(above, '.')); value = tree_at(root, above)) {
		*dot = '\0';
	}
	return value ? value->place : (struct place){root->place.source, PLACE_WHOLE, 0};
}

bool refuse_at(struct reader *reader, const struct tree *root, const char *path, const char *format, ...)
{
	char text[600];
	FORMAT_INTO(text, sizeof(text), format);
	diagnostics_error(reader->diagnostics, place_of_path(root, path), "%s", text);
	return false;
}

bool refuse_value_at(struct reader *reader, const struct tree *root, const char *path, const char *format, ...)
{
	char text[600];
	FORMAT_INTO(text, sizeof(text), format);
	diagnostics_wrong_value(reader->diagnostics, place_of_path(root, path), PHRASE("%s %s", path, format), "%s", text);
	return false;
}

bool refuse_entry(struct reader *reader, const struct tree *root, const char *list, size_t i, const char *key,
	const char *format, ...)
{
	const struct tree *entry = tree_get(root, list)->values[i], *value = key ? tree_get(entry, key) : NULL;
	char text[600];
	FORMAT_INTO(text, sizeof(text), format);
	diagnostics_error(reader->diagnostics, value ? value->place : entry->place, "%s.%zu%s%s: %s", list, i,
		key ? "." : "", key ? key : "", text);
	return false;
}

bool refuse_word(struct reader *reader, struct place place, const char *word, const char *const *names, size_t n,
	const char *plural, const char *format, ...)
{
	const char *nearest = nearest_name(word, names, n);
	char text[600], all[1000];
	FORMAT_INTO(text, sizeof(text), format);
	diagnostics_error(reader->diagnostics, place, nearest ? "%s: did you mean `%s`?" : "%s", text, nearest);
	if (!nearest) {
		names_join(all, sizeof(all), names, n, ", ");
		diagnostics_note(reader->diagnostics, "%s: %s", plural, all);
	}
	return false;
}

/* Reports a missing unit, such as `500` for a duration. */
static void refuse_no_unit(
	struct reader *reader, const struct tree *value, const struct param_kind_info *info, const struct key_path *path)
{
	diagnostics_wrong_value(reader->diagnostics, value->place, PHRASE("%s unit", path_text(path).text),
		"%s is %s and needs a unit, got %s", path_text(path).text, info->noun, excerpt(value->text).text);
	int n = (int)strcspn(value->text, " ");
	const char *const *units = info->common_units;
	if (*value->text == '-') {
		return; /* invalid with any unit */
	}
	if (units[1]) {
		diagnostics_note(
			reader->diagnostics, "write %.*s %s or %.*s %s", n, value->text, units[0], n, value->text, units[1]);
	} else {
		diagnostics_note(reader->diagnostics, "write %.*s %s", n, value->text, units[0]);
	}
}

/* Reports an unknown unit. */
static void refuse_unit(
	struct reader *reader, const struct tree *value, const struct param_kind_info *info, const struct key_path *path)
{
	struct quantity quantity = {.unit = ""};
	(void)quantity_split(value->text, &quantity); /* otherwise it has no unit */
	const char *unit = quantity.unit;
	if (info == &param_kinds[PARAM_BANDWIDTH] && bits_or_bytes(unit)) {
		char c = (char)tolower((unsigned char)*unit);
		const char *size = c == 'k' ? "k" : c == 'm' ? "M" : c == 'g' ? "G" : "";
		diagnostics_error(reader->diagnostics, value->place, "%s: `%s` can mean bits or bytes: write %sbit/s or %sB/s",
			path_text(path).text, unit, size, size);
		return;
	}
	if (isdigit((unsigned char)*unit)) { /* 1 000 ms */
		diagnostics_error(reader->diagnostics, value->place, "%s is %s: write one number without blanks, got %s",
			path_text(path).text, info->noun, excerpt(value->text).text);
		return;
	}
	size_t n = 0;
	while (info->units[n]) {
		n++;
	}
	const char *units = info == &param_kinds[PARAM_AMOUNT] ? "units, which can stand for any currency" : "units";
	refuse_word(reader, value->place, strcmp(unit, "m") ? unit : "min", info->units, n, units,
		"%s is %s, and `%s` is not a unit for it", path_text(path).text, info->noun, excerpt(unit).text);
}

bool has_too_many_digits(const char *text)
{
	struct quantity quantity;
	return strspn(text, "+-.0123456789") > DIGITS_MAX && !quantity_split(text, &quantity);
}

/* Formats the largest value that the parameter takes, which may be the largest that can be stored. */
static void print_largest(const struct param *param, const struct param_kind_info *info, char out[80])
{
	if (param->max != 0 && (info->storage != STORED_INTEGER || param->max < (double)INT64_MAX)) {
		print_bound(info, param->max, out);
	} else if (info->storage == STORED_INTEGER) {
		info->print(&(int64_t){INT64_MAX - 1}, out, 80); /* INT64_MAX stands for `never` and `unlimited` */
	} else if (info->storage == STORED_MONEY) {
		info->print(&(money){MONEY_MAX}, out, 80);
	} else {
		info->print(&(double){DBL_MAX}, out, 80);
	}
}

/* Reports a number above the range. refuse_value names an upper bound only if an ordinary value can reach it. */
static bool refuse_large(
	struct reader *reader, const struct tree *value, const struct param *param, const struct key_path *path)
{
	if (param_has_max(param)) {
		return refuse_value(reader, value, param, path);
	}
	char largest[80];
	print_largest(param, number_info(param->kind), largest);
	diagnostics_wrong_value(reader->diagnostics, value->place, PHRASE("%s at most", path_text(path).text),
		"%s must be at most %s, got %s", path_text(path).text, largest, excerpt(value->text).text);
	return false;
}

bool refuse_number(struct reader *reader, const struct tree *value, const struct param *param,
	const struct key_path *path, enum quantity_problem problem)
{
	const struct param_kind_info *info = number_info(param->kind);
	if (problem == QUANTITY_NO_UNIT) {
		refuse_no_unit(reader, value, info, path);
		return false;
	}
	if (problem == QUANTITY_UNKNOWN_UNIT) {
		refuse_unit(reader, value, info, path);
		return false;
	}
	const bool is_long = problem == QUANTITY_NO_NUMBER && has_too_many_digits(value->text);
	const bool overflows = is_long && info->storage != STORED_REAL &&
		fabs(strtod(value->text, NULL)) >= (double)INT64_MAX;
	if (problem == QUANTITY_TOO_LARGE || overflows) {
		return *value->text == '-' ? refuse_value(reader, value, param, path)
								   : refuse_large(reader, value, param, path);
	}
	if (is_long) {
		diagnostics_error(reader->diagnostics, value->place, "%s must have at most %d digits, got %s",
			path_text(path).text, DIGITS_MAX, excerpt(value->text).text);
		return false;
	}
	refuse_value(reader, value, param, path);
	if (strstr(value->text, "//") || strchr(value->text, '#')) {
		diagnostics_note(reader->diagnostics, "a comment begins with a blank and `#`");
	} else if (strpbrk(value->text, "fnFN") && strpbrk(value->text, "+-*/") &&
		!value->text[strspn(value->text, "0123456789fnFN+-*/() ")]) {
		diagnostics_note(reader->diagnostics, "formulas are not evaluated: write the number%s",
			strcmp(param->name, "quorum") == 0 ? ", or `auto`, which is usually n - f, and so 2f + 1 for n = 3f + 1"
											   : ", and use `zip` to vary it with `validators`");
	} else if (problem == QUANTITY_HAS_UNIT) {
		struct quantity quantity = {.unit = ""};
		(void)quantity_split(value->text, &quantity); /* otherwise it has no unit */
		diagnostics_note(reader->diagnostics, "%s",
			*quantity.unit && strchr("-.0123456789", *quantity.unit)
				? "write one number, without blanks; to try several, put [4, 7, 10] or {from: 4, to: 10, step: 2} under `sweep`"
				: "write a plain number without a unit");
	} else if (problem == QUANTITY_FRACTION && param->kind == PARAM_AMOUNT) {
		diagnostics_note(reader->diagnostics, "the smallest unit is 10^-18 ether");
	}
	return false;
}
