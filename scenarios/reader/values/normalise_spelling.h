/* Replaces unusual spellings in a scenario by the usual ones: `20 MS` by `20 ms`, `PBFT` by `pbft`, `view-timeout` by
 * `view_timeout`.
 *
 * This happens once, between parsing and expanding the sweep, so that all later code and the result file see only
 * usual spellings, and it takes no time at each point of a sweep. Tables of parameters determine which words are keys,
 * names or numbers; free texts such as titles keep their spelling. A spelling is replaced only if it has one meaning.
 * Each is noted once. */
#ifndef NORMALISE_SPELLING_H
#define NORMALISE_SPELLING_H

#include "declared_keys.h"

struct respelling {
	struct respelling *next;
	struct place place;
	const char *old, *usual;
};

struct speller {
	const struct param *table; /* of the top level */
	struct arena *arena;
	struct diagnostics *diagnostics;
	struct respelling *first, *last; /* in the order of the file */
	struct respelling *noted;
	struct declarations declared; /* the user's own keys keep their spelling, and so do their values */
	bool restructured;            /* the tree has other lists and maps than the text */
};

/* Corrects a map of the top level. */
void spell_map(struct speller *speller, struct tree *map);
/* Corrects the value for a dotted path, and returns the usual spelling of the path. */
const char *spell_setting(struct speller *speller, const char *path, struct tree *value);
/* Appends text[0..n), the beginning of the file, with the usual spellings. */
void spell_text(const struct speller *speller, const char *text, size_t n, struct text *out);

/* Replaces a word of the scenario, and notes it if its spelling is new. */
void respell(struct speller *speller, struct tree *word, const char *usual);

/* --- normalise_structure.c --- */

/* The plugin with this name in any spelling, or NULL. */
const struct plugin *plugin_called(const struct registry *registry, const char *text);
/* Adds `kind` to {pbft: {batch: 8}}, {pbft, batch: 8} and {type: pbft}. */
void name_kind(struct speller *speller, const struct registry *registry, struct tree *map);
/* Replaces sections inside `sweep`, such as {network: {loss: [0, 0.1]}}, by dotted paths. */
void flatten_sweep(struct speller *speller, struct tree *map);
/* Converts a list of maps to one map. Does nothing to other values. */
void join_maps(struct speller *speller, struct tree *value);

/* --- normalise_numbers.c --- */

/* The usual spelling of a number in `out`. False if `text` is usual or its meaning is unclear. */
#define USUAL_MAX 128
bool usual_number(const struct param *param, const char *text, char out[USUAL_MAX]);
/* Reports a number with a decimal comma. False if `text` is none. */
bool refuse_comma(struct diagnostics *diagnostics, const struct param *param, const char *text, struct place place);
/* Is it a unit such as `mb` or `MBPS`, which can mean bits or bytes? */
bool bits_or_bytes(const char *unit);

#endif
