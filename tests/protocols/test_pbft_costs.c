/* What PBFT's messages cost by how they are authenticated. OSDI'99 5: one signature a message, verified by
 * each receiver; or an authenticator, a MAC a receiver. Closed forms of one instance's processor time. */
#include "pbft.h"

#define SIGN 1000
#define VERIFY 100
#define MAC 7

static struct cluster *run(uint32_t n, const char *settings)
{
	struct cluster *cluster = cluster_make(.protocol = settings, .n = n,
		.costs = {.sign_ns = SIGN, .verify_ns = VERIFY, .mac_ns = MAC});
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, seconds(1));
	assert_int_equal(cluster->nodes[n - 1].n_executed, 1);
	return cluster;
}

/* The primary: its pre-prepare and commit; the backups' prepares and commits. A backup: its prepare and
 * commit; the pre-prepare and its request, the others' prepares but for the primary's, the others' commits. */
TEST(test_processor_time)
{
	for (uint32_t n = 4; n <= 13; n += 3) {
		struct cluster *cluster = run(n, "pbft batch=1");
		int64_t others = n - 1;
		assert_int_equal(cluster_node(cluster, 0)->traffic->busy_ns, 2 * SIGN + 2 * others * VERIFY);
		assert_int_equal(cluster_node(cluster, 1)->traffic->busy_ns, 2 * SIGN + (2 + (others - 1) + others) * VERIFY);
		cluster_destroy(cluster);

		cluster = run(n, "pbft batch=1 authentication=macs");
		assert_int_equal(cluster_node(cluster, 0)->traffic->busy_ns, 2 * others * MAC + 2 * others * MAC);
		assert_int_equal(
			cluster_node(cluster, 1)->traffic->busy_ns, 2 * others * MAC + (2 + (others - 1) + others) * MAC);
		cluster_destroy(cluster);
	}
}

/* The number of relays that reach a silent primary, if its three backups get 1,000 requests in each of ten seconds. */
static uint64_t n_relayed(struct node_costs costs, const char *settings)
{
	struct cluster *cluster = cluster_make(.protocol = settings, .n = 4, .costs = costs, .quiet = true);
	const size_t relays = cluster_rule(cluster, .kind = MESSAGE_REQUEST, .to = NODE(0), .do_drop = true);
	for (uint32_t backup = 1; backup < 4; backup++) {
		cluster_submit_many(cluster, 0, ms(1), backup, 0, 10000);
	}
	cluster_run(cluster, seconds(10.5));
	const uint64_t n = cluster_struck(cluster, relays);
	cluster_destroy(cluster);
	return n;
}

/* A quarter of the ten seconds, and of the fifteen that are saved up, suffices for 25,000 relays of 250 us. */
TEST(test_relays_take_a_quarter_of_the_primarys_time)
{
#define PATIENT "pbft view_timeout=15s"
	const struct node_costs costs = {.receive_ns = 50000, .verify_ns = 200000, .mac_ns = 1000};
	assert_in_range(n_relayed(costs, PATIENT), 24990, 25010);
	assert_int_equal(n_relayed(costs, PATIENT " authentication=macs"), 30000);
	assert_int_equal(n_relayed((struct node_costs){0}, PATIENT), 30000);
}

/* 8 bytes a receiver in every copy. */
TEST(test_bytes)
{
	for (uint32_t n = 4; n <= 10; n += 3) {
		struct cluster *signatures = run(n, "pbft batch=1");
		struct cluster *macs = run(n, "pbft batch=1 authentication=macs");
		uint64_t messages = signatures->world.traffic->counts.messages[CLASS_AGREEMENT];
		assert_int_equal(messages, (n - 1) + (n - 1) * (n - 1) + n * (n - 1));
		assert_int_equal(macs->world.traffic->counts.messages[CLASS_AGREEMENT], messages);
		assert_int_equal(macs->world.traffic->counts.bytes[CLASS_AGREEMENT],
			signatures->world.traffic->counts.bytes[CLASS_AGREEMENT] + messages * 8 * (n - 1));
		cluster_destroy(signatures);
		cluster_destroy(macs);
	}
}

/* View changes and new views are signed all the same; what goes to one replica alone has one MAC. */
static uint64_t seen[256], with_macs[256];

static bool note(struct cluster *cluster, uint32_t to, const struct message *message, void *context)
{
	seen[message->kind]++;
	with_macs[message->kind] += (message->flags & MESSAGE_MACS) != 0;
	return false;
}

TEST(test_what_is_signed)
{
	struct cluster *cluster =
		cluster_make(.protocol = "pbft batch=1 authentication=macs view_timeout=1s checkpoint_interval=1", .n = 4);
	cluster_rule(cluster, .when = note);
	memset(seen, 0, sizeof(seen));
	memset(with_macs, 0, sizeof(with_macs));
	cluster_crash(cluster, 0, 0);
	cluster_submit(cluster, 0, 1, 7);
	cluster_submit_all(cluster, ms(10), 7);
	cluster_restart(cluster, seconds(2), 0);
	cluster_run(cluster, seconds(5));
	static const uint8_t macs[] = {
		PBFT_PRE_PREPARE, PBFT_PREPARE, PBFT_COMMIT, PBFT_CHECKPOINT, PBFT_FETCH, PBFT_STATUS};
	for (size_t i = 0; i < sizeof(macs); i++) {
		assert_true(seen[macs[i]] > 0);
		assert_int_equal(with_macs[macs[i]], seen[macs[i]]);
	}
	assert_true(seen[PBFT_VIEW_CHANGE] > 0 && seen[PBFT_NEW_VIEW] > 0);
	assert_int_equal(with_macs[PBFT_VIEW_CHANGE] + with_macs[PBFT_NEW_VIEW], 0);
	cluster_end(cluster);
}

/* A certificate costs its receiver one verification for each signature in it. n = 4, the primary crashes with
 * one request prepared everywhere: each view change shows the 3 signatures of its certificate, and the new
 * view only that of its one proposal. */
static sim_time busy_before[4];

static bool note_busy(struct cluster *cluster, uint32_t to, const struct message *message, void *context)
{
	*(uint64_t *)context = message_n_signatures(message);
	return false;
}

TEST(test_certificates_cost_what_they_show)
{
	uint64_t n_shown[2] = {0};
	struct cluster *cluster = cluster_make(.protocol = "pbft batch=1 view_timeout=1s", .n = 4,
		.costs = {.verify_ns = VERIFY});
	cluster_rule(cluster, .kind = PBFT_VIEW_CHANGE, .when = note_busy, .context = &n_shown[0]);
	cluster_rule(cluster, .kind = PBFT_NEW_VIEW, .when = note_busy, .context = &n_shown[1]);
	cluster_rule(cluster, .kind = PBFT_COMMIT, .view_until = 1, .do_drop = true);
	cluster_rule(cluster, .kind = PBFT_STATUS, .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_crash(cluster, ms(100), 0);
	cluster_run(cluster, ms(900));
	for (uint32_t i = 0; i < cluster->n; i++) {
		busy_before[i] = cluster_node(cluster, i)->traffic->busy_ns;
	}
	cluster_run(cluster, ms(1036)); /* the timers run from 10 ms on; the new view comes 20 ms after they expire */
	assert_int_equal(n_shown[0], 3);
	assert_int_equal(n_shown[1], 1);
	assert_int_equal(cluster_node(cluster, 1)->traffic->busy_ns - busy_before[1], 2 * (1 + 3) * VERIFY);
	assert_int_equal(cluster_node(cluster, 2)->traffic->busy_ns - busy_before[2], (2 * (1 + 3) + (1 + 1)) * VERIFY);
	cluster_destroy(cluster);
}

static bool add_bytes(struct cluster *cluster, uint32_t to, const struct message *message, void *context)
{
	*(double *)context += message->size_bytes;
	return false;
}

/* Each of n - 1 backups sends the n - 2 others ten certificates of 2f+1 votes. */
TEST(test_signed_view_changes_have_cubic_bytes)
{
	for (uint32_t n = 7; n <= 31; n += 12) {
		double bytes = 0;
		struct cluster *cluster = cluster_make(.protocol = "pbft batch=1 view_timeout=1s", .n = n, .quiet = true);
		cluster_rule(cluster, .kind = PBFT_VIEW_CHANGE, .when = add_bytes, .context = &bytes);
		cluster_submit_many(cluster, 0, ms(1), 0, 0, 10);
		cluster_crash(cluster, ms(200), 0);
		cluster_submit_all(cluster, ms(300), 10);
		cluster_run(cluster, seconds(2));
		const double of_votes = (n - 1) * (n - 2) * 10 * 64 * (2 * n + 1) / 3.;
		assert_true(bytes >= of_votes && bytes < 1.1 * of_votes);
		cluster_destroy(cluster);
	}
}
