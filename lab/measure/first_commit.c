/* KPIs that end when the first honest validator commits a request, as the benchmarks of Narwhal and HotStuff measure.
 *
 * They cost a pass over each instance, so only runs with a mempool or with `kpi.first_commit` have them. The warm-up may be
 * unknown until the end, so each instance keeps a sample. */
#include "clients/item_arrivals.h"
#include "kpis.h"
#include "measure.h"
#include "replicas/replicas.h"
#include "watch/watch.h"

#define AHEAD 16 /* requests are prefetched, since those of a batch may lie far apart */

/* The requests that one instance has committed for the first time. */
struct commit_sample {
	sim_time committed_ns;
	sim_time proposed_ns; /* SIM_NEVER: unknown */
	double latencies_ns;  /* their sum */
	uint32_t n;
};

struct first_commits {
	struct commit_sample *samples;
	size_t n, capacity;
	void (*committed)(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch);
};

/* A repeated request counts from its first sending, which is the arrival of its item. */
static sim_time sent_ns(const struct lab *lab, const struct transaction *transaction)
{
	bool has_item = transaction->sent_anew && transaction->item >= lab->items->first &&
		transaction->item < lab->items->n && lab->app->has_clients;
	return has_item ? item_of(lab, transaction->item)->arrived : transaction->sent_at;
}

static void add_sample(struct lab *lab, uint64_t instance, const struct batch *batch)
{
	const struct transactions *transactions = lab->transactions;
	struct commit_sample sample = {lab->world.now, watch_instance(lab, instance)->proposed_at};
	for (uint32_t i = 0; i < batch->n; i++) {
		transaction_id id = batch->transactions[i];
		if (i + AHEAD < batch->n && batch->transactions[i + AHEAD] >= transactions->first) {
			__builtin_prefetch(&transaction_of(lab, batch->transactions[i + AHEAD])->sent_at, 1);
			__builtin_prefetch(&transaction_of(lab, batch->transactions[i + AHEAD])->committed, 1);
		}
		struct transaction *transaction = id >= transactions->first && id < transactions->n ? transaction_of(lab, id)
																							: NULL;
		if (transaction != NULL && !transaction->committed) {
			transaction->committed = true;
			if (lab->replicas->shares_execution && !transaction->answered) {
				transaction->instance = instance;
			}
			sample.latencies_ns += (double)(lab->world.now - sent_ns(lab, transaction));
			sample.n++;
		}
	}
	struct first_commits *commits = lab->measure->first_commits;
	watch_instance(lab, instance)->is_news = sample.n > 0;
	if (sample.n > 0) {
		commits->samples = arena_grow(
			&lab->world.arena, commits->samples, sizeof(sample), commits->n, commits->n + 1, &commits->capacity);
		commits->samples[commits->n++] = sample;
	}
}

/* Where finality is probabilistic, another batch may take the place of the first one. */
static void committed(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	struct lab *lab = lab_of(node);
	const struct instance_record *record = watch_instance(lab, instance);
	bool is_new = !record->committed || (lab->replicas->revocable && record->batch->digest != batch->digest);
	lab->measure->first_commits->committed(node, instance, view, batch);
	if (is_new && !node->byzantine) {
		add_sample(lab, instance, batch);
	}
}

void first_commits_start(struct lab *lab, struct host_ops *ops)
{
	lab->measure->first_commits = arena_new(&lab->world.arena, struct first_commits);
	lab->measure->first_commits->committed = ops->committed;
	ops->committed = committed;
}

struct commit_sums {
	double n, latencies_ns;
	double n_proposed, commits_ns; /* of the requests whose proposal is known */
};

/* The sums of the samples after the warm-up, up to a time. */
static struct commit_sums sums_until(const struct lab *lab, sim_time until_ns)
{
	const struct first_commits *commits = lab->measure->first_commits;
	struct commit_sums sums = {0};
	for (size_t i = 0; commits != NULL && i < commits->n; i++) {
		const struct commit_sample *sample = &commits->samples[i];
		if (sample->committed_ns < lab->measure->warmup.until_ns || sample->committed_ns > until_ns) {
			continue;
		}
		sums.n += sample->n;
		sums.latencies_ns += sample->latencies_ns;
		if (sample->proposed_ns != SIM_NEVER) {
			sums.n_proposed += sample->n;
			sums.commits_ns += (double)(sample->committed_ns - sample->proposed_ns) * sample->n;
		}
	}
	return sums;
}

static double first_commit_latency(const struct measured *run)
{
	struct commit_sums sums = sums_until(run->lab, SIM_NEVER);
	return ratio(sums.latencies_ns, sums.n) / (double)SIM_SECOND;
}

static double first_commit_consensus(const struct measured *run)
{
	struct commit_sums sums = sums_until(run->lab, SIM_NEVER);
	return ratio(sums.commits_ns, sums.n_proposed) / (double)SIM_SECOND;
}

static double first_commit_throughput(const struct measured *run)
{
	sim_time from_ns = steady_from(run->lab), until_ns = steady_until(run->lab);
	if (run->lab->measure->first_commits == NULL || run->lab->items->n == 0 || until_ns <= from_ns) {
		return real_nan();
	}
	return sums_until(run->lab, until_ns).n * (double)run->lab->common->bundle / sim_time_to_s(until_ns - from_ns);
}

const struct kpi_table first_commit_kpis = {
	.kpis =
		(const struct kpi[]){
			{KPI(TIME, "first_commit_latency_s", "mean latency until the first commit", first_commit_latency),
				.shown = {.heading = "1st commit ms", .scale = 1e3, .decimals = 3},
				.help = "mean time from a request to its first commit by any honest validator, excluding the `warmup`. "
						"Published benchmarks call this the end-to-end latency. Measured only with `mempool` or "
						"`kpi.first_commit`"},
			{KPI(TIME, "first_commit_consensus_s", "mean time from proposal to first commit", first_commit_consensus),
				.help =
					"mean time from a proposal to its first commit by any honest validator, averaged over requests. "
					"Published benchmarks call this the consensus latency. See also `first_commit_latency_s`"},
			{KPI(VALUE, "first_commit_per_s", "throughput of first commits", first_commit_throughput),
				.covers = COVERS_ALL, .traits = KPI_RATE, .unit = "1/s", .more_is_better = true,
				.help = "requests committed per second by at least one honest validator, over the same period as "
						"`steady_throughput_per_s`. See also `first_commit_latency_s`"},
			{0}},
	.view = VIEW_HONEST,
};
