/* Modules from the command line: synod/module.h. Their list belongs to the process, and does not change after
 * the start of a command. */
#ifndef CLI_MODULES_H
#define CLI_MODULES_H

#include "archive/program.h"
#include "sim/registry.h"

#include <stdbool.h>
#include <stddef.h>

/* Loads the file and lists what it brings in the registries, behind what is there. False: it can't be used, and why. */
#define MODULE_WHY REGISTRY_WHY
bool module_load(const char *path, char why[MODULE_WHY]);

/* The loaded modules as named in result files, in order: name and XXH3-128 of the file, in hexadecimal,
 * "majority 0123..., counter 4567..."; NULL: none. */
const char *modules_text(void);

/* The loaded module that has this plugin, such as "aggregator midpoint"; NULL: none. */
const struct synod_module *module_with(const char *what);
/* Is a loaded module a variant of this built-in plugin? */
bool modules_copy(const char *what);

/* Prints the references that the modules bring, each after an empty line. */
void modules_print_references(void);

/* The modules' files, for another process of this program. */
size_t modules_paths(const char *paths[MODULES_MAX]);

/* Identifies the build of this program and its modules. */
const char *modules_build(void);

#endif
