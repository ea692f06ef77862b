/* The parts of a scenario that have changed nothing in a run. Each attack, fault and rule sets a flag where it acts. */
#ifndef LAB_IDLE_PARTS_H
#define LAB_IDLE_PARTS_H

#include "lab.h"

/* Writes their keys, separated by blanks: "attacks.0 faults.2 scorer". Keys that do not fit are left out. Parts that are
 * meant to change nothing, such as an attack without attackers, are not idle. */
void idle_parts_write(const struct lab *lab, char *out, size_t size);

#endif
