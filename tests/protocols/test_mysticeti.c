/* Mysticeti (Babel et al., NDSS 2025) in a small cluster. With a constant delay d a round takes d. */
#include "cluster.h"
#include "graph/graph.h"

#include "test.h"

#define MS SIM_MS
#define D_NS (10 * MS)

static struct cluster *make(uint32_t n, const char *protocol)
{
	return cluster_make(.protocol = protocol, .latency = "constant value=10ms", .n = n);
}

/* Gives each live validator a transaction for each of `n_rounds` blocks. Validator t mod n receives transaction t. */
static void load(struct cluster *cluster, uint32_t n_rounds, uint32_t n_down)
{
	for (transaction_id t = 0; t < n_rounds * cluster->n; t++) {
		if (t % cluster->n >= n_down) {
			cluster_submit(cluster, 0, t % cluster->n, t);
		}
	}
}

static sim_time sent_at(uint64_t round)
{
	return (sim_time)(round - 1) * D_NS;
}

/* A leader's block is committed 3d after it is sent. The other blocks of the previous round are committed with it, 4d
 * after they were sent. A round has n (n - 1) messages. */
TEST(one_leader)
{
	for (uint32_t n = 4; n <= 13; n += 3) {
		struct cluster *cluster = make(n, "mysticeti batch=1");
		load(cluster, 12, 0);
		cluster_run(cluster, 3600 * SIM_SECOND);
		for (uint64_t i = 1; i <= 12 * n; i++) {
			const struct cluster_entry *entry = cluster_committed(cluster, 1, i);
			uint32_t author = entry->batch->transactions[0] % n;
			assert_int_equal(entry->at_ns, sent_at(entry->view) + (author == entry->view % n ? 3 : 4) * D_NS);
		}
		/* Three further rounds commit the last transactions. Then all validators are idle. */
		assert_int_equal(cluster->received[GRAPH_BLOCK], (12 + 3) * n * (n - 1));
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CONTROL], 0);
		assert_int_equal(cluster_view(cluster, 0), 15);
		assert_true(cluster_same_logs(cluster, NODES_ALL));
		cluster_end(cluster);
	}
}

/* If all validators lead, each block is committed 3d after it is sent. */
TEST(all_lead)
{
	struct cluster *cluster = make(7, "mysticeti batch=1 leaders=7");
	load(cluster, 12, 0);
	cluster_run(cluster, 3600 * SIM_SECOND);
	for (uint64_t i = 1; i <= 12 * 7; i++) {
		const struct cluster_entry *entry = cluster_committed(cluster, 1, i);
		assert_int_equal(entry->at_ns, sent_at(entry->view) + 3 * D_NS);
	}
	cluster_end(cluster);
}

/* An idle cluster needs one more delay, because the others begin when the first block arrives. */
TEST(from_rest)
{
	struct cluster *cluster = make(4, "mysticeti");
	cluster_submit(cluster, 0, 1, 7); /* leads round 1 */
	cluster_run(cluster, SIM_SECOND);
	for (uint32_t i = 0; i < 4; i++) {
		assert_int_equal(cluster->nodes[i].n_executed, 1);
		assert_int_equal(cluster_committed(cluster, i, 1)->at_ns, 4 * D_NS);
	}
	assert_int_equal(cluster->received[GRAPH_BLOCK], 3 * 4 * 3);
	cluster_destroy(cluster);
}

/* f of n validators are down. Each costs one leader timeout, in the first round that it leads. The blocks of the next
 * round skip it. All blocks of the others are ordered. */
TEST(leaders_down)
{
	for (uint32_t n = 4; n <= 10; n += 3) {
		struct cluster *cluster = make(n, "mysticeti batch=1 leader_timeout=50ms");
		uint32_t f = (n - 1) / 3;
		for (uint32_t i = 0; i < f; i++) {
			cluster_crash(cluster, 0, i);
		}
		load(cluster, 4 * n, f);
		cluster_run(cluster, 3600 * SIM_SECOND);
		uint64_t round = cluster_view(cluster, n - 1), n_led = 0;
		for (uint64_t r = 1; r < round; r++) {
			n_led += r % n < f;
		}
		const struct graph *graph = graph_of(cluster_node(cluster, n - 1));
		assert_int_equal(graph->n_timeouts, f);
		assert_int_equal(graph->n_skipped, n_led);
		const struct cluster_node *last = &cluster->nodes[n - 1];
		assert_int_equal(last->n_transactions, 4 * n * (n - f));
		/* The last instance is committed when the last round's blocks have arrived. */
		assert_int_equal(last->committed[last->n_committed - 1].at_ns, (sim_time)round * D_NS + (sim_time)f * 50 * MS);
		assert_int_equal(cluster_told(cluster, NODE_NONE, "a later leader"), 0);
		assert_true(cluster_told(cluster, n - 1, "does not refer to the leader's -> skip the slot") >= n_led);
		cluster_end(cluster);
	}
}

/* With random delays, a validator that lags moves on to the round of the others. No validator waits for the blocks that
 * it leaves out. */
TEST(lagging_validators_move_on)
{
	struct cluster *cluster = cluster_make(.protocol = "mysticeti batch=1 leaders=4",
		.latency = "exponential min=1ms mean=25ms", .n = 4, .seed = 1);
	load(cluster, 200, 0);
	cluster_run(cluster, 3600 * SIM_SECOND);
	for (uint32_t i = 0; i < 4; i++) {
		assert_int_equal(graph_of(cluster_node(cluster, i))->n_timeouts, 0);
		assert_int_equal(cluster->nodes[i].n_transactions, 800);
	}
	cluster_end(cluster);
}

/* After a crash a validator requests the blocks that it lacks, in several answers, and takes part again. */
TEST(catches_up_after_a_crash)
{
	struct cluster *cluster = make(4, "mysticeti batch=1 leader_timeout=20ms");
	cluster_crash(cluster, 5 * MS, 2);
	for (transaction_id t = 0; t < 400; t++) {
		cluster_submit(cluster, 6 * MS, t % 2, t);
	}
	cluster_restart(cluster, 20 * SIM_SECOND, 2);
	cluster_submit(cluster, 30 * SIM_SECOND, 2, 400);
	cluster_run(cluster, 19 * SIM_SECOND);
	assert_int_equal(cluster->nodes[0].n_transactions, 400);
	assert_int_equal(cluster->nodes[2].n_transactions, 0);
	cluster_run(cluster, 40 * SIM_SECOND);
	assert_int_equal(cluster->nodes[0].n_transactions, 401);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	assert_true(cluster->received[GRAPH_BLOCKS] > 2);
	cluster_end(cluster);
}

static bool is_of_one(struct cluster *cluster, uint32_t to, const struct message *message, void *context)
{
	assert_int_equal(message->extra, 1);
	return true;
}

/* A validator asks for a missing parent shortly after its child has arrived (ask_after: a tenth of a delay). It receives
 * this block alone, 2 delays later and before any timeout. If no answer comes, it asks again after three delays. */
TEST(requests_lost_blocks)
{
	for (uint32_t n_silent = 0; n_silent < 2; n_silent++) {
		struct cluster *cluster = cluster_make(.protocol = "mysticeti batch=1 leader_timeout=200ms",
			.latency = "constant value=10ms", .n = 4, .loss = 1e-12); /* messages may be lost */
		cluster_rule(cluster, .kind = GRAPH_BLOCK, .from = NODE(1), .to = NODE(0), .view_from = 4, .view_until = 5,
			.do_drop = true);
		cluster_rule(cluster, .kind = GRAPH_BLOCKS, .max = n_silent, .do_drop = n_silent > 0, .when = is_of_one);
		load(cluster, 12, 0);
		sim_time asked_at = sent_at(5) + D_NS + D_NS / 10;
		sim_time answered_at = asked_at + (sim_time)n_silent * 3 * D_NS + 2 * D_NS;
		cluster_run(cluster, answered_at - 1);
		assert_int_equal(graph_latest(graph_of(cluster_node(cluster, 0)), 1), 3);
		cluster_run(cluster, answered_at);
		assert_true(graph_latest(graph_of(cluster_node(cluster, 0)), 1) > 5);
		assert_int_equal(cluster_told(cluster, 0, "a missing block has not arrived -> request it"), 1 + n_silent);
		cluster_run(cluster, 10 * SIM_SECOND);
		assert_int_equal(cluster->nodes[0].n_transactions, 48);
		assert_int_equal(graph_of(cluster_node(cluster, 0))->n_timeouts, 0);
		cluster_end(cluster);
	}
}

/* All copies of a validator's block 4 are lost, and its block 5 arrives after its block 6, which shows that blocks are
 * missing. When block 5 arrives unasked, block 4 must still be requested. */
TEST(requests_blocks_behind_a_late_one)
{
	struct cluster *cluster = cluster_make(.protocol = "mysticeti batch=1 leader_timeout=200ms ask_after=5ms",
		.latency = "constant value=10ms", .n = 4, .loss = 1e-12);
	cluster_rule(cluster, .kind = GRAPH_BLOCK, .from = NODE(1), .view_from = 4, .view_until = 5, .do_drop = true);
	cluster_rule(cluster, .kind = GRAPH_BLOCK, .from = NODE(1), .view_from = 5, .view_until = 6, .delay_ns = 12 * MS);
	load(cluster, 12, 0);
	cluster_run(cluster, sent_at(6) + D_NS + 5 * MS + 2 * D_NS);
	assert_true(graph_latest(graph_of(cluster_node(cluster, 0)), 1) > 5);
	assert_int_equal(cluster_told(cluster, 0, "a missing block has not arrived -> request it"), 1);
	cluster_end(cluster);
}

/* Half of the others receive a leader's block too late. It has too few votes for a certificate, and too many to be
 * skipped. A later leader decides, and all validators agree. */
TEST(a_later_leader_decides)
{
	struct cluster *cluster = cluster_make(.protocol = "mysticeti batch=1 leader_timeout=20ms",
		.latency = "constant value=10ms", .n = 4, .loss = 1e-12); /* messages may be lost */
	cluster_rule(cluster, .kind = GRAPH_BLOCK, .from = NODE(1), .to = NODE(0) | NODE(3), .view_from = 5,
		.view_until = 6, .do_drop = true);
	load(cluster, 12, 0);
	cluster_run(cluster, 10 * SIM_SECOND);
	assert_true(cluster_told(cluster, NODE_NONE, "a later leader") > 0);
	assert_int_equal(cluster->nodes[0].n_transactions, 48);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	cluster_end(cluster);
}

/* The total power is 7, and a quorum has 5: the heaviest validator and two of the four others. */
TEST(quorums_by_power)
{
	static const struct {
		uint64_t down;
		bool goes_on;
	} known[] = {{0, true}, {NODE(3) | NODE(4), true}, {NODE(2) | NODE(3) | NODE(4), false}, {NODE(0), false}};
	for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
		struct cluster *cluster = make(5, "mysticeti batch=1 leader_timeout=50ms power=[3,1,1,1,1]");
		for (uint32_t k = 0; k < 5; k++) {
			if (known[i].down & NODE(k)) {
				cluster_crash(cluster, 0, k);
			} else {
				cluster_submit(cluster, MS, k, k);
			}
		}
		cluster_run(cluster, 2 * SIM_SECOND);
		uint32_t n_live = 5 - (uint32_t)__builtin_popcountll(known[i].down);
		assert_int_equal(cluster->nodes[1].n_transactions, known[i].goes_on ? n_live : 0);
		cluster_end(cluster);
	}
}

/* A validator with three sevenths of the power leads three of seven rounds. No validator leads twice in a round. */
TEST(leaders_by_power)
{
	struct cluster *cluster = make(5, "mysticeti leaders=3 power=[3,1,1,1,1]");
	uint32_t n_led[5] = {0};
	for (uint64_t round = 1; round <= 7000; round++) {
		uint32_t leaders[3];
		for (uint32_t k = 0; k < 3; k++) {
			leaders[k] = graph_turn(cluster_node(cluster, 0), round, k);
			assert_int_equal(leaders[k], graph_turn(cluster_node(cluster, 4), round, k));
		}
		assert_true(leaders[0] != leaders[1] && leaders[0] != leaders[2] && leaders[1] != leaders[2]);
		n_led[leaders[0]]++;
	}
	for (uint32_t i = 0; i < 5; i++) {
		assert_in_range(n_led[i], i == 0 ? 2875 : 875, i == 0 ? 3125 : 1125); /* 3 and 4 standard deviations */
	}
	cluster_destroy(cluster);
}

/* Blocks with too few parents, and blocks without their maker's signature, are refused. */
TEST(false_blocks)
{
	struct cluster *cluster = make(4, "mysticeti");
	struct graph_block *block = cluster_alloc(cluster, sizeof(*block));
	*block = (struct graph_block){.round = 2,
		.author = 1,
		.near_round = 1,
		.n_near = 2,
		.batch = cluster_batch(cluster, NULL, 0),
		.near = cluster_alloc(cluster, 8),
		.ids = cluster_alloc(cluster, 4 * 8)};
	block->near[0] = 3;
	block->ids[0] = block->ids[1] = 5;
	graph_sign(cluster_node(cluster, 1), block);
	struct message message = {.kind = GRAPH_BLOCK, .from = 1, .view = 2, .body = block};
	cluster_inject(cluster, MS, 0, &message);
	cluster_run(cluster, 2 * MS);
	assert_int_equal(cluster->world.traffic->counts.refused, 1);
	struct graph_block *others = cluster_alloc(cluster, sizeof(*others));
	*others = *block;
	others->round = 1;
	others->near_round = 0;
	others->author = 2;
	graph_sign(cluster_node(cluster, 1), others);
	const struct graph_block **blocks = cluster_alloc(cluster, sizeof(*blocks));
	blocks[0] = others;
	message = (struct message){.kind = GRAPH_BLOCKS, .from = 1, .extra = 1, .body = blocks};
	cluster_inject(cluster, 3 * MS, 0, &message);
	cluster_run(cluster, 4 * MS);
	assert_int_equal(cluster->world.traffic->counts.refused, 2);
	assert_int_equal(cluster->received[GRAPH_BLOCK], 1);
	cluster_destroy(cluster);
}

static uint64_t false_round;

static void with_false_round(struct cluster *cluster, uint32_t to, struct message *message, void *context)
{
	const struct message_format *format = &mysticeti_messages[0];
	message_set(cluster_node(cluster, 3), message, format, message_field_find(format, "round"), false_round);
}

/* A liar signs its block of round 4 with another round. The references then name no quorum of the round before. Each
 * validator refuses the block, whatever blocks it has: otherwise some would refer to a block that others can never add.
 * Bullshark's headers have the same rule. */
TEST(blocks_with_a_false_round)
{
	static const uint64_t rounds[] = {1, 3, 5, UINT64_C(1) << 40};
	for (size_t i = 0; i < 2 * sizeof(rounds) / sizeof(rounds[0]); i++) {
		bool is_certified = i % 2 == 1;
		struct cluster *cluster = cluster_make(.protocol = is_certified ? "bullshark batch=1" : "mysticeti batch=1",
			.latency = "constant value=10ms", .n = 4, .loss = 1e-12);
		false_round = rounds[i / 2];
		cluster_lies(cluster, 3);
		cluster_rule(cluster, .kind = is_certified ? GRAPH_N : GRAPH_BLOCK, .from = NODE(3), .to = NODE(0),
			.view_from = 4, .view_until = 5, .max = 1, .replace = with_false_round);
		load(cluster, 8, 0);
		cluster_run(cluster, 10 * SIM_SECOND);
		assert_int_equal(cluster->world.traffic->counts.refused, 1);
		assert_int_equal(graph_of(cluster_node(cluster, 0))->n_waiting_blocks, 0);
		assert_int_equal(cluster->nodes[0].n_transactions, 4 * 8);
		cluster_end(cluster);
	}
}

/* A request for a block of a far round is answered at once with the known blocks. One that names no validator is refused. */
TEST(false_requests)
{
	struct cluster *cluster = cluster_make(.protocol = "mysticeti batch=1", .latency = "constant value=10ms", .n = 4,
		.loss = 1e-12);
	load(cluster, 2, 0);
	static const uint64_t authors[] = {0, 3, 5};
	for (size_t i = 0; i < sizeof(authors) / sizeof(authors[0]); i++) {
		struct message message = {.kind = GRAPH_FETCH, .from = 1, .view = UINT64_MAX, .instance = authors[i]};
		cluster_inject(cluster, 15 * MS, 0, &message);
	}
	cluster_run(cluster, 25 * MS);
	assert_int_equal(cluster->world.traffic->counts.refused, 2);
	assert_int_equal(cluster->received[GRAPH_BLOCKS], 1);
	cluster_destroy(cluster);
}

static void with_other_batch(struct cluster *cluster, uint32_t to, struct message *message, void *context)
{
	const struct message_format *format = &mysticeti_messages[0];
	const struct batch *batch = cluster_batch(cluster, (const transaction_id[]){0}, 1);
	message_set(cluster_node(cluster, 3), message, format, message_field_find(format, "batch"), (uintptr_t)batch);
}

/* A liar sends one validator another block with a transaction. In time, it becomes a parent and is ordered. Too late, it is
 * never ordered. Either way, all validators come to rest, and they wake for the next transaction. */
TEST(an_orphan_is_no_work)
{
	for (int is_late = 0; is_late < 2; is_late++) {
		struct cluster *cluster = cluster_make(.protocol = "mysticeti batch=1", .latency = "constant value=10ms",
			.n = 4, .loss = 1e-12);
		cluster_lies(cluster, 3);
		cluster_rule(cluster, .kind = GRAPH_BLOCK, .from = NODE(3), .to = NODE(0), .view_from = 2, .view_until = 3,
			.replace = with_other_batch, .delay_ns = is_late * 60 * MS);
		load(cluster, 8, 0);
		cluster_run(cluster, 2 * SIM_SECOND);
		assert_int_equal(graph_of(cluster_node(cluster, 0))->n_unsettled, is_late);
		assert_in_range(cluster_view(cluster, 0), 11, 14);
		cluster_submit(cluster, 2 * SIM_SECOND, 1, 32);
		cluster_run(cluster, 4 * SIM_SECOND);
		cluster_assert_each(cluster, 0, 3, n_transactions, 33);
		assert_in_range(cluster_view(cluster, 0), 14, 20);
		cluster_end(cluster);
	}
}

/* A validator's block 4 is lost, and so are all requests for it during 3 s. The others progress all the time, and have long
 * given up asking for the block by name. They must still get it, or no later block of its maker is ever ordered. */
TEST(asks_again_for_blocks_that_wait)
{
	struct cluster *cluster = cluster_make(.protocol = "mysticeti batch=1", .latency = "constant value=10ms", .n = 4,
		.loss = 1e-12, .quiet = true);
	cluster_rule(cluster, .kind = GRAPH_BLOCK, .from = NODE(1), .view_from = 4, .view_until = 5, .do_drop = true);
	cluster_rule(cluster, .kind = GRAPH_FETCH, .until_ns = 3 * SIM_SECOND, .do_drop = true);
	load(cluster, 600, 0);
	cluster_run(cluster, 3 * SIM_SECOND);
	assert_int_equal(graph_latest(graph_of(cluster_node(cluster, 0)), 1), 3);
	cluster_run(cluster, 3500 * MS);
	assert_true(graph_latest(graph_of(cluster_node(cluster, 0)), 1) + 3 > cluster_view(cluster, 0));
	assert_true(cluster_view(cluster, 0) < 600);
	cluster_end(cluster);
}
