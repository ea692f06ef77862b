/* The CPU times from which the reader warns of slow runs. They are rough, and those of one machine: `./dev measure` has
 * the measurements `performance` and `speed`. */
#ifndef READER_MACHINE_TIMES_H
#define READER_MACHINE_TIMES_H

#define MESSAGE_S 5e-8
#define PREDICTION_S 3e-7    /* at each validator that executes it */
#define REPORT_S 2e-6        /* of a report's way to few `voters`; fitted to 100 to 10,000 sources, like the next one */
#define SCRIPT_REPORT_S 1e-5 /* the same if the protocol is a script */
#define REQUEST_S 1e-6
#define ANSWER_S 1e-7     /* of a request, at each validator that answers it */
#define EXECUTION_S 1e-8  /* at one that does not */
#define WEIGHT_S 8e-11    /* for each row and pass; training makes three passes, and a test one */
#define RULE_S 7e-9       /* of a robust rule, for each number of each gradient */
#define PREPARED_SHARE 0.12 /* of RULE_S, for each decision of an aggregator that has prepared the honest reports */
#define SLOW_SEARCH_S 3   /* of a round in which an attack seeks the rows for which its rule converges slowly */
#define SCRIPT_FACTOR 100 /* of RULE_S, for a script */
#define BINARY_FACTOR 3   /* of RULE_S, for a program that gets the gradients in binary */

/* One decision that `kpi.worst` tries. The first two are fitted to Krum and the classifier with 10, 31 and 100 reports. */
#define TRIED_REPORT_S 2e-7
#define TRIED_PAIR_S 6e-9    /* of two reports */
#define TRIED_SCRIPT_S 3e-5  /* for each rule in Lua */
#define TRIED_PROGRAM_S 1e-4 /* for each program or rule in Python */

#endif
