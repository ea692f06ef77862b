/* Tells a listener how each item or round of training was decided, for `synod why` and traces. The reports are those that the comparison
 * with the honest range uses, so both agree on what has counted. All pointers are valid only during the call. */
#ifndef WORKLOADS_DECISION_LISTENER_H
#define WORKLOADS_DECISION_LISTENER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct outside;

enum decided_by { DECIDED_BY_AGGREGATOR, DECIDED_BY_VALIDATION, DECIDED_BY_EXCHANGE };

struct told_decision {
	uint32_t item, n_reports, dims;
	/* Its reports have the numbers that were sent, also false ones. `lies` says that an attack has changed them. */
	const struct range_watch *watch;
	const double *aggregate; /* NULL: the item has closed without a value */
	const double *honest;    /* rows by sender, before the attacks; NULL: they are unknown */
	enum decided_by by;
	bool has_verdicts; /* the workload has judged the reports, even if the scenario has no scorer */
	/* By report: a word for its fate, if that is more exact than `ends_at`; otherwise NULL. */
	const char **fates;
	bool *equivocates;     /* by report: validators got different versions of it; may be NULL */
	const bool *committee; /* by validator: it is a member; NULL: there is no committee */
	uint32_t n_ballots, n_ballots_of_attackers;
	bool attackers_score_falsely;
	const bool *is_faulty; /* by validator: the data label its report as faulty; NULL: there are no labels */
};

/* Numbers on the way to an item's value. A step is told when it is computed, and so before any of its consequences.
 * An attack must not add or remove steps before it acts, since `diff --first` would blame it too early. */
struct value_step {
	const char *name; /* "honest report", "score" */
	uint32_t item;
	uint32_t node, sender; /* the validator that computes it, and the owner of the report; NODE_NONE: none */
	uint32_t n;
	const double *numbers; /* NULL: they are in `singles` */
	const float *singles;
	bool follows_attacks; /* the attacks have just had their turn, and may have changed its numbers */
	bool is_data;         /* it comes from the source of the data, without a model or an attack */
	bool of_client;       /* the sender is a sampled client of a training */
	bool is_routine;      /* it matters only if another run differs in it, as for a report that is not rejected */
	bool is_unused;       /* no part of the run reads its numbers, so they may not have been computed */
};

static inline double value_step_number(const struct value_step *step, uint32_t k)
{
	return step->numbers != NULL ? step->numbers[k] : (double)step->singles[k];
}

/* Either function may be NULL. */
struct decision_listener {
	void *context;
	void (*tell)(void *context, const struct told_decision *decision);
	void (*step)(const struct outside *outside, const struct value_step *step);
};

/* NULL: the run has no listener. */
const struct decision_listener *decision_listener_of(const struct outside *outside);
bool steps_are_wanted(const struct outside *outside);
/* Both need steps_are_wanted. The second one tells the score and the rejection of the report in `of`. */
void step_tell(const struct outside *outside, struct value_step step);
void step_tell_verdict(const struct outside *outside, struct value_step of, double score, bool is_rejected);

#endif
