/* Puts a setting's value into the words that its parameter declares. setup_words.c describes their form. */
#ifndef ANALYSIS_SETUP_WORDS_H
#define ANALYSIS_SETUP_WORDS_H

#include "base/note_list.h"

/* "": these words do not mention this value. */
struct note_phrase setup_words(const char *words, const char *value);
/* The same for the values from `least` to `most`, as in "1 to 3 attackers". */
struct note_phrase setup_words_of_range(const char *words, const char *least, const char *most);
/* A number by which the values of one key can be ordered, whatever their units. A list counts as its first entry. NaN: the value has no such number. */
double setup_magnitude(const char *values);

#endif
