/* All plugins that a scenario can name, found by following the parameters from the top of a scenario.
 *
 * Each script in scenarios/lua/ and tests/pairs/data/ is a part of each registry that can load it. The parts last until
 * the program ends. */
#ifndef TESTS_PAIRS_PARTS_H
#define TESTS_PAIRS_PARTS_H

#include "draft.h"

/* A parameter that takes a plugin. */
struct slot {
	const struct param *param;
	const struct part *owner; /* whose parameter it is; NULL: it is a key of the scenario */
};

#define PARTS_MAX 1024
#define PART_SLOTS 48

struct part {
	char name[80];               /* "aggregator median", "aggregator phocas.lua" */
	const char *kind;            /* the plural of its registry */
	const struct plugin *plugin; /* with the parameters of its script */
	const char *script;          /* NULL: it has none, or a built-in one */
	size_t n_slots;
	struct slot slots[PART_SLOTS]; /* those at the top of the scenario come first */
};

const struct part *parts_all(size_t *n);

/* Does the part start a program of the user? */
bool part_needs_program(const struct part *part);

/* Puts the part into a slot, and its owners into theirs, with values for required and costly parameters. Writes the path
 * of its settings. False: the slot has another subject of the case. */
bool part_put_at(struct draft *draft, const struct part *part, size_t slot_i, char path[DRAFT_PATH]);
/* The same for a slot whose owner is in the draft, or else the first free slot from `slot_i` on, cyclically. */
bool part_put(struct draft *draft, const struct part *part, size_t slot_i, char path[DRAFT_PATH]);

/* A usual value of the parameter other than 0; NULL: none is known. `kind` is that of its part. */
const char *param_example(const char *kind, const struct param *param);

#endif
