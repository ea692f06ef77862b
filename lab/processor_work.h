/* Work that an application gives to a validator's processor, such as a prediction. The queues are in the run's arena. */
#ifndef LAB_PROCESSOR_WORK_H
#define LAB_PROCESSOR_WORK_H

#include "workloads/outside.h"

/* Calls the application's `worked` with `what` when the processor has spent this time, unless the validator crashes first. */
void processor_work_add(struct outside *outside, uint32_t validator, sim_time cost_ns, uint64_t what);

#endif
