/* Who pays for scoring and aggregation, and when a validator knows the decision.
 *
 * The replicated state changes as soon as the log closes an item. The validator's CPU then computes the decision, and only the
 * workload's use of it waits. Calls of a rule that close no item cost nothing. All memory is the run's arena's. */
#ifndef LAB_RULE_WORK_H
#define LAB_RULE_WORK_H

#include "engine/model_work.h"
#include "lab.h"
#include "workloads/outside.h"

/* Sets `rule_work` and `rules_take_time` of the application's environment, if the scorer or the aggregator has a cost. */
void rule_work_start(struct lab *lab);
/* Gives work to a validator's CPU, whose machine's `slowdown` multiplies the cost. */
void rule_work_add(struct lab *lab, uint32_t validator, enum work_rank rank, struct work_order order);
/* Implements `decide` of struct outside_ops. */
void rule_work_decide(struct outside *outside, uint32_t validator, const struct decision_order *order);
/* Records which keys have kept the busiest validator busy (results/acted_keys.h), and notes what the CPU time omits. */
void rule_work_report(struct lab *lab, uint32_t busiest);

#endif
