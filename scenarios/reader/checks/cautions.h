/* Warnings about parts that run, but would suggest a wrong conclusion. They follow from the traits that parts declare. */
#ifndef READER_CAUTIONS_H
#define READER_CAUTIONS_H

#include "base/note_list.h"
#include "values/params.h"

/* Takes one warning. Its sentence is the subject, which names a key and its part, followed by the predicate. */
typedef void (*caution_taker)(const void *context, const char *subject, struct place place, const char *predicate);

/* Passes on the warnings about one valid point. */
void cautions_find(const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context);

/* What one of the laboratory's tables needs to get rows. `why` continues the words "stays empty". */
struct table_need {
	const char *table;
	bool is_met;
	struct note_phrase why;
};

/* False: the table needs nothing, or belongs to the workload. */
bool table_find_need(const struct scenario *scenario, const char *table, struct table_need *need);

/* fewer_faults.c */
void fewer_faults_caution(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context);

/* voters.c: warns of a table's unused sources, of sources in `heard_by`, and of voters without a protocol. */
void voters_caution(const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context);

/* work_costs.c: one of the keys that give the scorer or the aggregator a cost. NULL: they have none. */
const char *rule_cost_key(const struct scenario *scenario);
/* Warns of a protocol that pays these costs several times, and of different machines that compute equally fast. */
void rule_costs_caution(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context);

/* slow_training.c */
void slow_training_caution(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context);

/* exchange.c: passes on each of the scenario's keys that an exchange of values can ignore. `why` NULL: it has an effect here. */
typedef void (*ignored_taker)(const void *context, const struct key_path *path, struct place place, const char *why);
void exchange_find_ignored(
	const struct scenario *scenario, const struct tree *root, ignored_taker take, const void *context);
/* Warns of too few validators for approximate agreement, and of tables that stay empty. */
void exchange_caution(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context);

/* Warns of attackers that score truly only because this is the default. */
void committee_caution(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context);

#endif
