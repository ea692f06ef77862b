/* Text of users and programs, escaped for where it is printed: the terminal, JSON, the shell, and spreadsheets. */
#ifndef BASE_TEXT_H
#define BASE_TEXT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

/* The number of bytes of the UTF-8 character at the start of n > 0 bytes; 0: there is none, or a control character other
 * than a tab or a newline. */
size_t text_character(const char *text, size_t n);

/* Copies a text and writes each other byte as \x1b. Cuts it between two characters if there is no room for more. */
void text_make_visible(char *out, size_t size, const char *text);

/* Prints n bytes in the same way, and on one line: a newline becomes \n, and a tab \t. */
void text_print_line(FILE *out, const char *text, size_t n);

/* A user's text in a form for messages: one line of at most about 60 printable characters. */
struct excerpt {
	char text[96];
};
struct excerpt excerpt(const char *text);

#define TEXT_NOTES_BYTES 1024 /* of all notes about one file together */

/* Appends a sentence to the notes for people, after a semicolon. */
void text_add_note(char notes[TEXT_NOTES_BYTES], const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Makes everything visible that the program prints on standard output and error, since control characters can change what
 * a terminal shows, or its keys. */
void text_guard_output(void);

/* Prints a JSON string. Bytes that are no valid text become U+FFFD. */
void text_print_json(FILE *out, const char *text);

/* Prints a text as one word for the shell, in quotes where it needs them. A leading dash does not make it an option. */
void text_print_shell(FILE *out, const char *text);

/* Prints a cell of a CSV file, in quotes if necessary (RFC 4180) or if `quoted`. A text that a spreadsheet would take for
 * a formula gets an apostrophe before it, and so does one that begins with apostrophes before a formula. */
void text_print_csv(FILE *out, const char *text, bool quoted);
/* The text of such a cell, without that apostrophe. */
const char *text_of_cell(const char *cell);

#endif
