/* A scenario's sweep: its points and their settings.
 *
 * `sweep:` maps dotted paths to lists. The points are the cross product of these lists in their written
 * order, and the last list varies fastest. The lists of `zip:` advance together and form one more dimension
 * after those of `sweep:`, and those of `sample:` (sweep_design.c) another one. If one path lies below another (protocol, protocol.batch), the upper one is set
 * first, independently of their order. */
#ifndef SWEEP_H
#define SWEEP_H

#include "values/normalise_spelling.h"

#include "scenarios/study.h"

#define SWEEP_POINTS_MAX 1000000

struct sweep_key {
	const char *path;
	struct place place;
	size_t dimension;
	size_t n;
	struct swept_cell *cells;
};

struct sweep {
	size_t n_keys;
	struct sweep_key *keys; /* in their written order */
	size_t *by_depth;       /* in the order in which they are set */
	size_t n_dimensions;
	size_t *sizes;
	size_t n_points;
	bool is_sampled; /* the last dimension is a sample */
};

/* Is the section missing, empty or `none`? */
bool section_is_empty(const struct tree *value);
/* Is the value, which may be NULL, the name of a table file? */
bool names_table(const struct tree *value);
/* Makes a list from {from, to, step}. Steps use decimal arithmetic, so that 0, 0.1, 0.2, 0.3 are exact. NULL after an
 * error. */
struct tree *sweep_linear_range(struct arena *arena, const struct tree *map, struct diagnostics *diagnostics);

/* Reads the lists of `sweep`, `zip` and `sample`. Without them there is one point. */
[[nodiscard]] bool sweep_read(
	struct arena *arena, const struct tree *root, struct sweep *out, struct diagnostics *diagnostics);
/* Labels the functions and models from Python by their names, unless a different value has the same name. Their maps have
 * a command that the user has never seen. */
void sweep_name_packed_code(struct arena *arena, struct sweep_key *key);

/* The index of the key's value at a point. */
size_t sweep_index(const struct sweep *sweep, size_t point, size_t key);

/* Appends the settings of a point, `protocol raft, validators 4` with " " as `equals`. `which`: only these keys; NULL: all
 * of them. */
void sweep_describe(const struct sweep *sweep, size_t point, const bool *which, const char *equals, struct text *out);

/* The same for all keys, in the spelling of base/spelling.h. */
void sweep_name_point(const struct sweep *sweep, size_t point, struct text *out);

/* The scenario at a point, without the sections of the sweep and the search. A fault whose swept `nodes` are `[]` does not happen there. An invalid path is an error and changes nothing, so
 * that the remaining settings can be checked. */
const struct tree *sweep_point(const struct sweep *sweep, struct arena *arena, const struct tree *root, size_t point,
	struct diagnostics *diagnostics);
/* The value of a setting in that scenario, or NULL. This is faster, since it leaves the other top-level keys alone. */
const struct tree *sweep_value_at(const struct sweep *sweep, struct arena *arena, const struct tree *root, size_t point,
	const char *path, struct diagnostics *diagnostics);

/* Sets a key from the command line. If the key is swept, the sweep is dropped with a remark. A key below a
 * swept key is set in each of its values. A sweep on the command line must come first, and its keys cannot be
 * set as well. Returns NULL with an error in that case, or if the path is invalid. */
struct tree *sweep_override(struct arena *arena, const struct tree *root, const char *path, struct tree *value,
	struct diagnostics *diagnostics);

/* Moves `zip` from inside `sweep`, where it may also stand, to the top level. A table of points as the `sweep`
 * becomes the `zip`. */
const struct tree *sweep_lift_zip(struct arena *arena, const struct tree *root);

/* Applies one `dotted.path=value` to the tree. Returns the old tree, with an error, if this is impossible.
 * `rank` determines the order of messages from several overrides. */
const struct tree *scenario_override(struct speller *speller, const struct tree *root, const char *set, unsigned rank);

#endif
