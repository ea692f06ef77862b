/* Finds the slips of typing that make a text invalid YAML or give it another structure: a missing colon, a missing
 * blank, wrong indentation, a tab, a colon in a text without quotes.
 *
 * libyaml notices most of them only in a later line. This scan reads the lines as a person would, and only after an
 * error, so that it never judges a valid scenario. */
#ifndef YAML_SYNTAX_ERRORS_H
#define YAML_SYNTAX_ERRORS_H

#include "diagnostics.h"

/* Reports the first slip up to `last_line`. False if there is none. */
bool report_slip(const struct source *source, uint32_t last_line, struct diagnostics *diagnostics);

/* Replaces no-break spaces in indentation and after keys by blanks, as in text copied from a web page. Returns the new
 * length of text[0..n). */
size_t plain_blanks(char *text, size_t n);

/* JSON escapes a character beyond U+FFFF as a pair of surrogates, which libyaml refuses. Replaces such pairs by the
 * character in UTF-8 if that is the first error of the text. Returns the new length of text[0..n), which ends with NUL. */
size_t join_surrogates(char *text, size_t n);

#endif
