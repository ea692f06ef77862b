/* The memory of a run, and its limits: lab/memory_limit.h. */
#include "clients/clients.h"
#include "replicas/replicas.h"
#include "clients/transaction_store.h"
#include "clients/item_arrivals.h"
#include "lab.h"
#include "environment.h"
#include "measure/measure.h"
#include "measure/outages.h"
#include "groups/groups.h"
#include "membership/membership.h"
#include "progress.h"
#include "replicas/retention.h"
#include "base/poison.h"
#include "watch/watch.h"

#define MIB 1048576.0

static uint64_t protocol_bytes(const struct lab *lab)
{
	uint64_t bytes = 0;
	for (uint32_t i = 0; i < lab->world.n_validators && lab->protocol->bytes != NULL; i++) {
		bytes += lab->protocol->bytes(&lab->world.nodes[i]);
	}
	return bytes;
}

static uint64_t other_bytes(const struct lab *lab)
{
	uint64_t bytes = world_memory(&lab->world);
	bytes += environment_bytes(lab);
	bytes += transactions_bytes(lab) + clients_bytes(lab) + replicas_bytes(lab);
	bytes += (lab->items->n - lab->items->first) * sizeof(*lab->items->all);
	bytes += watch_bytes(lab) + outages_bytes(lab->outages);
	return bytes + measure_bytes(lab);
}

uint64_t memory_held(const struct lab *lab)
{
	return other_bytes(lab) + protocol_bytes(lab);
}

/* With many validators, checks are frequent. Asking each validator in each check would add n^2 to the time of an event. */
#define RECOUNT_EVENTS 8 /* for each validator */

static uint64_t memory_lately_held(struct lab *lab)
{
	if (lab->world.events >= lab->ending.recount_at) {
		lab->ending.protocol_bytes = protocol_bytes(lab);
		lab->ending.recount_at = lab->world.events + RECOUNT_EVENTS * (uint64_t)lab->world.n_validators;
	}
	return other_bytes(lab) + lab->ending.protocol_bytes;
}

/* Rare enough to cost nothing, frequent enough that little can grow in between: an event sends at most one copy to
 * each node. */
#ifdef SIM_POISONS
#define CHECK_EVENTS_MAX 64 /* discarded memory is poisoned, so that a later use is found soon */
#else
#define CHECK_EVENTS_MAX 16384
#endif
/* Protocols that discard old instances themselves are notified often, while those are still in the processor's cache.
 *  */
#define CHECK_EVENTS_MAX_ASKED 1024

/* A discarded gradient makes room for a new one, which would otherwise need fresh pages. */
#define CHECK_NUMBERS (UINT64_C(1) << 21) /* events between checks, times the length of a gradient */

static uint64_t events_between_checks(const struct lab *lab)
{
	uint64_t n = (UINT64_C(1) << 20) / lab->world.n_nodes;
	if (lab->app != NULL && lab->app->numbers != NULL) {
		uint64_t with_gradients = CHECK_NUMBERS / (lab->app->numbers(lab->scenario->workload.settings) + UINT64_C(1));
		n = with_gradients < n ? with_gradients : n;
	}
	uint64_t most = lab->protocol->settled == NULL && lab->world.executed_asked ? CHECK_EVENTS_MAX_ASKED
																				: CHECK_EVENTS_MAX;
	most = most < CHECK_EVENTS_MAX ? most : CHECK_EVENTS_MAX;
	n = n < 16 ? 16 : n > most ? most : n;
	/* A check visits each source, which has far fewer events than a voter. */
	return has_fixed_voters(lab) && n < lab->world.n_nodes ? lab->world.n_nodes : n;
}

void memory_check(struct lab *lab)
{
	progress_tell(lab);
	struct world *world = &lab->world;
	int64_t bound = lab->scenario->stop.memory_bytes;
	uint64_t events_max = (uint64_t)lab->scenario->stop.events;
	discard_old_state(lab);
	membership_settle(lab);
	groups_settle(lab);
	uint64_t bytes = memory_lately_held(lab);
	if (bound >= 0 && bytes > (uint64_t)bound) {
		end_run(lab, VERDICT_LIMIT, "memory %.6g MiB", (double)bound / MIB);
		return;
	}
	const struct memory_allowance *all = &lab->ending.allowance;
	if (all->bytes_max > 0 && bound != INT64_MAX && bytes > all->bytes_max / all->n_jobs) {
		uint64_t taken = memory_resident();
		if (taken > all->bytes_max) {
			note_list_put(&lab->measure->findings.notes, NOTE("machine-memory"));
			end_run(lab, VERDICT_LIMIT,
				"memory: this run uses %.6g MiB, and the whole program %.6g MiB; the limit on this machine is %.6g MiB",
				(double)bytes / MIB, (double)taken / MIB, (double)all->bytes_max / MIB);
			return;
		}
	}
	uint64_t next = events_between_checks(lab);
	next = world->events > UINT64_MAX - next ? UINT64_MAX : world->events + next;
	world->settings.events_max = next < events_max ? next : events_max;
}
