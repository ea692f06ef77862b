/* The built-in applications and the plugins that these use: a list for each registry, in the order of `synod list`.
 * Each ends with NULL. */
#ifndef WORKLOADS_BUILTIN_H
#define WORKLOADS_BUILTIN_H

#include "sim/param.h"

extern const struct plugin *const builtin_apps[]; /* for workload_registry */
extern const struct plugin *const builtin_predictors[];
extern const struct plugin *const builtin_scorers[];
extern const struct plugin *const builtin_aggregators[];
extern const struct plugin *const builtin_monitors[];
extern const struct plugin *const builtin_rewards[];
extern const struct plugin *const builtin_memberships[];

#endif
