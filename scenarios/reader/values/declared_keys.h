/* The keys that a user's rule declares. A script declares them in its file (plugin_file.c), and a rule that a program
 * computes in its key `parameters`. All memory comes from the reader's arena, or from the given one. */
#ifndef DECLARED_KEYS_H
#define DECLARED_KEYS_H

#include "params.h"

/* A copy of a rule that a program computes, with the further keys that the map's `parameters` declare. Other plugins stay as
 * they are. NULL: it has reported an error. */
const struct plugin *plugin_with_parameters(
	struct reader *reader, const struct tree *map, const struct registry *registry, const struct plugin *plugin);
/* Prepares the values of these keys for the program. `base` lacks them. */
void plugin_pass_parameters(struct reader *reader, const struct plugin *base, const struct plugin_value *rule);

/* --- For the speller, which sees a key before it knows the key's plugin --- */

struct declarations {
	struct arena *arena;
	const char *directory; /* the start of relative paths; NULL: the working directory */
	struct declaration *first;
};

/* Collects the scripts and the lists `parameters` in the value of a dotted path, or in a whole scenario if it is NULL. */
void declarations_collect(struct declarations *all, const char *path, const struct tree *value);
/* Does a rule under this key of the scenario declare name[0..n)? Scripts are loaded, and so count only `with_scripts`. */
bool declarations_have(
	const struct declarations *all, const struct param *key, const char *name, size_t n, bool with_scripts);

#endif
