/* The validity, letter case and width of UTF-8 text. utf8proc knows the rules, and no other file calls it.
 *
 * Texts from the command line or from old result files need not be valid, so all functions accept any bytes. */
#ifndef BASE_UNICODE_H
#define BASE_UNICODE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define UNICODE_INVALID (-1)
#define UNICODE_BYTES_MAX 4 /* of one character */

struct character {
	int32_t code; /* or UNICODE_INVALID, for a single byte that begins no character */
	size_t n_bytes;
	size_t n_columns; /* in a terminal: 2 for most Chinese and Japanese characters, and 0 for a combining accent */
};

/* The first character of n > 0 bytes. It reads nothing after a NUL, so n may be UNICODE_BYTES_MAX for a string. */
struct character unicode_character(const char *text, size_t n);
/* Writes a character, and returns the number of its bytes. */
size_t unicode_encode(int32_t code, char out[UNICODE_BYTES_MAX]);
/* Are all n bytes ASCII? */
bool unicode_is_ascii(const char *text, size_t n);
/* The number of bytes before the first invalid one, or n. */
size_t unicode_valid_bytes(const char *text, size_t n);
/* The number of letters, of any alphabet. */
size_t unicode_n_letters(const char *text);

/* The columns that n bytes occupy in a terminal. */
size_t unicode_columns(const char *text, size_t n);
/* The field width with which printf pads the text to `n_columns`, as in `printf("%-*s", unicode_field(name, 20), name)`.
 * printf itself counts bytes. */
int unicode_field(const char *text, size_t n_columns);

/* Joins letters with the accents that follow them, into the form NFC. The caller frees the result. */
char *unicode_composed(const char *text);
/* The same with case folding, so that `Straße` and `STRASSE` both become `strasse`. The result is for comparisons, not for
 * people. */
char *unicode_folded(const char *text);
/* Are the texts equal after case folding? */
bool unicode_same_folded(const char *a, const char *b);

#endif
