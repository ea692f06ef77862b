/* Random numbers for indices that lie far apart, such as the members of one group. */
#ifndef ENGINE_LISTED_DRAWS_H
#define ENGINE_LISTED_DRAWS_H

#include "sim/random.h"

/* The length of a list: from one vector pass to what stays in the first-level cache. */
#define RANDOM_LISTED_MIN 4
#define RANDOM_LISTED_MAX 256

/* They write the same numbers as random_unit_at and random_normal_at for each index, at less cost. */
void random_units_listed(struct random_key key, uint64_t counter, const uint32_t *indices, double *out, uint32_t n);
void random_normals_listed(struct random_key key, uint64_t counter, const uint32_t *indices, double *out, uint32_t n);

#endif
