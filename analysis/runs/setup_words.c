/* See setup_words.h. Only the declared words are searched for placeholders, so a user's value stays text.
 *
 * A parameter is stated by its name and its value, unless its member `means` gives other words. In these words, `{}`
 * stands for the value, `{%}` for a fraction as a percentage, `{to}` for a pair as a range, and `{s}` for the ending
 * of a plural. Bars separate alternatives, and an alternative that begins with a value in brackets applies only to
 * that value. For example, `"[0] no decoys|{} decoy{s}"` gives "no decoys", "1 decoy" or "3 decoys". Empty words
 * leave the key out. Words without braces or brackets follow the name and the value, but only at the default. */
#include "setup_words.h"

#include "base/quantity.h"
#include "base/text_wrap.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* Nobody writes a number with more characters, so synod has computed it, and three digits are enough. */
#define WRITTEN_NUMBER_MAX 7
#define ENTRIES_MAX 8 /* a longer list shows its first entries, its last one and its length */

/* The length of the list entry that begins here. An entry may itself be a list or a map. */
static size_t entry_length(const char *text)
{
	size_t n = 0;
	for (int depth = 0; text[n] != '\0' && (depth > 0 || strchr(",]", text[n]) == NULL); n++) {
		depth += (strchr("[{", text[n]) != NULL) - (strchr("]}", text[n]) != NULL);
	}
	return n;
}

static const char *next_entry(const char *text)
{
	text += entry_length(text);
	return text + strspn(text, ", ");
}

/* 0: the value is not a list, or is empty. */
static size_t count_entries(const char *value)
{
	size_t n = 0;
	if (value[0] == '[' && value[strlen(value) - 1] == ']') {
		for (const char *at = value + 1; *at != ']' && *at != '\0'; at = next_entry(at)) {
			n++;
		}
	}
	return n;
}

/* "2.55447992 s" becomes "2.55 s". */
static struct note_phrase rounded(const char *value, size_t length)
{
	struct note_phrase text = note_phrase("%.*s", (int)length, value);
	char *unit;
	const double number = strtod(text.text, &unit);
	const size_t n = (size_t)(unit - text.text);
	const bool has_decimals = memchr(text.text, '.', n) != NULL && (*unit == ' ' || *unit == '\0');
	if (n > WRITTEN_NUMBER_MAX && has_decimals) {
		return note_phrase(fabs(number) < 100 ? "%.3g%s" : "%.0f%s", number, unit);
	}
	return text;
}

/* Entry i of a list, or the value itself if it is no list. A larger i gives the last entry. */
static struct note_phrase entry(const char *value, size_t i)
{
	const size_t n = count_entries(value);
	if (n == 0) {
		return rounded(value, strlen(value));
	}
	const char *at = value + 1;
	for (size_t k = 0; k < i && k + 1 < n; k++) {
		at = next_entry(at);
	}
	return rounded(at, entry_length(at));
}

/* "[0, 1, 2]" becomes "0, 1 and 2". */
static struct note_phrase listed(const char *value)
{
	const size_t n = count_entries(value), n_first = n <= ENTRIES_MAX ? n : ENTRIES_MAX / 2;
	struct note_phrase text = entry(value, 0);
	for (size_t i = 1; i < n_first; i++) {
		text_append(text.text, sizeof(text.text), "%s%s", i + 1 < n ? ", " : " and ", entry(value, i).text);
	}
	if (n_first < n) {
		text_append(text.text, sizeof(text.text), ", ..., %s (%zu in all)", entry(value, n).text, n);
	}
	return text;
}

static struct note_phrase as_percentage(const char *value)
{
	char *end;
	const double fraction = strtod(value, &end);
	if (end == value || *end != '\0') {
		return note_phrase("%s", value);
	}
	return note_phrase("%.6g %%", 100 * fraction);
}

static bool skip(const char **text, const char *placeholder)
{
	const bool begins = strncmp(*text, placeholder, strlen(placeholder)) == 0;
	*text += begins ? strlen(placeholder) : 0;
	return begins;
}

/* Fills in the alternative at `words`, which ends at a bar. `most` is NULL unless the value begins a range. */
static struct note_phrase filled(const char *words, const char *value, const char *most)
{
	const bool is_one = most == NULL && (strcmp(value, "1") == 0 || count_entries(value) == 1);
	struct note_phrase text = {""};
	while (*words != '\0' && *words != '|') {
		struct note_phrase piece;
		if (skip(&words, "{}")) {
			piece = most == NULL ? listed(value) : note_phrase("%s to %s", listed(value).text, listed(most).text);
		} else if (skip(&words, "{to}")) {
			const char *last = most != NULL ? most : value;
			piece = most == NULL && count_entries(value) == 0
				? listed(value)
				: note_phrase("%s to %s", entry(value, 0).text, entry(last, SIZE_MAX).text);
		} else if (skip(&words, "{%}")) {
			piece = most == NULL ? as_percentage(value)
								 : note_phrase("%s to %s", as_percentage(value).text, as_percentage(most).text);
		} else if (skip(&words, "{s}")) {
			piece = note_phrase("%s", is_one ? "" : "s");
		} else {
			piece = note_phrase("%c", *words++);
		}
		text_append(text.text, sizeof(text.text), "%s", piece.text);
	}
	for (char *at = text.text; (at = strpbrk(at, "\n\r\t")) != NULL;) {
		*at = ' '; /* a second line could pass for another row */
	}
	return text;
}

/* The alternative for this value, or else the one for all other values. NULL: there is none. */
static const char *alternative_for(const char *words, const char *value)
{
	while (words != NULL && words[0] == '[') {
		const size_t n = strlen(value);
		if (strncmp(words + 1, value, n) == 0 && words[1 + n] == ']') {
			return words + n + strlen("[]") + strspn(words + n + strlen("[]"), " ");
		}
		words = strchr(words, '|');
		words = words != NULL ? words + 1 : NULL;
	}
	return words;
}

struct note_phrase setup_words(const char *words, const char *value)
{
	const char *alternative = alternative_for(words, value);
	return filled(alternative != NULL ? alternative : "{}", value, NULL);
}

struct note_phrase setup_words_of_range(const char *words, const char *least, const char *most)
{
	const char *alternative = alternative_for(words, "");
	return filled(alternative != NULL ? alternative : "{}", least, most);
}

double setup_magnitude(const char *values)
{
	const struct note_phrase first = note_phrase(
		"%.*s", (int)entry_length(values + (values[0] == '[')), values + (values[0] == '['));
	const char *value = first.text;
	int64_t whole;
	double real;
	if (quantity_duration(value, &whole) == QUANTITY_FINE || quantity_bytes(value, &whole) == QUANTITY_FINE) {
		return (double)whole;
	}
	if (quantity_bandwidth(value, &real) == QUANTITY_FINE) {
		return real;
	}
	char *end;
	real = strtod(value, &end);
	return end != value ? real : (double)NAN;
}
