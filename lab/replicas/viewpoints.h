/* Whose replica a result describes. Without a common log, honest replicas may differ, and a liar's replica hears other
 * reports than theirs. No result may then depend on the validators' numbers in silence. */
#ifndef LAB_VIEWPOINTS_H
#define LAB_VIEWPOINTS_H

#include "measure/kpis.h"
#include "replicas.h"

static inline bool replicas_may_differ(const struct lab *lab)
{
	return !lab->protocol->ordered && lab->replicas->n > 1;
}

/* Do the validator's decisions count as honest ones? Under a log, a validator that lies only in its reports still decides
 * like the others. */
static inline bool decides_honestly(const struct lab *lab, uint32_t validator)
{
	return is_correct_so_far(&lab->world.nodes[validator]) &&
		!(replicas_may_differ(lab) && is_attacker(lab, validator));
}

/* The client of the next item. If replicas may differ, the honest validators that are up take turns. With attackers, the first
 * turn is drawn, so that no number is favoured. A validator that has restarted is left out if it may lack a contract's state. */
uint32_t viewpoint_next_client(const struct lab *lab);

/* An attack has begun: the open items of its validators move to honest ones. The workload's `changed` must follow. */
void viewpoint_leave_attackers(struct lab *lab);

/* These implement outside_answerer and outside_witness (workloads/app.h). They avoid validators that have restarted. */
uint32_t viewpoint_answerer(const struct lab *lab, uint32_t item);
uint32_t viewpoint_witness(const struct lab *lab);

/* Adds a note that names the witness, if some KPIs describe its replica and another honest one differs. Another
 * note says if the run has ended before some honest validators could decide. */
void viewpoint_remark(const struct lab *lab, const struct kpi_list *list, const double *values);

#endif
