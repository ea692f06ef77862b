/* What it takes to show who has signed: protocols/signatures.h. */

#include "test.h"

#include "cluster.h"
#include "signatures.h"

TEST(sizes_and_verifications)
{
	for (uint32_t n = 1; n <= 200; n++) {
		for (uint32_t signers = 0; signers <= n; signers++) {
			struct message list = {0}, one = {0};
			signatures_count(&list, SIGNATURES_LIST, signers, true);
			signatures_count(&one, SIGNATURES_AGGREGATE, signers, false);
			assert_int_equal(signatures_bytes(SIGNATURES_LIST, n, signers), 64 * signers);
			assert_int_equal(message_n_signatures(&list), signers);
			assert_int_equal(list.flags, 0);
			assert_int_equal(signatures_bytes(SIGNATURES_AGGREGATE, n, signers), 96 + n / 8 + (n % 8 != 0));
			assert_int_equal(message_n_signatures(&one), 1);
			assert_int_equal(one.flags, MESSAGE_AGGREGATES);
			signatures_count(&list, SIGNATURES_LIST, 3, true); /* another quorum's, in the same message */
			signatures_count(&one, SIGNATURES_AGGREGATE, 3, true);
			assert_int_equal(message_n_signatures(&list), signers + 3);
			assert_int_equal(message_n_signatures(&one), 2);
			assert_int_equal(one.flags, MESSAGE_AGGREGATES | MESSAGE_AGGREGATED);
		}
	}
}

/* A Streamlet validator that comes back is told of a block with the votes of the three others. */
TEST(streamlet_shows_votes)
{
	uint64_t bytes[2];
	for (int aggregate = 0; aggregate < 2; aggregate++) {
		struct cluster *cluster = cluster_make(.protocol = aggregate ? "streamlet signatures=aggregate delta=20ms"
																	 : "streamlet delta=20ms",
			.latency = "constant value=5ms", .n = 4);
		cluster_crash(cluster, 0, 3);
		cluster_submit_all(cluster, SIM_MS, 7);
		cluster_run(cluster, 60 * SIM_SECOND);
		assert_int_equal(cluster->nodes[0].n_transactions, 1);
		uint64_t before = cluster->world.traffic->counts.bytes[CLASS_CONTROL],
				 messages = cluster->world.traffic->counts.messages[CLASS_CONTROL];
		cluster_restart(cluster, 61 * SIM_SECOND, 3);
		cluster_run(cluster, 62 * SIM_SECOND);
		assert_int_equal(cluster->nodes[3].n_transactions, 1);
		bytes[aggregate] = cluster->world.traffic->counts.bytes[CLASS_CONTROL] - before;
		messages = cluster->world.traffic->counts.messages[CLASS_CONTROL] - messages;
		assert_true(messages > 3);
		cluster_destroy(cluster);
	}
	assert_true(bytes[0] > bytes[1]);
	assert_int_equal((bytes[0] - bytes[1]) % (3 * 64 - 97), 0); /* for each block that is shown */
}
