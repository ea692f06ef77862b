/* Breaks sentences and lists of options between words, to fit the terminal. */
#ifndef BASE_TEXT_WRAP_H
#define BASE_TEXT_WRAP_H

#include <stddef.h>
#include <stdio.h>

/* The columns that a line on standard output can have: $COLUMNS, the width of the terminal, or `otherwise`. */
#define TEXT_WIDTH 80
size_t text_screen_width(size_t otherwise);

/* Appends to the text in `out`, which has `size` bytes. Omits what does not fit. */
void text_append(char *out, size_t size, const char *format, ...) __attribute__((format(printf, 3, 4)));

/* The columns that a UTF-8 text occupies in a terminal. All widths in this file are such columns. */
size_t text_columns(const char *text);
/* The number of its characters. */
size_t text_n_characters(const char *text);
/* The rest of it after k characters, which may be empty. */
const char *text_after(const char *text, size_t k);

/* A copy of texts[i], which the caller frees. If it has more than `n_whole` characters, it keeps only its beginning, and the
 * first place where it differs from each other text. */
char *text_among(const char *const *texts, size_t n, size_t i, size_t n_whole);

/* Prints lines of at most `width` columns if possible; 0: any number. The rest of a line is indented like its second
 * column, which begins after two blanks or more, or else like the line or the text of its list entry. */
void text_print_wrapped(FILE *out, const char *text, size_t width);

/* The returned stream collects text until the second call. This call prints the text to `out`, which it returns, in lines
 * of `width` columns; 0: of the terminal's width. Files and pipes then get whole lines, so that programs can search
 * them. */
struct text_wrapping {
	FILE *out, *inner;
	char *text;
	size_t n_bytes;
};
FILE *text_wrap_begin(struct text_wrapping *wrapping, FILE *out);
FILE *text_wrap_end(struct text_wrapping *wrapping, size_t width);
/* Ends the collection likewise, but each line that begins with `start` keeps only the words that fit the terminal, and then
 * ends with "...". */
FILE *text_cut_end(struct text_wrapping *wrapping, const char *start);

#endif
