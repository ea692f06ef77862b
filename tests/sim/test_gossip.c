/* What is said to all where it goes from peer to peer; and the shapes of the networks on which it does. */
#include "faults.h"

#define DELAY 10

static const struct plugin *plugin_named(const struct plugin *const *plugin, const char *name)
{
	while (strcmp((*plugin)->name, name) != 0) {
		plugin++;
	}
	return *plugin;
}

struct shape_of {
	int64_t number;
	double real;
};

static struct host *make(uint32_t n, const char *topology, const struct shape_of *shape, struct gossip_settings *gossip)
{
	struct world_settings settings = host_settings(n, HOST_CONSTANT(DELAY));
	settings.seed = 7;
	settings.topology = (const void *)plugin_named(builtin_topologies, topology);
	settings.topology_settings = shape;
	settings.gossip = gossip;
	return host_create(&settings);
}

static struct gossip_settings push = {.fanout = INT64_MAX};

/* A ring of 7: both ways around, three steps. Each hears it once, of whom it is from. The first sends two, those on the
 * way one each, and the last two each other's. */
TEST(once_each)
{
	const struct shape_of reach = {1, 0};
	struct host *host = make(7, "ring", &reach, &push);
	host_send(host, 2, NODE_NONE, KIND, 100, 5);
	world_run(&host->world);
	host_assert_traced(host, {10, TRACE_MESSAGE, 1, 2, KIND, 5}, {10, TRACE_MESSAGE, 3, 2, KIND, 5},
		{20, TRACE_MESSAGE, 0, 2, KIND, 5}, {20, TRACE_MESSAGE, 4, 2, KIND, 5}, {30, TRACE_MESSAGE, 6, 2, KIND, 5},
		{30, TRACE_MESSAGE, 5, 2, KIND, 5});
	assert_int_equal(host->world.traffic->counts.messages[CLASS_AGREEMENT], 2 + 4 + 2);
	assert_int_equal(host->world.traffic->counts.bytes[CLASS_AGREEMENT], 800);
	host_destroy(host);
}

/* Announced, asked for and sent: three ways a step, and the message itself once for each. */
TEST(lazily)
{
	const struct shape_of reach = {1, 0};
	struct gossip_settings lazy = {.fanout = INT64_MAX, .push = GOSSIP_PUSH_LAZY};
	struct host *host = make(7, "ring", &reach, &lazy);
	host_send(host, 2, NODE_NONE, KIND, 1000, 5);
	world_run(&host->world);
	assert_int_equal(host->n, 6);
	assert_int_equal(host->trace[5].at, 3 * 3 * DELAY);
	assert_int_equal(host->world.traffic->counts.bytes[CLASS_AGREEMENT], 6 * 1000 + (8 + 6) * 64);
	host_destroy(host);
}

/* Each link carries one announcement. The one between the last two has no effect: it is counted, but is no event. */
TEST(as_in_bitcoin)
{
	const struct shape_of reach = {1, 0};
	struct gossip_settings bitcoin = {.fanout = INT64_MAX, .push = GOSSIP_PUSH_BITCOIN};
	struct host *host = make(7, "ring", &reach, &bitcoin);
	host_send(host, 2, NODE_NONE, KIND, 1000, 5);
	world_run(&host->world);
	assert_int_equal(host->n, 6);
	assert_int_equal(host->trace[5].at, 3 * 3 * DELAY);
	assert_int_equal(host->world.traffic->counts.bytes[CLASS_AGREEMENT], 6 * 1000 + (7 + 6) * 64);
	assert_int_equal(host->world.events, 3 * 6);
	host_destroy(host);
}

static void crash(struct world *world, void *context, uint64_t whom)
{
	(void)context;
	world_crash(world, (uint32_t)whom);
}

/* In a ring of 4, validators 1 and 3 announce to 2, which asks 1. If 1 fails before it answers, 2 asks 3 after the timeout. */
TEST(next_announcer_after_a_timeout)
{
	const struct shape_of reach = {1, 0};
	for (int i = 0; i < 4; i++) {
		struct gossip_settings gossip = {.fanout = INT64_MAX, .push = i < 2 ? GOSSIP_PUSH_LAZY : GOSSIP_PUSH_BITCOIN};
		struct host *host = make(4, "ring", &reach, &gossip);
		bool needed = i % 2 == 0;
		host->world.has_faults = true;
		world_call_at(&host->world, 4 * DELAY + 5, crash, NULL, needed ? 1 : 3);
		host_send(host, 0, NODE_NONE, KIND, 100000, 5);
		world_run(&host->world);
		assert_int_equal(host->trace[host->n - 1].at, 6 * DELAY + (needed ? 2 * DELAY + SIM_MS : 0));
		assert_int_equal(host->world.traffic->counts.bytes[CLASS_AGREEMENT] / 100000, 3);
		host_destroy(host);
	}
}

/* Many, one after the other and at once: memory is used again, and a copy that comes late brings nothing. */
TEST(many)
{
	const struct shape_of degree = {4, 0};
	struct host *host = make(50, "random-regular", &degree, &push);
	for (uint64_t i = 0; i < 500; i++) {
		host_send_at(host, (sim_time)(i * 7), (uint32_t)(i % 50), NODE_NONE, KIND, 1, i);
	}
	world_run(&host->world);
	assert_int_equal(host->n, 500 * 49);
	uint32_t heard[500] = {0};
	for (size_t i = 0; i < host->n; i++) {
		assert_int_equal(host->trace[i].from, host->trace[i].instance % 50);
		heard[host->trace[i].instance]++;
	}
	for (int i = 0; i < 500; i++) {
		assert_int_equal(heard[i], 49);
	}
	host_destroy(host);
}

/* To three of its eight peers: nearly all have it; as many as are still without it when each tells two more on average:
 * x = exp(-3 (1 - x)), about 6 %, less where peers are few. */
TEST(some_peers)
{
	const struct shape_of degree = {8, 0};
	struct gossip_settings three = {.fanout = 3};
	struct host *host = make(2000, "random-regular", &degree, &three);
	assert_true(node_may_miss(&host->world.nodes[0])); /* a protocol must ask for what it lacks */
	host_send(host, 0, NODE_NONE, KIND, 1, 0);
	world_run(&host->world);
	assert_in_range(host->n, 1880, 1990);
	assert_true(host->world.traffic->counts.messages[CLASS_AGREEMENT] <= 3 * 2000);
	host_destroy(host);
}

/* The spread among 10,000 with eight peers each. Of links' far ends the share q of those who have not had it follows
 * q' = (1 - 1/n) q^(d-1), and of all (1 - 1/n) q^d: a branching process that meets itself (Newman, Networks, 2010). */
TEST(the_known_curve)
{
	enum { N = 10000, D = 8 };
	const struct shape_of degree = {D, 0};
	struct host *host = make(N, "random-regular", &degree, &push);
	host_send(host, 0, NODE_NONE, KIND, 1, 0);
	world_run(&host->world);
	assert_int_equal(host->n, N - 1);
	double q = 1 - 1. / N, without = 1;
	size_t had = 1, at = 0;
	for (sim_time step = 1; step <= 8; step++) {
		for (; at < host->n && host->trace[at].at <= step * DELAY; at++) {
			had++;
		}
		without = (1 - 1. / N) * pow(q, D);
		q = (1 - 1. / N) * pow(q, D - 1);
		print_message("%d: %zu have it, %.0f by theory\n", (int)step, had, N * (1 - without));
		assert_true(fabs((double)had - N * (1 - without)) < .05 * (double)had + 3);
	}
	host_destroy(host);
}

static uint32_t degree_of(const struct links *links, uint32_t i)
{
	return links->first[i + 1] - links->first[i];
}

/* A world's links hang together, and are as many as they should be. */
TEST(shapes)
{
	enum { N = 1000 };
	static const struct {
		const char *name;
		struct shape_of shape;
		uint32_t n_links, least, most; /* how many the best linked has */
	} known[] = {
		{"star", {0, 0}, N - 1, N - 1, N - 1},
		{"small-world", {4, 0}, 2 * N, 4, 4},
		{"small-world", {4, .1}, 2 * N, 6, 12},
		{"scale-free", {2, 0}, 2 * N - 3, 50, 300},
	};
	for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
		struct arena arena = {0};
		const struct topology *topology = (const void *)plugin_named(builtin_topologies, known[i].name);
		const struct links *links = topology->link(&known[i].shape, &arena, 3, N);
		uint32_t distances[N], most = 0;
		links_distances(links, N, 0, distances);
		for (uint32_t k = 0; k < N; k++) {
			assert_int_not_equal(distances[k], UINT32_MAX);
			most = degree_of(links, k) > most ? degree_of(links, k) : most;
			for (uint32_t p = links->first[k] + 1; p < links->first[k + 1]; p++) {
				assert_true(links->peers[p - 1] < links->peers[p]); /* each once */
			}
		}
		assert_int_equal(links->first[N], 2 * known[i].n_links);
		assert_in_range(most, known[i].least, known[i].most);
		arena_finish(&arena);
	}
}

/* Links come and go: as many peers as before, others in part, each once; and what is said comes to all. */
TEST(churn)
{
	enum { N = 100 };
	const struct shape_of degree = {6, 0};
	const struct fault_churn settings = {{0, 10000}, 20};
	struct host *host = make(N, "random-regular", &degree, &push);
	uint32_t before[N * 6], n_same = 0;
	memcpy(before, host->world.links->peers, sizeof(before));
	fault_add(host, "churn", &settings);
	for (uint64_t i = 0; i < 200; i++) {
		host_send_at(host, (sim_time)i * 50, (uint32_t)i % N, NODE_NONE, KIND, 1, i);
	}
	world_run(&host->world);
	const struct links *links = host->world.links;
	for (uint32_t i = 0; i < N; i++) {
		for (uint32_t k = links->first[i]; k < links->first[i + 1]; k++) {
			assert_true(k == links->first[i] || links->peers[k - 1] < links->peers[k]);
			assert_true(links->peers[k] != i && world_linked(&host->world, links->peers[k], i));
			for (uint32_t old = 6 * i; old < 6 * i + 6; old++) {
				n_same += before[old] == links->peers[k];
			}
		}
	}
	assert_in_range(n_same, 10, 200);           /* of 600 */
	assert_true(host->n > 200 * (N - 1) * .99); /* a link may go while a message is about to pass it */
	host_destroy(host);
}
