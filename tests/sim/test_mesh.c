/* Meshes: times and bytes by hand, and against a mesh that schedules every duplicate. */
#include "host.h"

#include "sim/mesh.h"

#define DELAY (10 * SIM_MS)

struct trial {
	struct host *host;
	struct mesh_network *network;
	struct mesh *mesh;
	struct mesh_arrivals arrivals;
	uint32_t n_delivered[200];
};

static bool deliver(struct node *node, uint32_t from, uint64_t round, void *body)
{
	((struct trial *)body)->n_delivered[node->id]++;
	return true;
}

/* A mesh of the first n_members validators. */
static struct trial *begin(const struct world_settings *settings, uint32_t n_members, uint32_t degree, bool every_copy)
{
	struct trial *trial = calloc(1, sizeof(*trial));
	const struct mesh_settings mesh = {.degree = degree, .heartbeat_ns = SIM_SECOND, .every_copy = every_copy};
	const struct mesh_topic topic = {
		.deliver = deliver, .arrivals = &trial->arrivals, .n_signatures = 1, .end_ns = 60 * SIM_SECOND};
	trial->host = host_create(settings);
	trial->network = mesh_network_create(trial->host->world.nodes, &mesh);
	trial->mesh = mesh_create(trial->network, &topic, NULL, n_members, n_members);
	return trial;
}

static struct mesh_ticket publish(struct trial *trial, uint32_t from, uint32_t size_bytes)
{
	return mesh_publish(&trial->host->world.nodes[from], trial->mesh, trial, size_bytes, 1);
}

static void end(struct trial *trial)
{
	mesh_network_finish(trial->network);
	host_destroy(trial->host);
	free(trial);
}

/* With two peers, seven members form a ring: three hops in both directions, and one duplicate at each end. A hop takes 1 ms
 * in the cards and 2 ms for the signature. The publisher signs for 5 ms, and its second copy waits 1 ms for the first. */
TEST(a_ring_by_hand)
{
	const struct host_latency latency = host_constant(DELAY);
	struct world_settings settings = host_settings(7, &latency);
	settings.bandwidth_bps = 8e6;
	settings.costs = (struct node_costs){.sign_ns = 5 * SIM_MS, .verify_ns = 2 * SIM_MS};
	struct trial *trial = begin(&settings, 7, 2, false);
	publish(trial, 3, 1000);
	world_run(&trial->host->world);
	for (uint32_t i = 0; i < 7; i++) {
		assert_int_equal(trial->n_delivered[i], 1);
	}
	assert_int_equal(trial->host->world.traffic->counts.messages[CLASS_AGREEMENT], 8);
	assert_int_equal(trial->host->world.traffic->counts.bytes[CLASS_AGREEMENT], 8000);
	assert_int_equal(trial->arrivals.n_wanted, 6);
	assert_true(fabs(mesh_mean_s(&trial->arrivals.since_published) - (.005 + 2 * .013 + .0005)) < 1e-12);
	assert_true(fabs(mesh_quantile_s(&trial->arrivals.since_published, 1) / (.005 + 3 * .013 + .001) - 1) < .004);
	end(trial);
}

/* Without limits on bandwidth, duplicates change nothing. With busy cards, their even flow is an approximation. */
TEST(as_if_every_copy_were_an_event)
{
	static const struct {
		double bandwidth_bps, tolerance;
		uint32_t n_messages, size_bytes;
	} cases[] = {{0, 0, 50, 300}, {50e6, .01, 1, 100000}, {50e6, .01, 300, 600}, {5e6, .08, 300, 600}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		const struct host_latency latency = host_latency("uniform", "min", SIM_MS, "max", 100 * SIM_MS);
		struct world_settings settings = host_settings(200, &latency);
		settings.bandwidth_bps = cases[i].bandwidth_bps;
		double mean_s[2], p95_s[2];
		uint64_t bytes[2];
		for (int every_copy = 0; every_copy < 2; every_copy++) {
			struct trial *trial = begin(&settings, 150, 8, every_copy);
			for (uint32_t k = 0; k < cases[i].n_messages; k++) {
				publish(trial, k * 7 % 200, cases[i].size_bytes); /* a quarter of the publishers are no members */
			}
			world_run(&trial->host->world);
			assert_int_equal(trial->n_delivered[149], cases[i].n_messages);
			assert_int_equal(trial->n_delivered[150], 0);
			assert_int_equal(trial->arrivals.since_published.n, trial->arrivals.n_wanted);
			mean_s[every_copy] = mesh_mean_s(&trial->arrivals.since_published);
			p95_s[every_copy] = mesh_quantile_s(&trial->arrivals.since_published, .95);
			bytes[every_copy] = trial->host->world.traffic->counts.bytes[CLASS_AGREEMENT];
			end(trial);
		}
		assert_true(fabs(mean_s[0] / mean_s[1] - 1) <= cases[i].tolerance);
		assert_true(fabs(p95_s[0] / p95_s[1] - 1) <= cases[i].tolerance);
		assert_int_equal(bytes[0], bytes[1]);
	}
}

/* A tenth of the members would have less than one live peer each, if links were not replaced. */
TEST(members_that_are_up_stay_connected)
{
	const struct host_latency latency = host_constant(DELAY);
	const struct world_settings settings = host_settings(200, &latency);
	struct trial *trial = begin(&settings, 200, 8, false);
	trial->host->world.has_faults = true;
	for (uint32_t i = 20; i < 200; i++) {
		world_crash(&trial->host->world, i);
	}
	publish(trial, 0, 100);
	world_run(&trial->host->world);
	for (uint32_t i = 0; i < 200; i++) {
		assert_int_equal(trial->n_delivered[i], i < 20);
	}
	end(trial);
}

TEST(equal_messages_arrive_once)
{
	const struct host_latency latency = host_constant(DELAY);
	const struct world_settings settings = host_settings(50, &latency);
	struct trial *trial = begin(&settings, 50, 4, false);
	struct mesh_ticket ticket = publish(trial, 0, 100);
	assert_true(mesh_publish_equal(&trial->host->world.nodes[1], trial->network, ticket));
	world_run(&trial->host->world);
	for (uint32_t i = 0; i < 50; i++) {
		assert_int_equal(trial->n_delivered[i], 1);
	}
	assert_int_equal(trial->arrivals.n_wanted, 48);
	assert_int_equal(trial->arrivals.since_published.n, 48);
	assert_false(mesh_publish_equal(&trial->host->world.nodes[2], trial->network, ticket));
	end(trial);
}

/* The third hop would end after 75 s. */
TEST(old_messages_are_ignored)
{
	const struct host_latency latency = host_constant(25 * SIM_SECOND);
	const struct world_settings settings = host_settings(7, &latency);
	struct trial *trial = begin(&settings, 7, 2, false);
	publish(trial, 0, 100);
	world_run(&trial->host->world);
	assert_int_equal(trial->arrivals.since_published.n, 4);
	end(trial);
}
