/* KPIs of a mempool: its batches, and the load of its workers. Only files of scenarios with a mempool have them. */
#include "engine/workers.h"
#include "kpis.h"
#include "mempool/mempool.h"

static const struct mempool *mempool_of(const struct measured *run)
{
	static const struct mempool none;
	return run->lab->mempool != NULL ? run->lab->mempool : &none;
}

KPI_IS(batches, mempool_of(run)->n_digests_committed)
KPI_IS(batch_requests_mean, ratio((double)mempool_of(run)->n_requests, (double)mempool_of(run)->n_batches))
KPI_IS(batch_quorum_mean, total_mean_s(&mempool_of(run)->acknowledged))
KPI_IS(batches_fetched, mempool_of(run)->n_fetched)

static double busiest(const struct measured *run, double (*share)(const struct world *, uint32_t, uint32_t))
{
	const struct mempool *mempool = run->lab->mempool;
	if (mempool == NULL) {
		return real_nan();
	}
	double most = 0;
	for (uint32_t v = 0; v < run->n_validators; v++) {
		for (uint32_t w = 0; w < mempool->settings->n_workers; w++) {
			most = fmax(most, share(&run->lab->world, v, w));
		}
	}
	return most;
}

KPI_IS(worker_processor_busy, busiest(run, worker_busy_share))
KPI_IS(worker_card_busy, busiest(run, worker_card_busy_share))

const struct kpi_table mempool_kpis = {
	.kpis = (const struct kpi[]){{KPI(COUNT, "batches", "batches", batches), .covers = COVERS_ALL,
									 .neither_is_better = true,
									 .help = "number of mempool batches whose digests were committed"},
		{KPI(VALUE, "batch_requests_mean", "requests in a batch", batch_requests_mean), .neither_is_better = true,
			.traits = KPI_OF_SYSTEM, .help = "mean number of requests in a mempool batch"},
		{KPI(TIME, "batch_quorum_mean_s", "mean time to a batch's quorum", batch_quorum_mean),
			.help =
				"mean time until a mempool batch is acknowledged by a quorum, measured from when the batch is sealed"},
		{KPI(COUNT, "batches_fetched", "batches fetched", batches_fetched), .covers = COVERS_ALL,
			.shown = {.heading = "fetched", .decimals = 1, .not_zero = true},
			.help =
				"number of mempool batches that had to be fetched, because a validator needed them for execution but "
				"did not have them"},
		{KPI(SHARE, "worker_processor_busy", "time in which a worker's CPU is busy", worker_processor_busy),
			.traits = KPI_OF_SYSTEM | KPI_UTILISATION,
			.help = "CPU utilisation of the busiest mempool worker, as a fraction of the run's time"},
		{KPI(SHARE, "worker_card_busy", "time in which a worker's network interface is busy", worker_card_busy),
			.traits = KPI_OF_SYSTEM | KPI_UTILISATION,
			.help = "network utilisation of the busiest mempool worker: the fraction of time for which its network "
					"interface was busy, sending or receiving, whichever is higher"},
		{0}},
	.view = VIEW_RUN,
};
