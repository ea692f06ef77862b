/* Compares decisions with the range of the honest reports, in all applications with numbers.
 *
 * This gives the KPI `outside_honest`, and checks the guarantee of an aggregator that declares a bound on the liars. If a
 * decision leaves the range, the liars are counted again after each part that adds or removes reports. The cause is the part
 * from which on they stay beyond the bound. The memory is the run's arena's. */
#ifndef WORKLOADS_HONEST_RANGE_H
#define WORKLOADS_HONEST_RANGE_H

#include "base/note_list.h"
#include "workloads/app.h"
#include "workloads/rules.h"

enum range_part {
	RANGE_VALIDATORS, /* no part has acted yet */
	/* The parts in the order in which they act. */
	RANGE_GAPS,
	RANGE_CRASHES,
	RANGE_IDENTITIES,
	RANGE_QUORUM,
	RANGE_STORE,
	RANGE_SCORER,
	RANGE_AGGREGATOR,
	/* Further causes. */
	RANGE_PLACES, /* the quorum, with invented identities in it */
	RANGE_REPUTATION,
	RANGE_ONLY_LIARS, /* gaps in all honest sources */
	RANGE_SEATS,      /* the gaps that a committee's members leave */
	RANGE_PARTS,
};

/* What one participant has contributed to a decision, or would have. */
struct range_report {
	/* An honest report is in one of these two, and is multiplied by `scale`. Both are NULL for a lie, or without a report. */
	const double *numbers;
	const float *singles;
	double scale;
	const bool *gaps;      /* by number: it is missing; NULL: none is */
	const double *arrived; /* the numbers in the closing, which a protocol's attack may have changed; may be NULL */
	double score;
	uint32_t sender;
	enum range_part ends_at; /* the part that removes it; RANGE_AGGREGATOR: it counts */
	bool lies;
};

struct range_watch {
	/* The application sets these before a decision. */
	bool classes;                /* a decision is inside if it equals an honest report */
	bool faulty_follows_gaps;    /* `faulty` is a third of the validators that report */
	bool gaps_mislead;           /* a gap can do as much harm as a lie */
	bool gaps_are_seats;         /* they are a committee's members, or the non-members of `membership` */
	bool repeats_old_value;      /* the rule has too few reports for this decision, and so promises nothing */
	bool lacks_quorum;           /* this decision has fewer reports than its quorum, since its deadline has passed */
	bool is_single;              /* decisions have the rounding errors of floats */
	bool of_clients;             /* the senders are no validators, and only `lies` makes a liar */
	enum range_part other_cause; /* for a decision that is outside although the counted liars are below the bound */

	struct range_report *reports;        /* room for all participants */
	uint32_t *order;                     /* scratch: of the reports */
	const struct range_bound *bound;     /* NULL: the aggregator declares none, or `before` changes its reports */
	const struct range_bound *tolerance; /* of the rule after `before`, also by other facts; NULL: it is unknown */
	const struct aggregator_common *common;
	uint64_t n_counted, n_over_bound, n_over_faulty; /* decisions of range_count_liars */
	const struct outside *outside;
	struct stakes stakes;
	uint32_t n_faulty, n_faulty_of_three; /* the latter is the automatic `faulty` among three reports */
	bool weighs_by_score;
	uint64_t n_compared, n_outside; /* numbers of decisions */
	uint64_t n_early, n_overdue;    /* decisions for which RANGE_QUORUM is the cause, without and with `lacks_quorum` */
	uint64_t findings;              /* a bit for each note, as range_note takes them */
};

/* Creates the run's watch with room for so many reports, and stores it in `outside`. */
struct range_watch *range_watch_create(
	struct outside *outside, const struct plugin_value *aggregator, struct stakes stakes, uint32_t n_reports);

/* The automatic `faulty` if only n > 0 validators report. */
static inline uint32_t range_auto_faulty(const struct range_watch *watch, uint32_t n)
{
	if (n == 3) {
		return watch->n_faulty_of_three;
	}
	return (n - 1) / 3 < watch->n_faulty ? (n - 1) / 3 : watch->n_faulty;
}

/* Does the rule itself assume `faulty` liars? Other rules have this parameter only for `before`. */
bool range_rule_reads_faulty(const struct plugin_value *aggregator);

/* Gives the watch the bound of a median. */
void range_expect_median(struct range_watch *watch);

/* Judges a decision of `dims` numbers by the first n of the watch's reports. O(dims) if it lies well inside. */
void range_judge(struct range_watch *watch, const double *decision, uint32_t dims, uint32_t n);

/* Does the aggregator tolerate the lies among the first n reports, after this part has acted? True if its bound is unknown. */
bool range_tolerates(const struct range_watch *watch, uint32_t n, enum range_part part);
/* The part from which on the false reports of number k stay beyond the aggregator's tolerance. RANGE_AGGREGATOR: it tolerates
 * those that count. If it tolerates none, the scorer is the defence, and is taken to need an honest majority. An unknown
 * tolerance is taken to be a minority. */
enum range_part range_blame(const struct range_watch *watch, uint32_t n, uint32_t k, bool has_scorer);
/* Completes "the aggregator tolerates attackers that". "": it tolerates none. NULL: its tolerance is unknown. */
const char *range_tolerance_words(const struct range_watch *watch);
/* Does the aggregator tolerate as many attackers as `aggregator.faulty` says? */
bool range_tolerates_faulty(const struct range_watch *watch);
/* Has range_judge found this cause? */
bool range_has_found(const struct range_watch *watch, enum range_part cause);

/* Counts a decision for which more lies have arrived than the aggregator tolerates, by the first n of the watch's reports. */
void range_count_liars(struct range_watch *watch, uint32_t n);
/* The number of these decisions; NaN: the aggregator's tolerance is unknown. */
double range_n_over_bound(const struct range_watch *watch);
/* The note for a training run in which `n_over_faulty` is above 0. */
struct note_record range_faulty_note(const struct range_watch *watch);

/* The share of the compared numbers that were outside; NaN: there were none. */
double range_outside_share(const struct range_watch *watch);

#define RANGE_KPI(value_) \
	{ \
		KPI(SHARE, "outside_honest", "decisions outside the honest range", value_), \
			.share_of = "decided", \
			.help = "fraction of decisions outside the honest range, that is, below or above all honest reports. For " \
					"class labels, it counts decisions that no honest validator reported. Each component of a vector " \
					"or gradient is treated as a separate decision" \
	}

/* Why decisions lacked honest reports that had been sent. */
enum range_shortage {
	SHORT_BY_QUORUM,
	SHORT_BY_SHARE,    /* the quorum of sampled clients */
	SHORT_BY_DEADLINE, /* most of them did not reach their quorum */
	SHORT_OF_ALL,      /* the quorum of validators cannot be raised */
};

/* The note for one bit of `findings`. */
struct note_record range_note(unsigned bit, enum range_shortage shortage, bool has_membership);

struct closing_view;
struct items_outside;
/* items/range_of_items.c. Judges an accepted closing, while its item still has its details. */
void range_judge_closing(const struct items_outside *items, const struct closing_view *closing);
/* Describes an accepted closing to the run's listener, if it has one (workloads/decision_listener.h). */
void range_tell_closing(const struct items_outside *items, const struct closing_view *closing);
void range_watch_items(struct outside *outside, struct items_outside *items);

#endif
