/* The KPI `availability`. Its state lies in the run's arena. */
#ifndef LAB_MEASURE_AVAILABILITY_H
#define LAB_MEASURE_AVAILABILITY_H

#include "lab.h"

void availability_start(struct lab *lab);
/* A client or gateway submits a transaction. O(1). */
void availability_see_request(struct lab *lab, uint32_t sender);
/* It has the answer to a transaction that it sent at this time. O(1), or O(faults and attacks) after a long wait. */
void availability_see_answer(struct lab *lab, uint32_t sender, sim_time sent_at);

#endif
