/* The names of a table's sources, which other keys and files may use in place of validators' numbers. */
#ifndef TABLES_SOURCE_NAMES_H
#define TABLES_SOURCE_NAMES_H

#include "tables/cells.h"

struct source_names {
	const char *const *names; /* by validator */
	uint32_t n;
	struct name_index exact, plain;
	uint32_t *of_plain; /* the source with each plain name; NO_NAME: several have it */
};

/* The result refers to `names`, and lives in the arena. O(n). */
const struct source_names *source_names_create(const char *const *names, uint32_t n, struct arena *arena);

/* The source with this name, or else the only one whose name differs in nothing but letter case, the form of accents, or a
 * unit in brackets at its end. NO_NAME: there is none. */
uint32_t source_names_find(const struct source_names *sources, const char *name);

#endif
