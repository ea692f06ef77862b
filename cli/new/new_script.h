#ifndef NEW_SCRIPT_H
#define NEW_SCRIPT_H

#include <stdbool.h>

/* The templates in scenarios/new/. */
#define NEW_SCRIPT_KINDS "protocol, graph, aggregator, scorer, attack, membership, rewards, tariff or lie"

/* Writes a script of this kind, with the new file's name in its commands, and prints the first of these commands. `name`
 * may be NULL. Returns an exit status. */
int new_script(const char *kind, const char *name, bool force);

/* Prints the compiler and its options for a module, with the place of synod's headers unless pkg-config knows it. */
void new_print_compiler(void);

#endif
