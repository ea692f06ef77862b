/* The answers of the programs that runs ask (workloads/program.h): their table, and their use in place of a program. */
#ifndef LAB_PROGRAM_ANSWER_STORE_H
#define LAB_PROGRAM_ANSWER_STORE_H

#include "lab.h"

/* The run's program. Its answers go to the table `answers`. The caller destroys it. The programs of the run's rules
 * share this table, until the caller calls rule_programs_end. */
struct program *program_of_run(struct lab *lab);

#endif
