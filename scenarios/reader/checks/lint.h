/* Notes on scenarios that are valid and yet suspicious: keys without effect, timeouts shorter than a round trip,
 * attacks that the protocol does not tolerate.
 *
 * The tables of parameters say where a key has an effect and what a timeout should stay below (`when`, `below` in
 * sim/param.h). A key without effect is reported if it has none at any point; everything else once, at the first
 * point. */
#ifndef LINT_H
#define LINT_H

#include "values/params.h"

struct lint;

struct lint *lint_create(void);
void lint_destroy(struct lint *lint);
/* Checks one valid point: its tree and its settings. */
void lint_point(struct lint *lint, const struct tree *root, const struct scenario *scenario, size_t point);

struct lint_context {
	/* Does the point have other settings with `fallback` at the dotted path? A key that repeats the default is not
	 * reported. */
	bool (*differs)(void *context, size_t point, const char *path, const char *fallback);
	/* Adds ` (point 3, protocol raft)` if there are several points. */
	void (*name_point)(void *context, size_t point, struct text *out);
	void *context;
};

/* Adds all notes. */
void lint_report(const struct lint *lint, const struct lint_context *context, struct diagnostics *diagnostics);
/* Does the condition `when` of a part's parameter hold? */
bool lint_has_effect(const struct scenario *scenario, const struct plugin_value *part, const struct param *param);

#endif
