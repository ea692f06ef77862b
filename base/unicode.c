/* Most text is ASCII, and tables have millions of cells, so ASCII characters bypass utf8proc. */
#include "base/unicode.h"

#include "base/memory.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#define HIGH_BITS UINT64_C(0x8080808080808080)
#define PARTS_MAX 8 /* no character has more after folding and decomposition */

static bool is_ascii(char byte)
{
	return (unsigned char)byte < 0x80;
}

struct character unicode_character(const char *text, size_t n)
{
	assert(n > 0);
	if (is_ascii(*text)) {
		return (struct character){*text, 1, 1};
	}
	int32_t code;
	const utf8proc_ssize_t n_bytes = utf8proc_iterate((const uint8_t *)text, (utf8proc_ssize_t)n, &code);
	if (n_bytes < 0) {
		return (struct character){UNICODE_INVALID, 1, 1};
	}
	return (struct character){code, (size_t)n_bytes, (size_t)utf8proc_charwidth(code)};
}

size_t unicode_encode(int32_t code, char out[UNICODE_BYTES_MAX])
{
	return (size_t)utf8proc_encode_char(code, (uint8_t *)out);
}

/* The number of ASCII bytes at the beginning. */
static size_t ascii_bytes(const char *text, size_t n)
{
	size_t i = 0;
	for (uint64_t eight; n - i >= sizeof(eight); i += sizeof(eight)) {
		memcpy(&eight, text + i, sizeof(eight));
		if ((eight & HIGH_BITS) != 0) {
			break;
		}
	}
	while (i < n && is_ascii(text[i])) {
		i++;
	}
	return i;
}

bool unicode_is_ascii(const char *text, size_t n)
{
	return ascii_bytes(text, n) == n;
}

size_t unicode_valid_bytes(const char *text, size_t n)
{
	size_t i = 0;
	while (i < n) {
		if (is_ascii(text[i])) {
			i += ascii_bytes(text + i, n - i);
			continue;
		}
		int32_t code;
		const utf8proc_ssize_t n_bytes = utf8proc_iterate((const uint8_t *)text + i, (utf8proc_ssize_t)(n - i), &code);
		if (n_bytes < 0) {
			break;
		}
		i += (size_t)n_bytes;
	}
	return i;
}

size_t unicode_n_letters(const char *text)
{
	size_t n_letters = 0;
	for (size_t i = 0, n = strlen(text); i < n;) {
		const struct character character = unicode_character(text + i, n - i);
		const utf8proc_category_t category = utf8proc_category(character.code);
		n_letters += category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_LO;
		i += character.n_bytes;
	}
	return n_letters;
}

size_t unicode_columns(const char *text, size_t n)
{
	size_t n_columns = 0;
	for (size_t i = 0; i < n;) {
		const struct character character = unicode_character(text + i, n - i);
		n_columns += character.n_columns;
		i += character.n_bytes;
	}
	return n_columns;
}

int unicode_field(const char *text, size_t n_columns)
{
	const size_t n = strlen(text);
	return (int)(n_columns + n - unicode_columns(text, n));
}

/* An invalid text stays as it is. */
static char *mapped(const char *text, utf8proc_option_t options)
{
	uint8_t *result = NULL;
	const utf8proc_ssize_t n = utf8proc_map(
		(const uint8_t *)text, 0, &result, UTF8PROC_NULLTERM | UTF8PROC_STABLE | UTF8PROC_COMPOSE | options);
	return n == UTF8PROC_ERROR_INVALIDUTF8 ? memory_copy_text(text) : must(result);
}

char *unicode_composed(const char *text)
{
	return unicode_is_ascii(text, strlen(text)) ? memory_copy_text(text) : mapped(text, 0);
}

/* Variants of a letter, such as full-width ones, become the plain letter too (NFKC). */
char *unicode_folded(const char *text)
{
	const size_t n = strlen(text);
	if (!unicode_is_ascii(text, n)) {
		return mapped(text, UTF8PROC_CASEFOLD | UTF8PROC_COMPAT);
	}
	char *folded = memory_copy_text(text);
	for (size_t i = 0; i < n; i++) {
		folded[i] = (char)tolower(text[i]);
	}
	return folded;
}

/* The code with which a character begins after folding and decomposition. */
static int32_t first_folded(int32_t code)
{
	int32_t parts[PARTS_MAX] = {code};
	utf8proc_decompose_char(
		code, parts, PARTS_MAX, UTF8PROC_CASEFOLD | UTF8PROC_COMPAT | UTF8PROC_DECOMPOSE, &(int){0});
	return parts[0];
}

/* Most comparisons end here, without an allocation. Accents decide nothing, since their order does not matter. */
static bool begin_differently(const char *a, const char *b)
{
	const int32_t x = first_folded(unicode_character(a, UNICODE_BYTES_MAX).code);
	const int32_t y = first_folded(unicode_character(b, UNICODE_BYTES_MAX).code);
	return x != y && utf8proc_get_property(x)->combining_class == 0 && utf8proc_get_property(y)->combining_class == 0;
}

bool unicode_same_folded(const char *a, const char *b)
{
	for (; is_ascii(*a) && is_ascii(*b); a++, b++) {
		if (tolower(*a) != tolower(*b)) {
			return false;
		}
		if (*a == '\0') {
			return true;
		}
	}
	if (begin_differently(a, b)) {
		return false;
	}
	char *folded_a = unicode_folded(a), *folded_b = unicode_folded(b);
	const bool are_same = strcmp(folded_a, folded_b) == 0;
	free(folded_a);
	free(folded_b);
	return are_same;
}
