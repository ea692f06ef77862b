/* Reads `node.like`, which names one machine for all validators, two tiers, or a machine for each validator. */
#ifndef READER_MACHINES_H
#define READER_MACHINES_H

#include "values/params.h"

extern const struct registry machine_registry;
#define SINGLE_MACHINES 3 /* the first plugins of the registry; the others mix them */

/* Adds the `kind` to a list of machines, and to a map with `first` or `others`. Other values stay as they are. */
const struct tree *machines_with_kind(struct arena *arena, const struct tree *value);
/* The name of such a list or map in a sweep, such as "3 servers + 1 board". NULL: the value is neither. */
const char *machines_label(struct arena *arena, const struct tree *value);
/* The costs of Ed25519 on the validator's machine. The scenario must have a valid `node.like`. */
const struct node_costs *machines_ed25519(const struct scenario *scenario, uint32_t validator);
/* Gives a cost of `node`, or the bandwidth, the values that the validators' machines have at this offset of struct machine. */
void machines_set_key(struct reader *reader, struct scenario *scenario, const char *key, size_t offset);

#endif
