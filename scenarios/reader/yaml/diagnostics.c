#include "diagnostics.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/sort_order.h"
#include "base/unicode.h"
#include "scenarios/as_data.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define LINE_SHOWN 120 /* characters of a source line that are printed */

struct diagnostic {
	char *source;
	unsigned rank;
	bool has_lines, is_passed, is_warning;
	uint32_t line, column;
	size_t order; /* order of insertion */
	char *text, *note;
	const char *code; /* for programs, like `key`; NULL: none */
	char *key;
	char *rule;     /* see diagnostics_wrong_value; NULL: none */
	char *shown;    /* the source line, or NULL */
	uint32_t caret; /* the number of characters before the caret in `shown` */
	char **others;  /* the texts of further errors with the same rule */
	size_t n_others;
};

struct diagnostics {
	struct diagnostic all[2 * DIAGNOSTICS_MAX];
	size_t n, n_errors;
	size_t n_similar; /* errors left out, since an earlier one has the same rule */
	struct diagnostic *last;
};

static char *format_text(const char *format, va_list arguments)
{
	va_list again;
	va_copy(again, arguments);
	char none[1];
	int n = vsnprintf(none, sizeof(none), format, arguments);
	assert(n >= 0);
	char *text = must(malloc((size_t)n + 1));
	vsnprintf(text, (size_t)n + 1, format, again);
	va_end(again);
	return text;
}

struct diagnostics *diagnostics_create(void)
{
	struct diagnostics *diagnostics = memory_resize(NULL, sizeof(*diagnostics));
	diagnostics->n = diagnostics->n_errors = diagnostics->n_similar = 0;
	diagnostics->last = NULL;
	return diagnostics; /* `all` is written before it is read */
}

static void free_one(struct diagnostic *d)
{
	free(d->source);
	free(d->text);
	free(d->note);
	free(d->key);
	free(d->rule);
	free(d->shown);
	for (size_t i = 0; i < d->n_others; i++) {
		free(d->others[i]);
	}
	free(d->others);
}

void diagnostics_destroy(struct diagnostics *diagnostics)
{
	if (!diagnostics) {
		return;
	}
	for (size_t i = 0; i < diagnostics->n; i++) {
		free_one(&diagnostics->all[i]);
	}
	free(diagnostics);
}

size_t diagnostics_count(const struct diagnostics *diagnostics)
{
	return diagnostics->n_errors;
}

bool diagnostics_full(const struct diagnostics *diagnostics)
{
	return diagnostics->n_errors + diagnostics->n_similar >= DIAGNOSTICS_MAX;
}

/* The length of a line break at text[0..n), or 0. It recognises the same line breaks as libyaml, so that line
 * numbers agree. */
static size_t break_bytes(const char *text, size_t n)
{
	if (n >= 2 && text[0] == '\r' && text[1] == '\n') {
		return 2;
	}
	if (n >= 1 && (text[0] == '\n' || text[0] == '\r')) {
		return 1;
	}
	if (n >= 2 && !memcmp(text, "\xc2\x85", 2)) {
		return 2;
	}
	if (n >= 3 && (!memcmp(text, "\xe2\x80\xa8", 3) || !memcmp(text, "\xe2\x80\xa9", 3))) {
		return 3;
	}
	return 0;
}

size_t place_advance(struct place *place, const char *text, size_t n)
{
	const size_t n_break = break_bytes(text, n);
	place->column = n_break > 0 ? 0 : place->column + 1;
	place->line += n_break > 0;
	return n_break > 0 ? n_break : unicode_character(text, n).n_bytes;
}

/* Copies the part of the line around the column, and replaces control characters. */
static void copy_line(struct diagnostic *d, const struct source *source)
{
	const char *at = source->text, *end = at + source->n_bytes;
	for (struct place place = {0}; place.line < d->line && at < end;) {
		at += place_advance(&place, at, (size_t)(end - at));
	}
	uint32_t first = d->column > LINE_SHOWN * 2 / 3 ? d->column - LINE_SHOWN / 2 : 0;
	struct {
		char bytes[LINE_SHOWN * 4 + 16];
		size_t n;
	} shown = {.n = 0};
	if (first) {
		memcpy(shown.bytes, "... ", 4);
		shown.n = 4;
	}
	d->caret = d->column - first + (first ? 4 : 0);
	uint32_t character = 0;
	while (at < end && !break_bytes(at, (size_t)(end - at)) && character < first + LINE_SHOWN) {
		const size_t n = unicode_character(at, (size_t)(end - at)).n_bytes;
		if (character >= first) {
			unsigned char c = (unsigned char)*at;
			if ((c < 0x20 && c != '\t') || c == 0x7f || (c >= 0x80 && n == 1)) {
				shown.bytes[shown.n++] = '?';
			} else {
				memcpy(shown.bytes + shown.n, at, n);
				shown.n += n;
			}
		}
		at += n;
		character++;
	}
	shown.bytes[shown.n] = '\0';
	d->shown = memory_copy_text(shown.bytes);
}

/* Is there room for one more? */
static bool has_room(const struct diagnostics *diagnostics, bool is_warning)
{
	return is_warning ? diagnostics->n - diagnostics->n_errors < DIAGNOSTICS_MAX : !diagnostics_full(diagnostics);
}

static void count_other(struct diagnostics *diagnostics, struct diagnostic *d, const char *text)
{
	bool known = !strcmp(d->text, text);
	for (size_t i = 0; i < d->n_others && !known; i++) {
		known = !strcmp(d->others[i], text);
	}
	if (!known && d->n_others < DIAGNOSTICS_MAX) {
		d->others = memory_resize(d->others, (d->n_others + 1) * sizeof(*d->others));
		d->others[d->n_others++] = memory_copy_text(text);
	}
	diagnostics->n_similar += !known && !d->is_warning;
}

static bool is_there(struct diagnostics *diagnostics, const struct diagnostic *one)
{
	for (size_t i = 0; i < diagnostics->n; i++) {
		struct diagnostic *d = &diagnostics->all[i];
		bool same_place = d->line == one->line && d->column == one->column;
		bool same_rule = d->rule && one->rule && !strcmp(d->rule, one->rule) && d->is_warning == one->is_warning;
		if ((same_rule || (same_place && !strcmp(d->text, one->text))) && !strcmp(d->source, one->source)) {
			count_other(diagnostics, d, one->text);
			return true;
		}
	}
	return false;
}

/* Stores the message, or frees it if there is no space. */
static void put(struct diagnostics *diagnostics, struct diagnostic *one)
{
	diagnostics->last = NULL;
	if (!has_room(diagnostics, one->is_warning) || is_there(diagnostics, one)) {
		free_one(one);
		return;
	}
	one->order = diagnostics->n;
	diagnostics->last = &diagnostics->all[diagnostics->n];
	diagnostics->all[diagnostics->n++] = *one;
	diagnostics->n_errors += !one->is_warning;
}

static void add(struct diagnostics *diagnostics, struct place place, bool is_warning, const char *rule, char *text)
{
	const char *source = place.source ? place.source->name : "scenario";
	struct diagnostic one = {
		.source = memory_copy_text(source),
		.is_warning = is_warning,
		.rank = place.source ? place.source->rank : 0,
		.has_lines = place.source && place.source->has_lines && place.line != PLACE_WHOLE,
		.is_passed = place.source && place.source->is_passed,
		.line = place.line,
		.column = place.column,
		.text = text,
		.rule = rule ? memory_copy_text(rule) : NULL,
	};
	put(diagnostics, &one);
	struct diagnostic *d = diagnostics->last;
	if (d && d->has_lines && place.source->text) {
		copy_line(d, place.source);
	}
}

void diagnostics_error(struct diagnostics *diagnostics, struct place place, const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	add(diagnostics, place, false, NULL, format_text(format, arguments));
	va_end(arguments);
}

void diagnostics_wrong_value(
	struct diagnostics *diagnostics, struct place place, const char *rule, const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	add(diagnostics, place, false, rule, format_text(format, arguments));
	va_end(arguments);
}

void diagnostics_warning(struct diagnostics *diagnostics, struct place place, const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	add(diagnostics, place, true, NULL, format_text(format, arguments));
	va_end(arguments);
}

void diagnostics_move(struct diagnostics *from, struct diagnostics *to, const char *reason)
{
	for (size_t i = 0; i < from->n; i++) {
		struct diagnostic *one = &from->all[i];
		if (reason) {
			size_t n = strlen(reason) + strlen(one->text) + 1;
			char *text = must(malloc(n));
			snprintf(text, n, "%s%s", reason, one->text);
			free(one->text);
			one->text = text;
			one->is_warning = true;
		}
		put(to, one);
	}
	from->n = from->n_errors = from->n_similar = 0;
	from->last = NULL;
}

const char *diagnostics_text(const struct diagnostics *diagnostics, size_t i)
{
	return i < diagnostics->n ? diagnostics->all[i].text : NULL;
}

const char *diagnostics_text_of_code(const struct diagnostics *diagnostics, const char *code)
{
	for (size_t i = 0; i < diagnostics->n; i++) {
		if (diagnostics->all[i].code != NULL && strcmp(diagnostics->all[i].code, code) == 0) {
			return diagnostics->all[i].text;
		}
	}
	return NULL;
}

const char *diagnostics_first_error(const struct diagnostics *diagnostics)
{
	size_t i = 0;
	while (i < diagnostics->n && diagnostics->all[i].is_warning) {
		i++;
	}
	return diagnostics_text(diagnostics, i);
}

void diagnostics_note(struct diagnostics *diagnostics, const char *format, ...)
{
	if (!diagnostics->last || diagnostics->last->note) {
		return;
	}
	va_list arguments;
	va_start(arguments, format);
	diagnostics->last->note = format_text(format, arguments);
	va_end(arguments);
}

void diagnostics_code(struct diagnostics *diagnostics, const char *code, const char *key)
{
	if (diagnostics->last && !diagnostics->last->code) {
		diagnostics->last->code = code;
		diagnostics->last->key = key ? memory_copy_text(key) : NULL;
	}
}

void diagnostics_add(struct diagnostics *diagnostics, const char *source, const char *code, const char *text)
{
	add(diagnostics, (struct place){&(struct source){.name = source}}, false, NULL, memory_copy_text(text));
	diagnostics_code(diagnostics, code, NULL);
}

void diagnostics_rename_source(struct diagnostics *diagnostics, const char *source)
{
	for (size_t i = 0; i < diagnostics->n; i++) {
		free(diagnostics->all[i].source);
		diagnostics->all[i].source = memory_copy_text(source);
		diagnostics->all[i].is_passed = false;
	}
}

static int compare(const void *left, const void *right)
{
	const struct diagnostic *a = left, *b = right;
	if (a->rank != b->rank) {
		return a->rank < b->rank ? -1 : 1;
	}
	if (a->has_lines != b->has_lines) {
		return a->has_lines ? 1 : -1;
	}
	if (a->has_lines && a->line != b->line) {
		return a->line < b->line ? -1 : 1;
	}
	if (a->has_lines && a->column != b->column) {
		return a->column < b->column ? -1 : 1;
	}
	return a->order < b->order ? -1 : a->order > b->order;
}

static void print_one(const struct diagnostic *d, bool stopped, FILE *out)
{
	char others[64] = "";
	if (d->n_others > 0 && !d->is_warning) {
		snprintf(others, sizeof(others), " (and %s%zu more such value%s)", stopped ? "at least " : "", d->n_others,
			d->n_others == 1 ? "" : "s");
	}
	const enum notice_kind kind = d->is_warning ? NOTICE_NOTE : NOTICE_ERROR;
	const bool shows_place = !d->is_passed || !is_for_python();
	fputs(NOTICE_LABEL("", kind, d->code), out);
	if (shows_place && d->has_lines) {
		fprintf(out, "%s:%u:%u: ", d->source, d->line + 1, d->column + 1);
	} else if (shows_place) {
		fprintf(out, "%s: ", d->source);
	}
	if (!is_called_by_python()) {
		fputs(d->is_warning ? "note: " : "error: ", out);
	}
	fprintf(out, "%s%s\n", d->text, others);
	if (d->shown && shows_place) {
		fprintf(out, "%5u | %s\n      | ", d->line + 1, d->shown);
		/* Keeps tabs, so that the caret is below its character. */
		const char *at = d->shown, *end = at + strlen(at);
		for (uint32_t i = 0; i < d->caret; i++) {
			const struct character character = at < end ? unicode_character(at, (size_t)(end - at))
														: (struct character){' ', 0, 1};
			if (character.code == '\t') {
				fputc('\t', out);
			} else {
				fprintf(out, "%*s", (int)character.n_columns, "");
			}
			at += character.n_bytes;
		}
		fputs("^\n", out);
	}
	if (d->note) {
		fprintf(out, "%s%s\n", NOTICE_LABEL("note: ", NOTICE_NOTE, NULL), d->note);
	}
}

/* The messages in the order of the file. The caller frees the array. */
static struct diagnostic *in_order(const struct diagnostics *diagnostics)
{
	struct diagnostic *sorted = must(malloc(sizeof(diagnostics->all)));
	memcpy(sorted, diagnostics->all, sizeof(diagnostics->all));
	sort_stable(sorted, diagnostics->n, sizeof(*sorted), compare);
	return sorted;
}

void diagnostics_print(const struct diagnostics *diagnostics, FILE *out)
{
	struct diagnostic *sorted = in_order(diagnostics);
	for (size_t i = 0; i < diagnostics->n; i++) {
		for (size_t k = 0; k < i && sorted[i].note; k++) { /* each note once */
			sorted[i].note = sorted[k].note && !strcmp(sorted[k].note, sorted[i].note) ? NULL : sorted[i].note;
		}
		print_one(&sorted[i], diagnostics_full(diagnostics), out);
	}
	if (diagnostics->n_errors == DIAGNOSTICS_MAX) {
		fprintf(out, "there may be more errors: only the first %d are shown\n", DIAGNOSTICS_MAX);
	}
	free(sorted);
}

static void write_one(const struct diagnostic *d, struct json *json)
{
	json_begin(json, NULL, '{');
	json_text(json, "source", d->source);
	if (d->has_lines) {
		json_numbers(json, {"line", d->line + 1}, {"column", d->column + 1});
	}
	const char *const texts[][2] = {{"code", d->code}, {"key", d->key}, {"text", d->text}, {"advice", d->note}};
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		if (texts[i][1]) {
			json_text(json, texts[i][0], texts[i][1]);
		}
	}
	json_end(json, '}');
}

void diagnostics_json(const struct diagnostics *diagnostics, struct json *json)
{
	struct diagnostic *sorted = in_order(diagnostics);
	for (int are_notes = 0; are_notes <= 1; are_notes++) {
		json_begin(json, are_notes ? "notes" : "errors", '[');
		for (size_t i = 0; i < diagnostics->n; i++) {
			if (sorted[i].is_warning == are_notes) {
				write_one(&sorted[i], json);
			}
		}
		json_end(json, ']');
	}
	free(sorted);
}
