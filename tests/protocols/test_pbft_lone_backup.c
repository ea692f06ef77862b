/* A backup of PBFT that has left a view alone executes what a quorum commits there, and casts no vote. The delays are 10 ms. */
#include "pbft.h"

#define PBFT "pbft batch=1 view_timeout=1s"
#define LONE 3
#define LEFT_AT ms(1500)

/* The lone backup has prepared instance 1, and has left view 0 because the others' commits are held back. It cannot fetch a
 * state, since all status messages are lost. */
static struct cluster *with_lone_backup(uint32_t n, const char *settings)
{
	struct cluster *cluster = pbft_cluster(n, settings);
	cluster_rule(cluster, .kind = PBFT_COMMIT, .to = NODE(LONE), .until_ns = LEFT_AT, .do_hold = true);
	cluster_rule(cluster, .kind = PBFT_STATUS, .do_drop = true);
	cluster_rule(cluster, .kind = PBFT_FETCH, .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, LEFT_AT);
	assert_int_equal(cluster_view(cluster, LONE), 1);
	assert_int_equal(cluster_view(cluster, 1), 0);
	assert_int_equal(cluster->nodes[LONE].n_executed, 0);
	return cluster;
}

/* Hands the lone backup a message about instance 2, whose batch has this one transaction. */
static void tell(struct cluster *cluster, enum pbft_kind kind, uint32_t from, uint64_t view, transaction_id transaction)
{
	const struct batch *batch = cluster_batch(cluster, &transaction, 1);
	const struct message message = {
		.kind = kind, .from = from, .view = view, .instance = 2, .digest = batch->digest, .body = batch};
	cluster_inject(cluster, 0, LONE, &message);
	cluster_run(cluster, cluster->world.now + ms(1));
}

TEST(test_lone_backup_keeps_pace_without_a_vote)
{
	struct cluster *cluster = with_lone_backup(4, PBFT);
	const size_t prepares = cluster_rule(cluster, .kind = PBFT_PREPARE, .from = NODE(LONE));
	const size_t commits = cluster_rule(cluster, .kind = PBFT_COMMIT, .from = NODE(LONE));
	cluster_release(cluster);
	cluster_submit(cluster, seconds(2), 0, 8);
	cluster_run(cluster, seconds(5));
	assert_int_equal(cluster->nodes[LONE].n_executed, 2);
	assert_int_equal(cluster->nodes[LONE].executed[1].at_ns, ms(2030));
	assert_int_equal(cluster_struck(cluster, prepares) + cluster_struck(cluster, commits), 0);
	assert_int_equal(cluster_view(cluster, LONE), 1);
	assert_int_equal(pbft_make_view_change(cluster_node(cluster, LONE), 2)->n_prepared, 1);
	cluster_end(cluster);
}

/* Seven replicas need five commits. Repeated ones, prepares, and commits for another batch or view are no substitute. */
TEST(test_lone_backup_needs_a_quorum_of_commits)
{
	struct cluster *cluster = with_lone_backup(7, PBFT);
	cluster_release(cluster);
	tell(cluster, PBFT_PRE_PREPARE, 0, 0, 8);
	const uint32_t senders[] = {0, 1, 2, 4, 4};
	for (size_t i = 0; i < sizeof(senders) / sizeof(*senders); i++) {
		tell(cluster, PBFT_COMMIT, senders[i], 0, 8);
	}
	tell(cluster, PBFT_PREPARE, 5, 0, 8);
	tell(cluster, PBFT_COMMIT, 5, 1, 8);
	tell(cluster, PBFT_COMMIT, 6, 0, 9);
	assert_int_equal(cluster->nodes[LONE].n_executed, 1);
	tell(cluster, PBFT_COMMIT, 5, 0, 8);
	assert_true(cluster_executed(cluster, LONE, 8));
	cluster_destroy(cluster);
}

/* The primary has sent the lone backup another batch than the one that the quorum commits. */
TEST(test_lone_backup_executes_no_other_batch)
{
	for (int is_proposal_first = 0; is_proposal_first <= 1; is_proposal_first++) {
		struct cluster *cluster = with_lone_backup(4, PBFT);
		cluster_release(cluster);
		if (is_proposal_first) {
			tell(cluster, PBFT_PRE_PREPARE, 0, 0, 9);
		}
		for (uint32_t from = 0; from < LONE; from++) {
			tell(cluster, PBFT_COMMIT, from, 0, 8);
		}
		tell(cluster, PBFT_PRE_PREPARE, 0, 0, 9);
		assert_int_equal(cluster->nodes[LONE].n_committed, 1);
		cluster_destroy(cluster);
	}
}

/* Only the primary's pre-prepare counts, and it may come after the commits. */
TEST(test_lone_backup_waits_for_the_primarys_batch)
{
	struct cluster *cluster = with_lone_backup(4, PBFT);
	cluster_release(cluster);
	tell(cluster, PBFT_PRE_PREPARE, 1, 0, 9);
	for (uint32_t from = 0; from < LONE; from++) {
		tell(cluster, PBFT_COMMIT, from, 0, 8);
	}
	assert_int_equal(cluster->nodes[LONE].n_executed, 1);
	tell(cluster, PBFT_PRE_PREPARE, 0, 0, 8);
	assert_true(cluster_executed(cluster, LONE, 8));
	cluster_destroy(cluster);
}

/* The checkpoints reach the lone backup late, so the instances from 3 on begin above its high watermark. */
TEST(test_lone_backup_keeps_early_messages)
{
	struct cluster *cluster = with_lone_backup(4, PBFT " checkpoint_interval=2 watermark_window=2");
	cluster_release(cluster);
	cluster_rule(cluster, .kind = PBFT_CHECKPOINT, .to = NODE(LONE), .delay_ns = ms(35));
	cluster_submit_many(cluster, seconds(2), 0, 0, 8, 9);
	cluster_run(cluster, seconds(3));
	assert_int_equal(cluster->nodes[LONE].n_executed, 10);
	cluster_end(cluster);
}

/* After a crash, the quorum needs the lone backup again. */
TEST(test_lone_backup_votes_in_the_next_view)
{
	struct cluster *cluster = with_lone_backup(4, PBFT);
	cluster_release(cluster);
	cluster_submit(cluster, seconds(2), 0, 8);
	cluster_crash(cluster, seconds(3), 0);
	cluster_submit_all(cluster, seconds(3.1), 9);
	cluster_run(cluster, seconds(6));
	cluster_assert_each(cluster, 1, 4, n_executed, 3);
	cluster_assert_story(cluster, "n3 executes 2 in view 0 [8]", "n3 executes 3 in view 1 [9]");
	cluster_end(cluster);
}

/* A restart keeps the accepted batch, but clears its votes. The digest of cleared votes is also that of the empty batch. */
TEST(test_restarted_lone_backup_counts_only_commits_for_its_batch)
{
	for (uint32_t n_committed = 0; n_committed <= 1; n_committed++) {
		struct cluster *cluster = with_lone_backup(4, PBFT " write_delay=1ms");
		cluster_crash(cluster, LEFT_AT + ms(10), LONE);
		cluster_restart(cluster, LEFT_AT + ms(20), LONE);
		cluster_run(cluster, LEFT_AT + ms(30));
		const transaction_id accepted = 7;
		const uint64_t digest = cluster_batch(cluster, &accepted, n_committed)->digest;
		for (uint32_t from = 0; from < LONE; from++) {
			cluster_inject(cluster, 0, LONE,
				&(struct message){.kind = PBFT_COMMIT, .from = from, .instance = 1, .digest = digest});
		}
		cluster_run(cluster, LEFT_AT + ms(31));
		assert_int_equal(cluster->nodes[LONE].n_executed, n_committed);
		cluster_destroy(cluster);
	}
}
