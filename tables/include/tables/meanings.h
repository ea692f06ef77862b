/* The meaning of single texts of a table, for the callers that take cells or headings as texts. */
#ifndef TABLES_MEANINGS_H
#define TABLES_MEANINGS_H

#include "sim/arena.h"

/* Returns "number" for `1.50`, "quantity" for `20 ms`, `+2` or `1,250.5`, "missing", or "name". Codes such as `01` and `5G`
 * are names.
 * A text such as `1,5` or `(2)` is "doubtful": it may be a number or a name. */
const char *cell_meaning(const char *text);

/* Returns the role that a column gets by its heading alone: "item", "source", "sender", "value", "truth", "unit" or "none". */
const char *heading_meaning(const char *text);

/* The cell as the value of a key. A number loses its marks between thousands, and gets `unit` if it has none. Other cells stay
 * as they are. */
const char *cell_as_setting(const char *text, const char *unit, struct arena *arena);

#endif
