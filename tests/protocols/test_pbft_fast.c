/* PBFT's fast path: what all n vote for is committed in one round. Delays of 10 ms; every transaction
 * touches an object of its own, numbered as its last digit; those from 100 on may touch any. */
#include "results/kpi.h"
#include "zyzzyva.h"

#define PBFT "pbft batch=1 view_timeout=1s fast_path=on"

static uint64_t last_digit(transaction_id transaction)
{
	return transaction >= 100 ? NODE_KEY_ALL : transaction % 10;
}

static struct cluster *fast_cluster(uint32_t n)
{
	return cluster_make(.protocol = PBFT, .n = n, .key = last_digit);
}

static sim_time committed_at(struct cluster *cluster, uint32_t node, uint64_t instance)
{
	const struct cluster_entry *entry = cluster_committed(cluster, node, instance);
	assert_non_null(entry);
	return entry->at_ns;
}

/* Two delays instead of three, and n (n - 1) messages fewer: (n - 1) + (n - 1)^2. */
TEST(test_one_round)
{
	for (uint32_t n = 4; n <= 10; n += 3) {
		struct cluster *cluster = fast_cluster(n);
		cluster_submit_many(cluster, 0, 0, 0, 0, 5);
		cluster_run(cluster, seconds(5));
		for (uint32_t i = 0; i < cluster->n; i++) {
			for (uint64_t instance = 1; instance <= 5; instance++) {
				assert_int_equal(committed_at(cluster, i, instance), ms(20));
			}
			assert_int_equal(pbft_at(cluster, i)->n_fast, 5);
		}
		const struct measured run = {.nodes = cluster_node(cluster, 0), .n_validators = n};
		assert_string_equal(pbft_kpis[0].kpis[0].name, "fast_commits");
		assert_true(pbft_kpis[0].kpis[0].value(&run) == 5);
		assert_int_equal(cluster->received[PBFT_COMMIT], 0);
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 5 * (n - 1 + (n - 1) * (n - 1)));
		cluster_end(cluster);
	}
}

/* Two that touch the same: the first is proposed while nobody knows of the second. */
TEST(test_conflict_at_the_primary)
{
	struct cluster *cluster = fast_cluster(4);
	cluster_submit(cluster, 0, 0, 7);
	cluster_submit(cluster, 0, 0, 17);
	cluster_submit(cluster, ms(100), 0, 27);
	cluster_run(cluster, seconds(5));
	cluster_assert_story(
		cluster, "n0 another pending transaction uses the same key -> no fast vote", "n0 proposes 2 in view 0 [17]");
	for (uint32_t i = 0; i < cluster->n; i++) {
		assert_int_equal(committed_at(cluster, i, 1), ms(20));
		assert_int_equal(committed_at(cluster, i, 2), ms(30));
		assert_int_equal(committed_at(cluster, i, 3), ms(120)); /* the others have been executed */
		assert_int_equal(pbft_at(cluster, i)->n_fast, 2);
	}
	cluster_end(cluster);
}

/* One backup knows of another transaction that touches the same: its ordinary vote tells all at once that
 * the instance takes the ordinary way. */
TEST(test_conflict_at_one_backup)
{
	struct cluster *cluster = fast_cluster(4);
	cluster_rule(cluster, .kind = MESSAGE_REQUEST, .do_hold = true); /* what n2 relays */
	cluster_submit(cluster, 0, 0, 7);
	cluster_submit(cluster, 0, 2, 17);
	cluster_run(cluster, ms(100));
	cluster_assert_story(cluster, "n2 another pending transaction uses the same key -> no fast vote",
		"n3 a replica sent its prepare without a fast vote -> send the commit");
	for (uint32_t i = 0; i < cluster->n; i++) {
		assert_int_equal(committed_at(cluster, i, 1), ms(30));
		assert_int_equal(pbft_at(cluster, i)->n_fast, 0);
	}
	cluster_end(cluster);
}

/* Within one batch, too; and what may touch anything never goes fast, nor does anything beside it. */
TEST(test_what_never_goes_fast)
{
	struct cluster *cluster = cluster_make(.protocol = "pbft window=200 batch=2 batch_delay=1ms fast_path=on", .n = 4,
		.key = last_digit);
	cluster_submit(cluster, 0, 0, 7);
	cluster_submit(cluster, 0, 0, 17);
	cluster_submit(cluster, ms(100), 0, 100);
	cluster_submit(cluster, ms(110), 0, 3);
	cluster_run(cluster, seconds(1));
	assert_int_equal(cluster->nodes[0].n_executed, 3);
	assert_int_equal(pbft_at(cluster, 0)->n_fast, 0);
	assert_int_equal(cluster_told(cluster, 0, "a pending transaction may use any key"), 2);
	cluster_destroy(cluster);
}

/* A silent replica costs the first instance a quarter of the view timeout; then nothing is held back until
 * all have voted for one again. */
TEST(test_silent_replica)
{
	struct cluster *cluster = fast_cluster(4);
	cluster_rule(cluster, .kind = PBFT_STATUS, .until_ns = ms(600), .do_drop = true);
	cluster_crash(cluster, 0, 3);
	cluster_submit(cluster, 0, 0, 1);
	cluster_submit(cluster, ms(500), 0, 2);
	cluster_restart(cluster, ms(600), 3);
	for (transaction_id t = 3; t < 7; t++) {
		cluster_submit(cluster, ms(1200) + ms(100) * (t - 3), 0, t);
	}
	cluster_run(cluster, seconds(5));
	cluster_assert_story(cluster, "n1 fast votes are missing after the timeout -> send the commit",
		"n1 commits 1 in view 0 [1]", "n1 commits 2 in view 0 [2]", "n1 fast votes of all n replicas -> committed",
		"n1 commits 3 in view 0 [3]");
	for (uint32_t i = 0; i < 3; i++) {
		assert_int_equal(committed_at(cluster, i, 1), ms(20 + 250 + 10));
		assert_int_equal(committed_at(cluster, i, 2), ms(530));
		assert_int_equal(committed_at(cluster, i, 3), ms(1220));
		assert_int_equal(cluster_told(cluster, i, "fast votes are missing after the timeout"), 1);
		assert_false(pbft_at(cluster, i)->fast_doubtful);
	}
	/* The first one after the silence was committed by all votes with the commits under way. */
	assert_int_equal(pbft_at(cluster, 0)->n_fast, 4);
	assert_int_equal(cluster->received[PBFT_VIEW_CHANGE], 0);
	cluster_end(cluster);
}

/* A vote is lost on its way to n2: the others have committed and help it by their commits. */
TEST(test_one_falls_back_alone)
{
	struct cluster *cluster = fast_cluster(4);
	cluster_rule(cluster, .kind = PBFT_PREPARE, .from = NODE(1), .to = NODE(2), .do_drop = true);
	cluster_rule(cluster, .kind = PBFT_STATUS, .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, seconds(5));
	cluster_assert_story(cluster, "n0 commits 1 in view 0 [7]",
		"n2 fast votes are missing after the timeout -> send the commit",
		"n0 another replica has sent its commit -> send the commit", "n2 commits 1 in view 0 [7]");
	assert_int_equal(committed_at(cluster, 0, 1), ms(20));
	assert_int_equal(committed_at(cluster, 2, 1), ms(20 + 250 + 20));
	cluster_end(cluster);
}

/* Each instance has its own wait; the timer serves them all. */
TEST(test_each_waits_for_itself)
{
	struct cluster *cluster = fast_cluster(4);
	cluster_rule(cluster, .kind = PBFT_STATUS, .do_drop = true);
	cluster_crash(cluster, 0, 3);
	cluster_submit(cluster, 0, 0, 1);
	cluster_submit(cluster, ms(100), 0, 2);
	cluster_run(cluster, seconds(1));
	assert_int_equal(committed_at(cluster, 1, 1), ms(20 + 250 + 10));
	assert_int_equal(committed_at(cluster, 1, 2), ms(120 + 250 + 10));
	cluster_end(cluster);
}

/* One that is prepared when others have already fallen back does not wait; nor does one that has seen a vote
 * for something else before it could vote itself. */
TEST(test_no_wait_in_vain)
{
	struct cluster *cluster = fast_cluster(4);
	cluster_crash(cluster, 0, 3);
	cluster_rule(cluster, .kind = PBFT_STATUS, .do_drop = true);
	cluster_rule(cluster, .kind = PBFT_PREPARE, .to = NODE(2), .delay_ns = ms(280));
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, seconds(1));
	assert_int_equal(committed_at(cluster, 2, 1), ms(300));
	cluster_destroy(cluster);

	cluster = fast_cluster(4);
	cluster_lies(cluster, 3);
	cluster_rule(cluster, .kind = PBFT_PREPARE, .from = NODE(3), .to = NODE(2), .do_drop = true);
	cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .to = NODE(2), .delay_ns = ms(15));
	struct message lie = {.kind = PBFT_PREPARE, .from = 3, .flags = PBFT_FLAG_FAST, .instance = 1, .digest = 5};
	cluster_inject(cluster, ms(22), 2, &lie);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, seconds(1));
	assert_int_equal(committed_at(cluster, 1, 1), ms(35));
	assert_int_equal(committed_at(cluster, 2, 1), ms(45));
	cluster_end(cluster);
}

/* Votes for the null batch of an instance are not those for the null batch of the next in its slot. */
TEST(test_slots_are_reused)
{
	struct cluster *cluster =
		cluster_make(.protocol = "pbft batch=1 view_timeout=1s fast_path=on checkpoint_interval=1 watermark_window=1",
			.n = 4);
	struct node *primary = cluster_node(cluster, 0);
	struct protocol_step_argument none = {0};
	assert_true(cluster->protocol->step(primary, STEP_PROPOSE, &none));
	cluster_run(cluster, ms(100));
	cluster_rule(cluster, .kind = PBFT_PREPARE, .from = NODE(1), .instance = 2, .do_drop = true);
	assert_true(cluster->protocol->step(primary, STEP_PROPOSE, &none));
	cluster_run(cluster, ms(200));
	for (uint32_t i = 0; i < cluster->n; i++) {
		assert_int_equal(pbft_at(cluster, i)->n_fast, i == 1 ? 2 : 1); /* n1 has its own vote */
		assert_int_equal(cluster_committed(cluster, i, 2) != NULL, i == 1);
	}
	cluster_destroy(cluster);
}

/* It falls back where there is no view timeout, too, and after a crash with a commit held back. */
TEST(test_falls_back_without_timers)
{
	struct cluster *cluster = cluster_make(.protocol = "pbft batch=1 fast_path=on view_timeout=off", .n = 4,
		.key = last_digit);
	cluster_crash(cluster, 0, 3);
	cluster_submit(cluster, 0, 0, 1);
	cluster_crash(cluster, ms(100), 1);
	cluster_restart(cluster, ms(200), 1);
	cluster_run(cluster, ms(205));
	assert_int_equal(cluster_told(cluster, 1, "fast votes are missing after the timeout"), 1);
	cluster_run(cluster, seconds(5));
	assert_int_equal(committed_at(cluster, 0, 1), ms(220)); /* n2 has helped n1 by its commit */
	cluster_end(cluster);
}

/* n2 alone has seen all the votes, tells its client, and falls silent. Nobody else has a certificate, and n0
 * hides its vote: those of n1 and n3 are enough for the next view. */
TEST(test_survives_view_changes)
{
	for (int round = 0; round < 4; round++) {
		bool liar = round % 2 != 0;
		/* In the second half of the rounds view 1 proposes it again, and comes to nothing. */
		uint64_t last_view = round < 2 ? 1 : 3;
		struct cluster *cluster = fast_cluster(4);
		cluster_rule(
			cluster, .kind = PBFT_PREPARE, .view_from = 1, .view_until = last_view == 1 ? 1 : 2, .do_drop = true);
		if (liar) {
			cluster_lies(cluster, 0);
			cluster_rule(cluster, .kind = PBFT_VIEW_CHANGE, .from = NODE(0), .replace = zyzzyva_hide);
		}
		cluster_rule(
			cluster, .kind = PBFT_PREPARE, .to = NODE(0) | NODE(1) | NODE(3), .view_until = 1, .do_drop = true);
		cluster_rule(cluster, .kind = PBFT_STATUS, .do_drop = true);
		cluster_submit(cluster, 0, 0, 7);
		cluster_run(cluster, ms(25));
		assert_int_equal(committed_at(cluster, 2, 1), ms(20));
		for (uint32_t i = 0; i < 4; i++) {
			assert_int_equal(pbft_slot_at(cluster, i, 1)->prepared, i == 2);
		}
		cluster_isolate(cluster, NODE(2), seconds(20));
		cluster_submit_all(cluster, ms(500), 8); /* first in the next primary's queue */
		cluster_run(cluster, seconds(40));
		cluster_assert_story(cluster, "n2 commits 1 in view 0 [7]",
			"n1 all but f replicas gave the batch a fast vote in the latest view -> propose it again",
			last_view == 1 ? "n3 executes 1 in view 1 [7]" : "n3 executes 1 in view 3 [7]",
			last_view == 1 ? "n3 executes 2 in view 1 [8]" : "n3 executes 2 in view 3 [8]");
		/* Proposed again by the new view, it takes the ordinary way. */
		assert_int_equal(pbft_slot_at(cluster, 3, 1)->fast_view, 0);
		cluster_end(cluster);
	}
}

/* What V must hold for a batch to be proposed again: of n = 4, in view 5. Certificates and fast votes are
 * written view, batch; batch 0: none. */
struct plan_case {
	const char *what;
	uint64_t prepared[4][2], fast[4][2];
	transaction_id planned; /* 0: a null request; 99: nothing at all */
	uint32_t n;             /* of V */
};

TEST(test_plan)
{
	static const struct plan_case cases[] = {
		{"nothing", {{0}}, {{0}}, 99, 3},
		{"a certificate", {{2, 7}}, {{0}}, 7, 3},
		{"the later certificate", {{2, 7}, {3, 8}, {1, 9}}, {{0}}, 8, 3},
		{"one fast vote may be a lie", {{0}}, {{3, 8}}, 99, 3},
		{"two of three", {{0}}, {{3, 8}, {0}, {3, 8}}, 8, 3},
		{"two of four: all but f would be three", {{0}}, {{3, 8}, {3, 8}, {2, 7}, {2, 7}}, 99, 4},
		{"three of four", {{0}}, {{2, 7}, {3, 8}, {3, 8}, {3, 8}}, 8, 4},
		{"of one view", {{0}}, {{3, 8}, {2, 8}}, 99, 3},
		{"of one view, whatever the first says", {{3, 7}}, {{4, 8}, {2, 8}}, 7, 3},
		{"of one view, whatever the last says", {{3, 7}}, {{2, 8}, {4, 8}}, 7, 3},
		{"later than the certificate", {{2, 7}}, {{3, 8}, {3, 8}}, 8, 3},
		{"of the same view as the certificate", {{3, 7}}, {{3, 8}, {3, 8}}, 7, 3},
		{"earlier than the certificate", {{3, 7}}, {{2, 8}, {2, 8}}, 7, 3},
		{"not enough, and a certificate of an earlier view", {{1, 7}}, {{3, 8}}, 7, 3},
	};
	for (size_t c = 0; c < sizeof(cases) / sizeof(cases[0]); c++) {
		struct cluster *cluster = fast_cluster(4);
		struct pbft_new_view *body = cluster_alloc(cluster, sizeof(*body) + 4 * sizeof(body->view_changes[0]));
		body->view = 5;
		body->n_view_changes = cases[c].n;
		for (uint32_t i = 0; i < cases[c].n; i++) {
			struct pbft_view_change *vc = cluster_alloc(cluster, sizeof(*vc) + sizeof(vc->prepared[0]));
			struct pbft_prepared *fast = cluster_alloc(cluster, sizeof(*fast));
			transaction_id prepared_batch = (transaction_id)cases[c].prepared[i][1];
			transaction_id fast_batch = (transaction_id)cases[c].fast[i][1];
			vc->view = 5;
			vc->from = i;
			vc->n_prepared = prepared_batch != 0;
			vc->prepared[0] = (struct pbft_prepared){
				1, cases[c].prepared[i][0], cluster_batch(cluster, &prepared_batch, 1), NULL};
			vc->n_fast = fast_batch != 0;
			vc->fast = fast;
			*fast = (struct pbft_prepared){1, cases[c].fast[i][0], cluster_batch(cluster, &fast_batch, 1), NULL};
			body->view_changes[i] = vc;
		}
		struct pbft_plan plan = pbft_plan_new_view(cluster_node(cluster, 2), body);
		transaction_id planned = plan.max_s == 0 ? 99 : plan.batches[0]->n == 0 ? 0 : plan.batches[0]->transactions[0];
		if (planned != cases[c].planned) {
			fail_msg("%s: %u", cases[c].what, planned);
		}
		cluster_destroy(cluster);
	}
}

/* A vote that is sent again is the vote that it was. */
static bool is_again(struct cluster *cluster, uint32_t to, const struct message *message, void *context)
{
	return message->class == CLASS_CONTROL && (message->flags & PBFT_FLAG_FAST) != 0;
}

TEST(test_sent_again)
{
	struct cluster *cluster = fast_cluster(4);
	size_t prepares = cluster_rule(cluster, .kind = PBFT_PREPARE, .when = is_again);
	size_t pre_prepares = cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .when = is_again);
	cluster_rule(cluster, .to = NODE(2), .until_ns = ms(100), .do_drop = true);
	cluster_submit_all(cluster, 0, 7);
	cluster_run(cluster, seconds(5));
	assert_true(cluster_struck(cluster, prepares) > 0);
	assert_true(cluster_struck(cluster, pre_prepares) > 0);
	assert_true(cluster_executed(cluster, 2, 7));
	cluster_destroy(cluster);
}

TEST(test_zyzzyva_schedule)
{
	struct cluster *cluster = zyzzyva(PBFT);
	cluster_assert_story(cluster, "n1 leads 1", "n1 fast votes of all n replicas -> committed",
		"n1 executes 1 in view 1 [8]",
		"n2 all but f replicas gave the batch a fast vote in the latest view -> propose it again", "n2 leads 2",
		"n3 executes 1 in view 2 [8]");
	assert_true(cluster_executed(cluster, 3, 7)); /* later */
	cluster_end(cluster);
}

struct lie {
	const struct batch *batch;
	uint32_t n_fast;
	struct pbft_prepared fast[2];
};

static void equivocate(struct cluster *cluster, uint32_t to, struct message *message, void *context)
{
	const struct lie *lie = context;
	message->body = lie->batch;
	message->digest = lie->batch->digest;
}

static void claim(struct cluster *cluster, uint32_t to, struct message *message, void *context)
{
	const struct lie *lie = context;
	const struct pbft_view_change *truth = message->body;
	struct pbft_view_change *body = cluster_alloc(cluster, sizeof(*body));
	*body = (struct pbft_view_change){
		.view = truth->view, .from = truth->from, .n_fast = lie->n_fast, .fast = lie->fast};
	pbft_vouch(cluster, body, true);
	message->body = body;
}

/* An equivocating primary gets [7] committed at n3 in the ordinary way, while n1 has voted for [8]; with its
 * own lie in the view change two of three say [8], and one shows a certificate for [7] of the same view:
 * that proves that [8] was not committed. */
TEST(test_certificate_wins_a_tie)
{
	struct cluster *cluster = fast_cluster(4);
	cluster_lies(cluster, 0);
	transaction_id t = 8;
	struct lie lie = {.batch = cluster_batch(cluster, &t, 1), .n_fast = 1};
	lie.fast[0] = (struct pbft_prepared){1, 0, lie.batch};
	cluster_rule(
		cluster, .kind = PBFT_PRE_PREPARE, .to = NODE(1), .view_until = 1, .replace = equivocate, .context = &lie);
	cluster_rule(cluster, .kind = PBFT_VIEW_CHANGE, .from = NODE(0), .replace = claim, .context = &lie);
	cluster_rule(cluster, .kind = PBFT_COMMIT, .to = NODE(1) | NODE(2), .view_until = 1, .do_drop = true);
	cluster_rule(cluster, .kind = PBFT_STATUS, .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, ms(300));
	assert_int_equal(cluster->nodes[3].executed[0].batch->transactions[0], 7);
	assert_int_equal(pbft_slot_at(cluster, 1, 1)->fast_batch->transactions[0], 8);
	cluster_isolate(cluster, NODE(3), seconds(20));
	cluster_run(cluster, seconds(10));
	assert_int_equal(cluster_view(cluster, 2), 1);
	assert_int_equal(cluster->nodes[2].executed[0].batch->transactions[0], 7);
	cluster_end(cluster);
}

/* What one liar says of its votes is not enough; and what can't be, it can't say at all. */
TEST(test_liars_votes)
{
	for (int which = 0; which < 4; which++) {
		struct cluster *cluster = fast_cluster(4);
		cluster_lies(cluster, 3);
		transaction_id t = 9;
		const struct batch *batch = cluster_batch(cluster, &t, 1);
		struct lie lies[4] = {
			{.n_fast = 1, .fast = {{1, 0, batch}}},
			{.n_fast = 1, .fast = {{1, 1, batch}}},                /* of the view that begins */
			{.n_fast = 1, .fast = {{UINT64_MAX, 0, batch}}},       /* beyond its watermark */
			{.n_fast = 2, .fast = {{2, 0, batch}, {1, 0, batch}}}, /* out of order */
		};
		cluster_rule(cluster, .kind = PBFT_VIEW_CHANGE, .from = NODE(3), .replace = claim, .context = &lies[which]);
		cluster_crash(cluster, 0, 0);
		cluster_submit_all(cluster, 0, 7);
		cluster_run(cluster, seconds(3));
		bool refused = cluster_told(cluster, 1, "view change with impossible certificates -> refuse") > 0;
		assert_int_equal(refused, which > 0);
		assert_int_equal(cluster->nodes[1].n_executed, which == 0); /* n1 and n2 are no quorum */
		assert_false(cluster_executed(cluster, 1, 9));
		cluster_end(cluster);
	}
}

/* The table of keys against plain counting, with holes opening everywhere. */
static uint32_t counts[300];

static uint64_t awkward(transaction_id transaction)
{
	return transaction % 300 * UINT64_C(0x100000001);
}

TEST(test_keys)
{
	struct cluster *cluster = cluster_make(.protocol = PBFT, .n = 4, .key = awkward, .quiet = true);
	struct node *node = cluster_node(cluster, 1);
	struct random_stream stream = random_stream_make(1, RANDOM_FAULT, 0);
	memset(counts, 0, sizeof(counts));
	for (int i = 0; i < 20000; i++) {
		transaction_id t = (transaction_id)random_below(&stream, 300);
		bool grows = random_below(&stream, 10000) >= (uint64_t)(i % 10000);
		if (grows) {
			pbft_keys_add(node, t);
			counts[t]++;
		} else if (counts[t] > 0) {
			pbft_keys_remove(node, t);
			counts[t]--;
		}
		transaction_id other = (transaction_id)random_below(&stream, 300);
		assert_int_equal(pbft_is_free(node, cluster_batch(cluster, &other, 1)), counts[other] == 0);
	}
	cluster_destroy(cluster);
}
