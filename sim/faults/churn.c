/* Churn: links that change, in networks with a topology. */
#include "fault_common.h"

static const struct param params[] = {
	{PARAM(DURATION, "every", struct fault_churn, every_ns), RANGE(SIM_TIMER_MIN, 1e18), .fallback = "10 s",
		.unit = "s",
		.help = "mean time between two attempts to rewire the topology; the times are exponentially distributed. In "
				"each attempt, two random links swap their endpoints. Nothing changes if the two links share a "
				"validator, if one of the new links already exists, or if the network would become disconnected"},
	FAULT_WINDOW(struct fault_churn),
	PARAM_END,
};

struct churn {
	const struct fault_churn *settings;
	struct random_stream stream;
	bool open, *acted;
};

/* Replaces one of u's peers by another, and keeps their order. O(peers). */
static void replace(const struct links *links, uint32_t u, uint32_t old, uint32_t new)
{
	uint32_t *peers = &links->peers[links->first[u]], n = links->first[u + 1] - links->first[u], at = 0;
	while (peers[at] != old) {
		at++;
	}
	for (; at + 1 < n && peers[at + 1] < new; at++) {
		peers[at] = peers[at + 1];
	}
	for (; at > 0 && peers[at - 1] > new; at--) {
		peers[at] = peers[at - 1];
	}
	peers[at] = new;
}

/* Replaces the links u-v and x-y by u-x and v-y. The delays of the old links stay with u and with y. */
static void exchange(const struct links *links, uint32_t u, uint32_t v, uint32_t x, uint32_t y)
{
	links_move_delay(links, u, v, u, x);
	links_move_delay(links, x, y, v, y);
	replace(links, u, v, x);
	replace(links, v, u, y);
	replace(links, x, y, u);
	replace(links, y, x, v);
}

static uint32_t some_peer(struct churn *churn, const struct links *links, uint32_t u)
{
	return links->peers[links->first[u] + random_below(&churn->stream, links->first[u + 1] - links->first[u])];
}

/* Two random links exchange their ends, so that all validators keep their number of peers. If the two chosen
 * links do not allow it, nothing changes this time. */
static void change_links(struct world *world, void *context, uint64_t argument)
{
	struct churn *churn = context;
	const struct links *links = world->links;
	if (!churn->open) {
		return;
	}
	uint32_t u = (uint32_t)random_below(&churn->stream, world->n_validators), v = some_peer(churn, links, u);
	uint32_t x = (uint32_t)random_below(&churn->stream, world->n_validators), y = some_peer(churn, links, x);
	if (u != x && u != y && v != x && v != y && !world_linked(world, u, x) && !world_linked(world, v, y)) {
		exchange(links, u, v, x, y);
		world_links_change(world);
		if (links_first_apart(links, world->n_validators) < world->n_validators) {
			exchange(links, u, x, v, y);
		} else {
			*churn->acted = true;
		}
	}
	double gap_ns = (double)churn->settings->every_ns * random_exponential(&churn->stream);
	sim_time next = gap_ns < 9e18 ? sim_time_add(world->now, (sim_time)gap_ns + 1) : SIM_NEVER;
	world_call_at(world, next, change_links, churn, 0);
}

static void change(struct world *world, void *context, bool begins)
{
	struct churn *churn = context;
	churn->open = begins;
	if (begins) {
		change_links(world, churn, 0);
	}
}

static void schedule(struct world *world, const void *settings, uint32_t index)
{
	struct churn *churn = arena_new(&world->arena, struct churn);
	churn->settings = settings;
	churn->acted = &world->faults_acted[index];
	world_key(world, &churn->stream.key, RANDOM_FAULT, (uint64_t)1 << 62 | index);
	if (world->links != NULL) {
		world->links->may_change = true;
		fault_window_schedule(
			world, &(struct fault_window){.common = settings, .name = "churn", .change = change, .state = churn});
	}
}

const struct fault fault_churn = {
	.plugin = {PLUGIN("churn", params, struct fault_churn),
		.summary = "the topology changes over time, because random links between validators are replaced by new ones",
		.finish = fault_finish_window, .when = "network.topology != full",
		.facts = "replaces links, loses messages, works with one replica"},
	.schedule = schedule,
	.idle_reason = "no links of the topology could be rewired",
};
