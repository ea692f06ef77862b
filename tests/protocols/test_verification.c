/* What a receiver pays for a certificate: only a valid one whose statement it knows is free.
 *
 * Validator 0 sends certificates to validator 1, whose protocol never handles them. A verification takes 1 ns, so the
 * receiver's busy time counts the verifications. */
#include "test.h"

#include "chained/monad.h"
#include "graph/graph.h"
#include "pbft.h"
#include "tendermint/tendermint.h"
#include "cluster.h"

enum { N = 7, QUORUM = 5, VIEW = 3 };

static const uint64_t signers = 0x1f;

static struct cluster *make(const char *protocol)
{
	struct cluster *cluster = cluster_make(.protocol = protocol, .n = N,
		.costs = {.verify_ns = 1, .verify_aggregate_ns = 100}, .quiet = true);
	cluster_rule(cluster, .do_drop = true);
	cluster_run(cluster, SIM_MS);
	return cluster;
}

/* The receiver's time for this message, without the sender's signature. */
static sim_time cost_of(struct cluster *cluster, struct message content)
{
	struct node *sender = cluster_node(cluster, 0);
	const sim_time before = cluster_node(cluster, 1)->traffic->busy_ns;
	struct message *message = node_message(sender, content.kind, CLASS_CONTROL, 0);
	*message = content;
	node_send(sender, 1, message);
	cluster_run(cluster, cluster->world.now + 11 * SIM_MS);
	return cluster_node(cluster, 1)->traffic->busy_ns - before - 1;
}

static const struct certificate *certificate_for(struct cluster *cluster, uint64_t id, bool is_forged)
{
	const struct certificate statement = {.id = id, .next = VIEW, .n = QUORUM};
	struct certificate *copy = cluster_alloc(cluster, sizeof(*copy));
	*copy = *chained_certify(cluster_node(cluster, 0), &statement, &signers);
	copy->checked = 0;
	copy->signatures += is_forged;
	return copy;
}

/* The message shows nothing, as if an attacker had put the certificate in place of that of the first block. */
static struct message new_view(struct cluster *cluster, bool is_monad, const struct certificate *high)
{
	struct new_view *plain = cluster_alloc(cluster, sizeof(*plain));
	struct monad_timeout *of_monad = cluster_alloc(cluster, sizeof(*of_monad));
	*plain = (struct new_view){.high = high};
	*of_monad = (struct monad_timeout){.high = high};
	return (struct message){.kind = CHAINED_NEW_VIEW, .view = VIEW, .body = is_monad ? (void *)of_monad : plain};
}

TEST(only_a_known_and_valid_certificate_is_free)
{
	static const char *const protocols[] = {"hotstuff", "chained-hotstuff", "jolteon", "monadbft",
		"jolteon signatures=aggregate", "monadbft signatures=aggregate"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		struct cluster *cluster = make(protocols[i]);
		const bool is_monad = strstr(protocols[i], "monadbft") != NULL;
		const sim_time full = strstr(protocols[i], "aggregate") != NULL ? 100 : QUORUM;
		const struct message valid = new_view(cluster, is_monad, certificate_for(cluster, 11, false));
		const struct message forged = new_view(cluster, is_monad, certificate_for(cluster, 11, true));
		assert_int_equal(cost_of(cluster, forged), full);
		assert_int_equal(cost_of(cluster, forged), full);
		assert_int_equal(cost_of(cluster, valid), full);
		assert_int_equal(cost_of(cluster, valid), 0);
		assert_int_equal(cost_of(cluster, forged), full);
		assert_int_equal(cost_of(cluster, new_view(cluster, is_monad, certificate_for(cluster, 13, false))), full);
		cluster_destroy(cluster);
	}
}

TEST(a_refused_message_or_a_crash_leaves_no_certificate_known)
{
	struct cluster *cluster = make("jolteon");
	struct message valid = new_view(cluster, false, certificate_for(cluster, 11, false));
	message_shows(&valid, QUORUM);
	struct message refused = valid;
	refused.flags |= MESSAGE_FORGED;
	assert_int_equal(cost_of(cluster, refused), QUORUM);
	assert_int_equal(cost_of(cluster, valid), QUORUM);
	assert_int_equal(cost_of(cluster, refused), QUORUM);
	assert_int_equal(cost_of(cluster, valid), 0);
	cluster_crash(cluster, 0, 1);
	cluster_restart(cluster, cluster->world.now + SIM_MS, 1);
	cluster_run(cluster, cluster->world.now + 20 * SIM_MS);
	assert_int_equal(cost_of(cluster, valid), QUORUM);
	cluster_destroy(cluster);
}

static struct message checkpoint(struct cluster *cluster, uint64_t instance, bool is_forged)
{
	struct pbft_proof *proof = cluster_alloc(cluster, sizeof(*proof) + sizeof(signers));
	proof->n = QUORUM;
	proof->signers[0] = signers;
	proof->signatures = node_collect(cluster_node(cluster, 0), &signers, pbft_statement_checkpoint(instance, 9)) +
		is_forged;
	struct message message = {.kind = PBFT_CHECKPOINT, .instance = instance, .digest = 9, .body = proof};
	message_shows(&message, QUORUM);
	return message;
}

TEST(one_valid_proof_of_a_checkpoint_is_enough)
{
	struct cluster *cluster = make("pbft");
	assert_int_equal(cost_of(cluster, checkpoint(cluster, 300, true)), QUORUM);
	assert_int_equal(cost_of(cluster, checkpoint(cluster, 300, false)), QUORUM);
	assert_int_equal(cost_of(cluster, checkpoint(cluster, 300, false)), 0);
	assert_int_equal(cost_of(cluster, checkpoint(cluster, 300, true)), QUORUM);
	assert_int_equal(cost_of(cluster, checkpoint(cluster, 400, false)), QUORUM);
	cluster_destroy(cluster);
}

static bool keep_message(struct cluster *cluster, uint32_t to, const struct message *message, void *context)
{
	if (message->from == 0 && ((struct message *)context)->body == NULL) {
		*(struct message *)context = *message;
	}
	return false;
}

TEST(a_forged_copy_of_a_known_block_costs_in_full)
{
	struct cluster *cluster = cluster_make(.protocol = "bullshark", .n = N, .costs = {.verify_ns = 1}, .quiet = true);
	struct message certificate = {0};
	cluster_rule(cluster, .kind = GRAPH_BLOCK, .when = keep_message, .context = &certificate);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, 31 * SIM_MS);
	cluster_rule(cluster, .do_drop = true);
	cluster_run(cluster, 45 * SIM_MS);
	for (uint32_t i = 2; i < N; i++) {
		cluster_crash(cluster, 0, i);
	}
	cluster_run(cluster, 10 * SIM_SECOND);
	assert_int_equal(cost_of(cluster, certificate), 0);
	struct graph_block *forged = cluster_alloc(cluster, sizeof(*forged));
	*forged = *(const struct graph_block *)certificate.body;
	forged->signatures++;
	certificate.body = forged;
	assert_int_equal(cost_of(cluster, certificate), QUORUM);
	cluster->protocol->forgery->claim(cluster_node(cluster, 0), &certificate); /* in the name of all validators */
	assert_int_equal(cost_of(cluster, certificate), N);
	cluster_destroy(cluster);
}

TEST(a_forged_proof_with_more_signers_costs_more_than_the_true_one)
{
	struct cluster *cluster = make("tendermint");
	struct message prevotes = {.kind = TENDERMINT_PREVOTES, .body = &(struct rounds_proof){.n = QUORUM}};
	message_shows(&prevotes, QUORUM);
	cluster->protocol->forgery->claim(cluster_node(cluster, 0), &prevotes);
	assert_int_equal(cost_of(cluster, prevotes), N);
	assert_int_equal(prevotes.size_bytes, (N - QUORUM) * 64);
	cluster_destroy(cluster);
}

/* The true messages show no signatures of others. */
TEST(an_invented_proof_has_the_costs_of_its_signers)
{
	struct cluster *cluster = make("qbft");
	struct node *node = cluster_node(cluster, 0);
	struct message change = {0};
	assert_true(cluster->protocol->forgery->campaign(node, &change, VIEW));
	cluster->protocol->forgery->claim(node, &change);
	assert_int_equal(cost_of(cluster, change), N);
	cluster_destroy(cluster);

	cluster = make("streamlet");
	struct message answer = {.kind = MESSAGE_PROTOCOL + 3, .body = &(struct block_said){0}};
	cluster->protocol->forgery->claim(cluster_node(cluster, 0), &answer);
	assert_int_equal(cost_of(cluster, answer), N);
	cluster_destroy(cluster);
}
