/* The words by which the reason of a run says that the memory of its machine has ended it, and not its scenario. */
#ifndef RESULTS_MACHINE_LIMIT_H
#define RESULTS_MACHINE_LIMIT_H

#define LIMIT_OF_MACHINE "the limit on this machine"

#endif
