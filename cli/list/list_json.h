/* Prints the registries as JSON, for `synod list --json`. */
#ifndef CLI_LIST_JSON_H
#define CLI_LIST_JSON_H

#include <stdbool.h>
#include <stddef.h>

/* Prints one object with a member for each list: the names of all entries or, with `wanted`, the whole description of
 * those that belong to one of these lists or have one of these names. Returns false, and prints nothing, if there are none. */
bool list_json(const char *const *wanted, size_t n_wanted);

#endif
