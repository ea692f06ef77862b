/* KPIs of Gasper only. */
#include "keys.h"

#include <math.h>

/* The mean over all honest validators and the epochs that they know to be justified or final. */
static double mean(const struct measured *run, bool final)
{
	double sum = 0;
	uint64_t n = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		const struct gasper *gasper = gasper_of(&run->nodes[i]);
		if (!run->nodes[i].byzantine) {
			sum += final ? gasper->finality_s : gasper->justification_s;
			n += final ? gasper->n_finalized : gasper->n_justified;
		}
	}
	return n == 0 ? (double)NAN : sum / (double)n;
}

static double finality_mean(const struct measured *run)
{
	return mean(run, true);
}

static double justification_mean(const struct measured *run)
{
	return mean(run, false);
}

/* The overdue epochs at the honest validator that lacks most. A validator that is down waits for none. */
static double missing_epochs(const struct measured *run, bool final)
{
	const struct gasper_settings *settings = gasper_settings_of(run->nodes);
	const double epoch_s = sim_time_to_s(
		gasper_begins(settings, (uint64_t)settings->slots) - gasper_begins(settings, 0));
	const double usual_s = mean(run, final);
	double most = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		const struct gasper *gasper = gasper_of(&run->nodes[i]);
		const uint64_t next = 1 + (final ? gasper->finalized.epoch : gasper->justified.epoch);
		const double waited_s = sim_time_to_s(
			gasper_time(&run->nodes[i]) - gasper_begins(settings, next * (uint64_t)settings->slots));
		if (!run->nodes[i].byzantine && run->nodes[i].alive && kpi_wait_is_overdue(waited_s, usual_s)) {
			most = fmax(most, ceil(waited_s / epoch_s));
		}
	}
	return most;
}

static double unfinalized(const struct measured *run)
{
	return fmax(missing_epochs(run, true), missing_epochs(run, false)); /* finality needs the justification */
}

static double unjustified(const struct measured *run)
{
	return missing_epochs(run, false);
}

static double finalized_epoch(const struct measured *run)
{
	uint64_t epoch = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		const struct gasper *gasper = gasper_of(&run->nodes[i]);
		epoch = !run->nodes[i].byzantine && gasper->finalized.epoch > epoch ? gasper->finalized.epoch : epoch;
	}
	return (double)epoch;
}

/* The heads that are in no other validator's chain. */
static double heads(const struct measured *run)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		const struct nakamoto_block *tip = nakamoto_of(&run->nodes[i])->tip;
		bool counts = !run->nodes[i].byzantine;
		for (uint32_t k = 0; k < run->n_validators && counts; k++) {
			const struct nakamoto_block *other = nakamoto_of(&run->nodes[k])->tip;
			counts = run->nodes[k].byzantine || (other == tip ? k >= i : nakamoto_fork(other, tip) != tip);
		}
		n += counts;
	}
	return n;
}

/* For the longest chain that an honest validator follows. */
static double honest_stale_rate(const struct measured *run)
{
	const struct nakamoto_block *end = NULL;
	uint64_t n = 0, n_kept = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		const struct nakamoto *chain = nakamoto_of(&run->nodes[i]);
		if (!run->nodes[i].byzantine) {
			end = end == NULL || chain->tip->height > end->height ? chain->tip : end;
			n += chain->n_found;
		}
	}
	for (; end != NULL && end->parent != NULL; end = end->parent) {
		n_kept += !run->nodes[end->miner].byzantine;
	}
	n_kept += end == NULL ? 0 : end->height; /* blocks are forgotten only in runs without attackers */
	return n == 0 ? (double)NAN : 1 - (double)n_kept / (double)n;
}

static double head_changes(const struct measured *run)
{
	uint64_t n = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		n += run->nodes[i].byzantine ? 0 : gasper_of(&run->nodes[i])->n_changes;
	}
	return (double)n;
}

/* KPIs of `keys`. */

/* For the longest chain that a node follows. */
static double participation(const struct measured *run)
{
	const struct gasper_settings *settings = gasper_settings_of(run->nodes);
	const struct nakamoto_block *end = nakamoto_of(run->nodes)->tip;
	for (uint32_t i = 1; i < run->n_validators; i++) {
		const struct nakamoto_block *tip = nakamoto_of(&run->nodes[i])->tip;
		end = tip->height > end->height ? tip : end;
	}
	uint64_t n_due = keys_due(settings, gasper_block_of(end)->slot);
	return n_due == 0 ? (double)NAN : (double)gasper_block_of(end)->n_keys_counted / (double)n_due;
}

static double reach(const struct mesh_arrivals *arrivals)
{
	return arrivals->n_wanted == 0 ? (double)NAN : (double)arrivals->since_begin.n / (double)arrivals->n_wanted;
}

/* Defines a KPI by an expression of `keys`. */
#define OF_KEYS(name, expression) \
	static double name(const struct measured *run) \
	{ \
		const struct keys *keys = keys_of(run->nodes); \
		return keys == NULL ? (double)NAN : (expression); \
	}

OF_KEYS(block_delay_p50, mesh_quantile_s(&keys->blocks.since_published, .5))
OF_KEYS(block_delay_p95, mesh_quantile_s(&keys->blocks.since_published, .95))
OF_KEYS(block_arrival_p95, mesh_quantile_s(&keys->blocks.since_begin, .95))
OF_KEYS(attestation_delay_mean, mesh_mean_s(&keys->attestations.since_published))
OF_KEYS(attestation_delay_p95, mesh_quantile_s(&keys->attestations.since_published, .95))
OF_KEYS(attestation_arrival_p95, mesh_quantile_s(&keys->attestations.since_begin, .95))
OF_KEYS(aggregate_arrival_p95, mesh_quantile_s(&keys->aggregates.since_begin, .95))
OF_KEYS(attestation_reach, reach(&keys->attestations))
OF_KEYS(aggregate_reach, reach(&keys->aggregates))

const struct kpi_table gasper_kpis[] = {
	{
		.kpis = (const struct kpi[]){NAKAMOTO_KPI_STALE_RATE,
			{KPI(SHARE, "honest_stale_rate", "honest blocks left out", honest_stale_rate), .traits = KPI_OF_SYSTEM,
				.shown = {.heading = "left out", .decimals = 4, .not_zero = true},
				.help = "fraction of honest blocks that are not in the final chain"},
			{KPI(TIME, "justification_mean_s", "mean time to justification", justification_mean),
				.covers = COVERS_EVENTS,
				.event = &(const struct kpi_event){unjustified, .name = "the justification of an overdue epoch"},
				.help =
					"mean time to justify a checkpoint, measured from the start of an epoch until an honest validator "
					"knows that this epoch's checkpoint, or a later one, is justified"},
			{KPI(TIME, "finality_mean_s", "mean time to finality", finality_mean), .covers = COVERS_EVENTS,
				.event = &(const struct kpi_event){unfinalized, .name = "the finality of an overdue epoch"},
				.help =
					"mean time to finality, measured from the start of an epoch until an honest validator knows that "
					"this epoch's checkpoint is final. Epochs that are not final at the end of the run are left out"},
			{KPI(COUNT, "finalized_epoch", "last final epoch", finalized_epoch), .covers = COVERS_ALL,
				.more_is_better = true, .shown = {.heading = "final", .decimals = 0},
				.help = "latest epoch whose checkpoint an honest validator considers final"},
			{KPI(COUNT, "heads", "heads", heads), .covers = COVERS_ALL, .shown = {.heading = "heads", .decimals = 1},
				.help = "number of different chain heads among honest validators at the end of the run"},
			{KPI(COUNT, "head_changes", "changes of branch", head_changes), .covers = COVERS_ALL,
				.help = "number of times that honest validators switched to another branch"},
			{KPI(SHARE, "vote_participation", "participation", participation), .traits = KPI_OF_SYSTEM,
				.view = VIEW_RUN, .more_is_better = true,
				.shown = {.heading = "votes", .decimals = 4, .not_zero = true},
				.help = "fraction of the expected votes (attestations) that the longest chain includes and counts "
						"towards its checkpoints. A vote is expected if it was due before the chain's last block. "
						"Measured only for the protocol `gasper`, and only if `protocol.keys` is above 0"},
			{KPI(TIME, "block_delay_p50_s", "median delay of blocks", block_delay_p50),
				.help = "median propagation delay of a block, from its publication until another node has it. Measured "
						"only for the protocol `gasper`, and only if `protocol.keys` is above 0"},
			{KPI(TIME, "block_delay_p95_s", "95th percentile of the delay of blocks", block_delay_p95),
				.shown = {.heading = "block p95 s", .decimals = 3, .not_zero = true},
				.help =
					"95th percentile of a block's propagation delay, from its publication until another node has it. "
					"Measured only for the protocol `gasper`, and only if `protocol.keys` is above 0"},
			{KPI(TIME, "block_arrival_p95_s", "95th percentile of the arrival of blocks", block_arrival_p95),
				.help = "95th percentile of a block's arrival time at a node, measured from the start of its slot. "
						"Measured only for the protocol `gasper`, and only if `protocol.keys` is above 0"},
			{KPI(TIME, "attestation_delay_mean_s", "mean delay of attestations", attestation_delay_mean),
				.shown = {.heading = "vote s", .decimals = 3, .not_zero = true},
				.help =
					"mean propagation delay of an attestation, from its publication until another node of its subnet "
					"has it. Measured only for the protocol `gasper`, and only if `protocol.keys` is above 0"},
			{KPI(TIME, "attestation_delay_p95_s", "95th percentile of the delay of attestations",
				 attestation_delay_p95),
				.help =
					"95th percentile of an attestation's propagation delay, from its publication until another node "
					"of its subnet has it. Measured only for the protocol `gasper`, and only if `protocol.keys` is "
					"above 0"},
			{KPI(TIME, "attestation_arrival_p95_s", "95th percentile of the arrival of attestations",
				 attestation_arrival_p95),
				.help = "95th percentile of an attestation's arrival time at a node of its subnet, measured from the "
						"start of the slot. Measured only for the protocol `gasper`, and only if `protocol.keys` is "
						"above 0"},
			{KPI(TIME, "aggregate_arrival_p95_s", "95th percentile of the arrival of aggregates",
				 aggregate_arrival_p95),
				.help = "95th percentile of the arrival time of an aggregated attestation at a node, measured from the "
						"start of the slot. Measured only for the protocol `gasper`, and only if `protocol.keys` is "
						"above 0"},
			{KPI(SHARE, "attestation_reach", "reach of attestations", attestation_reach), .traits = KPI_OF_SYSTEM,
				.more_is_better = true,
				.help =
					"mean fraction of a subnet's other nodes that had received an attestation by the end of the run. "
					"Measured only for the protocol `gasper`, and only if `protocol.keys` is above 0"},
			{KPI(SHARE, "aggregate_reach", "reach of aggregates", aggregate_reach), .traits = KPI_OF_SYSTEM,
				.more_is_better = true,
				.help = "mean fraction of nodes that had received an aggregated attestation by the end of the run. "
						"Measured only for the protocol `gasper`, and only if `protocol.keys` is above 0"},
			{0}},
		.view = VIEW_HONEST,
	},
	{0}};
