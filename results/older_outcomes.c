#include "older_outcomes.h"

#include "base/memory.h"
#include "base/note_list.h"
#include "schema_copy.h"

#include <math.h>
#include <stdlib.h>

/* These lists describe the releases up to 0.6, and never grow. */
static const char covers_all[] =
	"dropped instances leader_changes elections split_votes reorganisations reorganisation_depth_max reversed "
	"safety_violations first_violation_s gas busiest_validator first_commit_per_s batches batches_fetched "
	"availability served_in_time outage_from_s fault_end_s effort profit_of_honest profit_of_attackers "
	"honest_punished rare_probability rare_runs rare_reached items decided undecided unanswered "
	"throughput_per_s latency_p50_all_s within warmup_s unanswered_rate events simulated_s queue_growth "
	"steady_throughput_per_s offered_per_s overdue overloaded messages bytes heartbeats client_messages "
	"refused messages_lost messages_cut messages_corrupted messages_duplicated messages_unlinked "
	"steps_refused attackers tolerated blocks_lost views_given_up speculations_undone finalized_epoch heads "
	"head_changes leaders_skipped leader_timeouts fast_commits membership_given_up charged disputes_opened "
	"disputes_upheld rounds bytes_stored gradients_refused gradients_stale gradients_withheld training_bytes "
	"rounds_over_bound clients_lost clients_late jobs_paid spoils workers_punished aborts retries paid_in "
	"reports_left_out transactions_aborted anomalies lost_updates write_skews ticks_accepted ticks_rejected "
	"paid change_from_s lies_from_s identities_refused ties rewards_paid rewards_unclaimed reward_gas "
	"submissions submissions_retried submissions_given_up jobs_completed jobs_failed jobs_expired "
	"jobs_cancelled completed stalled unsafe limit";
static const char covers_events[] =
	"election_mean_s outage_max_s recovered_s recovery_s justification_mean_s finality_mean_s detection_s "
	"detection_items alarm_delay_s observer_catchup_s";
static const struct {
	enum kpi_trait trait;
	const char *kpis;
} traits[] = {
	{KPI_OF_SYSTEM,
		"queue_max queue_mean connection_busy validators_behind cpu_per_item_s cost_per_item "
		"reward_gini reward_of_attackers reputation_of_attackers trust_entropy processor_busy card_busy "
		"batch_requests_mean worker_processor_busy worker_card_busy honest_share proposals_refused "
		"transactions_per_item messages_per_instance bytes_per_instance messages_per_item bytes_per_item at_reach "
		"values_missed rounds_unmixed honest_stale_rate vote_participation attestation_reach aggregate_reach "
		"stale_rate revenue_share double_spent growth_per_s observer_backlog_max verification_cost "
		"right_result_cost job_profit_honest job_profit_lazy published best_mae best_accuracy false_accept_rate "
		"false_reject_rate auc false_alarms_per_1000"},
	{KPI_OF_MODEL,
		"accuracy accuracy_worst loss weights_apart backdoor_success accuracy_mean accuracy_worst_node "
		"accuracy_of_mean model_distance"},
	{KPI_OVERFLOWS, "loss"},
	{KPI_OF_ANSWERS, "latency_mean_s latency_p50_s latency_p95_s latency_p99_s latency_max_s latency_sd_s"},
	{KPI_OF_REQUESTS, "within"},
	{KPI_OF_ARRIVALS, "unanswered unanswered_rate overdue latency_p50_all_s queue_growth overloaded"},
	{KPI_OF_CONSENSUS,
		"availability served_in_time outage_max_s outage_from_s throughput_per_s latency_mean_s latency_sd_s "
		"latency_p50_s latency_p50_all_s latency_p95_s latency_p99_s latency_max_s messages_per_instance "
		"bytes_per_instance messages_per_item bytes_per_item messages bytes messages_lost messages_cut "
		"messages_corrupted messages_duplicated messages_unlinked bytes_stored"},
	{KPI_OF_SPEED,
		"throughput_per_s latency_mean_s latency_sd_s latency_p50_s latency_p50_all_s latency_p95_s latency_p99_s "
		"latency_max_s within"},
	{KPI_OF_OUTAGES, "availability served_in_time outage_max_s recovered_s recovery_s outage_from_s"},
	{KPI_UNTIL_HARM, "first_violation_s"},
	{KPI_OF_VERDICT, "completed stalled"},
	{KPI_RATE, "throughput_per_s steady_throughput_per_s first_commit_per_s"},
	{KPI_PER_ITEM, "messages_per_item bytes_per_item cpu_per_item_s cost_per_item"},
	{KPI_UTILISATION, "processor_busy card_busy worker_processor_busy worker_card_busy connection_busy"},
};
static const struct {
	const char *kpis;
	struct kpi_event event;
} events[] = {
	{"latency_mean_s latency_p50_s latency_p95_s latency_p99_s latency_max_s",
		{NULL, KPI_FROM_START, .never = "no measured item had an answer"}},
	{"latency_p50_all_s", {NULL, KPI_FROM_START, .never = "the service stalled, or half of the items had no answer"}},
	{"detection_s detection_items",
		{NULL, "lies_from_s", "the detection of every attacker", "an attack", NULL, "nobody lied"}},
	{"recovered_s",
		{NULL, "outage_from_s", "a recovery", "an outage", NULL,
			"no fault caused a wait well above the usual latency"}},
	{"recovery_s", {NULL, "fault_end_s", "a recovery", "the end of a fault", NULL, "no fault ended"}},
	{"alarm_delay_s", {NULL, "change_from_s", "an alarm", "a change", NULL, "nothing changed"}},
	{"first_violation_s", {NULL, KPI_FROM_START, "a violation", "a beginning"}},
};

static struct kpi kpi_named(const char *name)
{
	struct kpi kpi = {.name = name,
		.neither_is_better = words_have("bias overcharged batch_requests_mean published trust_entropy at_reach", name)};
	if (words_have(covers_all, name)) {
		kpi.covers = COVERS_ALL;
	} else if (words_have(covers_events, name)) {
		kpi.covers = COVERS_EVENTS;
	}
	if (strlen(name) > 2 && strcmp(name + strlen(name) - 2, "_s") == 0) {
		kpi.traits = KPI_OF_SYSTEM;
	}
	for (size_t i = 0; i < sizeof(traits) / sizeof(traits[0]); i++) {
		kpi.traits |= words_have(traits[i].kpis, name) ? traits[i].trait : 0;
	}
	for (size_t i = 0; i < sizeof(events) / sizeof(events[0]); i++) {
		kpi.event = words_have(events[i].kpis, name) ? &events[i].event : kpi.event;
	}
	return kpi;
}

void older_meanings_store(struct point_settings *settings, const struct table_schema *runs)
{
	static const char *const derived[] = {"completed", "stalled", "unsafe", "limit", "overloaded", "bytes_per_item"};
	const size_t n = runs->n_columns + sizeof(derived) / sizeof(*derived);
	struct kpi *kpis = memory_zeroed(n, sizeof(*kpis));
	const struct kpi **list = memory_zeroed(n, sizeof(const struct kpi *));
	for (size_t i = 0; i < n; i++) {
		kpis[i] = kpi_named(i < runs->n_columns ? runs->columns[i].name : derived[i - runs->n_columns]);
		list[i] = &kpis[i];
	}
	kpi_meanings_store(settings, list, n);
	free(list);
	free(kpis);
}

/* --- Outcomes --- */

#define ESTIMATED "estimated from other columns, because the file does not store it"

#define NOT_STORED "empty, because the file does not store it"

/* The columns that outcome_of_row and the analyses read. Their types are those of today's files. */
enum { WARMUP, OVERLOADED, TRAFFIC, EVIDENCE, CAUSE, MISSING, SURE, DIVERGED, EMPTY, NEVER_ESTIMATED };
static const struct column outcome_columns[] = {
	[WARMUP] = {"warmup_s", COLUMN_REAL, "s", "0, because the file's program had no warm-up", "warm-up", SORT_TIME},
	[OVERLOADED] = {"overloaded", COLUMN_INT, "", ESTIMATED, "overloaded runs", SORT_COUNT},
	[TRAFFIC] = {"bytes_per_item", COLUMN_REAL, "bytes", "bytes / items", "traffic per item", SORT_VALUE},
	[EVIDENCE] = {"unfinished_evidence", COLUMN_STRING, "", ESTIMATED},
	[CAUSE] = {"unfinished_cause", COLUMN_STRING, "", ESTIMATED},
	[MISSING] = {"missing_events", COLUMN_STRING, "", ESTIMATED},
	[SURE] = {"surely_unfinished", COLUMN_REAL, "share", ESTIMATED, NULL, SORT_SHARE, SHARE_OF_RUNS},
	[DIVERGED] = {"training_diverged", COLUMN_REAL, "share", ESTIMATED, NULL, SORT_SHARE, SHARE_OF_RUNS},
	[EMPTY] = {"closed_empty", COLUMN_INT, "", ESTIMATED, NULL, SORT_COUNT},
	{"unfinished_from_s"},
	{"unserved_rate"},
	{"drawn_attacker_led"},
	{"worst_exact"},
	{"worst_partial"},
	{"worst_history"},
	{"idle_parts", COLUMN_STRING, "", NOT_STORED},
	{"idle_causes", COLUMN_STRING, "", NOT_STORED},
	{"acted_keys", COLUMN_STRING, "", NOT_STORED},
	{"notes", COLUMN_STRING, "", NOT_STORED},
	{"note_records", COLUMN_STRING, "", NOT_STORED},
};
#define OUTCOME_COLUMNS (sizeof(outcome_columns) / sizeof(*outcome_columns))

/* A user's KPI could have one of these names before synod took it. Its column then precedes the column `notes`. */
static bool is_users_kpi(const struct outcome_columns *stored, size_t column)
{
	const int at = schema_find(stored->schema, outcome_columns[column].name);
	if (at < 0 || stored->schema->columns[at].type == COLUMN_STRING) {
		return false;
	}
	return stored->cause < 0 || at < stored->notes;
}

/* Returns -1 unless the table has a KPI of integers with this name. */
static int find_count(const struct table_schema *schema, const char *name)
{
	const int at = schema_find(schema, name);
	return at > schema_find(schema, "verdict") && schema->columns[at].type == COLUMN_INT ? at : -1;
}

static bool is_needed(const struct outcome_columns *stored, size_t column)
{
	if (column == WARMUP) { /* the first format has none */
		return stored->numbers[OUTCOME_WARMUP] < 0 && schema_find(stored->schema, "simulated_s") >= 0;
	}
	if (column == OVERLOADED) { /* since 0.6 */
		return schema_find(stored->schema, "overloaded") < 0 && stored->numbers[OUTCOME_UNANSWERED] >= 0;
	}
	if (column == TRAFFIC) { /* since 0.2 */
		return schema_find(stored->schema, "bytes_per_item") < 0 && find_count(stored->schema, "bytes") >= 0 &&
			find_count(stored->schema, "items") >= 0;
	}
	if (column >= NEVER_ESTIMATED && outcome_columns[column].type == COLUMN_STRING) {
		return schema_find(stored->schema, outcome_columns[column].name) < 0;
	}
	if (column == EVIDENCE) { /* since 0.8 */
		return stored->evidence < 0;
	}
	if (column == CAUSE || column == MISSING) { /* since 0.7, like the remaining ones */
		return stored->cause < 0;
	}
	return is_users_kpi(stored, column) || (stored->cause < 0 && column < NEVER_ESTIMATED);
}

static void estimate_cause(struct run_outcome *run, const double numbers[OUTCOME_NUMBERS])
{
	/* An outage that has ended is no longer than the latency of the item that waited for it. */
	const bool ends_in_outage = numbers[OUTCOME_OUTAGE_MAX] > 2 * numbers[OUTCOME_LATENCY_MAX];
	const bool is_unrecovered = !isnan(numbers[OUTCOME_OUTAGE_FROM]) && isnan(numbers[OUTCOME_RECOVERED]);
	struct unfinished *left = &run->left;
	*left = (struct unfinished){.has_diverged = strstr(run->notes, "training diverged") != NULL};
	if (run->verdict == VERDICT_STALLED || (ends_in_outage && run->unanswered > 0)) {
		left->cause = CAUSE_HALTED;
	} else if (run->overloaded) {
		left->cause = CAUSE_OVERLOAD;
	} else if (left->has_diverged) {
		left->cause = CAUSE_DIVERGED;
	} else if (run->verdict == VERDICT_LIMIT) {
		left->cause = CAUSE_LIMIT;
	}
	left->is_sure = left->cause != CAUSE_NONE &&
		(run->verdict != VERDICT_COMPLETED || run->overloaded || is_unrecovered);
	if (!(numbers[OUTCOME_ROUNDS] > 0) && strstr(run->notes, "the aggregator has ") == NULL) {
		left->n_empty = fmax(run->undecided - fmax(numbers[OUTCOME_TIES], 0), 0);
	}
	run->missing = is_unrecovered ? "outage_max_s=1" : "";
}

/* A run has no evidence if an outage that it has overcome explains its last wait. */
static enum evidence estimated_evidence(const struct run_outcome *run, const double numbers[OUTCOME_NUMBERS])
{
	const double outage_s = numbers[OUTCOME_OUTAGE_MAX], latency_s = numbers[OUTCOME_LATENCY_MAX];
	const bool is_explained = run->left.cause == CAUSE_HALTED
		? !run->left.is_sure && outage_s <= 2 * latency_s
		: run->left.cause == CAUSE_OVERLOAD && latency_s <= 2 * outage_s;
	return is_explained ? EVIDENCE_NONE : EVIDENCE_UNSTATED;
}

static double bytes_per_item(const struct table_schema *schema, const struct block *runs, size_t row)
{
	const int bytes = find_count(schema, "bytes"), items = find_count(schema, "items");
	const int64_t n_items = items < 0 ? 0 : block_get(runs, schema, row, (size_t)items).integer;
	if (bytes < 0 || n_items <= 0) {
		return NAN;
	}
	return (double)block_get(runs, schema, row, (size_t)bytes).integer / (double)n_items;
}

/* As in today's files, a failed run has -1 in columns of integers, and NaN in those of real numbers. */
static void estimate(
	const struct outcome_columns *stored, const struct block *runs, size_t row, union cell cells[OUTCOME_COLUMNS])
{
	struct run_outcome run = outcome_of_row(stored, runs, row);
	double numbers[OUTCOME_NUMBERS];
	outcome_read_numbers(stored, runs, row, numbers);
	if (stored->cause < 0) {
		estimate_cause(&run, numbers);
	}
	const bool has_failed = run.verdict == VERDICT_FAILED;
	cells[WARMUP].real = has_failed ? (double)NAN : 0;
	cells[OVERLOADED].integer = has_failed ? -1 : run.overloaded;
	cells[TRAFFIC].real = bytes_per_item(stored->schema, runs, row);
	cells[EVIDENCE].string = evidence_name(estimated_evidence(&run, numbers));
	cells[CAUSE].string = cause_name(run.left.cause);
	cells[MISSING].string = run.missing;
	cells[SURE].real = has_failed ? (double)NAN : run.left.is_sure;
	cells[DIVERGED].real = has_failed ? (double)NAN : run.left.has_diverged;
	cells[EMPTY].integer = has_failed ? -1 : (int64_t)run.left.n_empty;
	for (size_t i = NEVER_ESTIMATED; i < OUTCOME_COLUMNS; i++) {
		cells[i] = outcome_columns[i].type == COLUMN_STRING ? (union cell){.string = ""} : (union cell){.real = NAN};
	}
}

bool older_outcomes_add(const struct table_schema *schema, const struct block *runs, struct table_schema *new_schema,
	struct block *new_runs)
{
	struct outcome_columns stored = outcome_columns_of(schema);
	const size_t n_stored = schema->n_columns;
	struct column *columns = memory_zeroed(n_stored + OUTCOME_COLUMNS, sizeof(*columns));
	memcpy(columns, schema->columns, n_stored * sizeof(*columns));
	char names[OUTCOME_COLUMNS][32];
	size_t added[OUTCOME_COLUMNS], n_added = 0;
	for (size_t i = 0; i < OUTCOME_COLUMNS; i++) {
		if (is_needed(&stored, i)) {
			const char *name = outcome_columns[i].name;
			snprintf(names[i], sizeof(names[i]), "%s%s", schema_find(schema, name) >= 0 ? YIELDED_PREFIX : "", name);
			columns[n_stored + n_added] = outcome_columns[i];
			columns[n_stored + n_added].name = names[i];
			added[n_added++] = i;
		}
	}
	if (n_added > 0) {
		*new_schema = schema_copy(&(struct table_schema){.n_columns = n_stored + n_added, .columns = columns});
	}
	free(columns);
	if (n_added == 0) {
		return false;
	}
	/* The estimates must not read a user's KPI either. */
	for (size_t i = OUTCOME_SURE; i < OUTCOME_NUMBERS; i++) {
		stored.numbers[i] = stored.cause < 0 || stored.numbers[i] < stored.notes ? -1 : stored.numbers[i];
	}
	union cell *cells = memory_zeroed(new_schema->n_columns, sizeof(*cells)), estimates[OUTCOME_COLUMNS];
	for (size_t row = 0; row < runs->n_rows; row++) {
		estimate(&stored, runs, row, estimates);
		for (size_t i = 0; i < new_schema->n_columns; i++) {
			cells[i] = i < n_stored ? block_get(runs, schema, row, i) : estimates[added[i - n_stored]];
		}
		block_append(new_runs, new_schema, cells);
	}
	free(cells);
	return true;
}
