/* Default values that a scenario replaces.
 *
 * The key `defaults` of a scenario is a map with a line for each plugin:
 *
 *   defaults:
 *     protocol pbft: {batch: 64, view_timeout: auto, view_timeout.auto: [20, 1 s]}
 *
 * PARAMETER.auto is the rule for `auto`: 20 one-way delays, at least 1 s; a range has two such rules. A line `protocol`
 * is for all protocols, and the line `scenario` for the scenario's own keys. The text in a result file ends with such
 * a map, so that its settings stay the same when a later version changes a default. Lines and keys that name nothing are
 * ignored there, since a stored map may come from any version. */
#ifndef REPLACED_DEFAULTS_H
#define REPLACED_DEFAULTS_H

#include "values/params.h"

/* Uses the defaults that the value of the key `defaults` names. NULL: those of the tables. */
void defaults_use(struct reader *reader, const struct tree *map);
/* Refuses the lines and keys that name nothing, unless they are part of a stored text. The map may be NULL. */
void defaults_check_names(const struct tree *map, struct diagnostics *diagnostics);
/* The parameters of a plugin, or with NULL the keys of a scenario, with the defaults in use. */
const struct param *defaults_table(const struct reader *reader, const struct plugin *plugin);
/* The default aggregator of a workload that has its own. NULL: it has none, or the map sets `aggregator`. */
const char *defaults_own_aggregator(const struct reader *reader, const struct plugin *workload);
/* Appends the key `defaults`, with the defaults in use for all plugins of these points. */
void defaults_emit(const struct reader *reader, const struct scenario *points, size_t n, struct text *out);

#endif
