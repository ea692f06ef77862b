/* Definitions from docs/topics/glossary.md, which the build includes in the program.
 *
 * An entry is one item of the page's lists. It defines the words that it marks in **bold** or *italics*. */
#ifndef CLI_GLOSSARY_H
#define CLI_GLOSSARY_H

#include "sim/arena.h"

/* Prints the whole glossary, wrapped for a terminal. */
void glossary_print(void);
/* Prints the entries for a word, ignoring case. False if there are none. */
bool glossary_print_word(const char *word);
/* Lists the defined words. Writes at most `max` and returns their number. */
size_t glossary_words(struct arena *arena, const char **words, size_t max);

#endif
