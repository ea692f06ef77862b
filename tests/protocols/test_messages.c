/* The descriptions of messages: all are there, and hold for the messages that a cluster sends. */
#include "cluster.h"

#include <string.h>

#include "test.h"

TEST(each_message_of_each_protocol_is_described)
{
	for (size_t p = 0; protocol_registry.plugins[p] != NULL; p++) {
		const struct protocol *protocol = (const void *)protocol_registry.plugins[p];
		size_t n_names = 0, n_formats = 0;
		while (protocol->message_names[n_names] != NULL) {
			n_names++;
		}
		while (protocol->messages[n_formats].fields != NULL) {
			const struct message_format *format = &protocol->messages[n_formats++];
			for (const struct message_field *field = format->fields; field->name != NULL; field++) {
				assert_non_null(field_type_name(field));
				assert_ptr_equal(message_field_find(format, field->name), field); /* no name twice */
				assert_int_equal(strspn(field->name, "abcdefghijklmnopqrstuvwxyz_"), strlen(field->name));
			}
		}
		assert_int_equal(n_names, n_formats);
	}
}

/* Looks at each message that comes: its fields can be read; those that can be changed hold the new value then, and the
 * message itself is as before. */
static bool look(struct cluster *cluster, uint32_t to, const struct message *message, void *context)
{
	const struct message_format *format = message_format_of(cluster->protocol->messages, message->kind);
	uint64_t *seen = context;
	const struct message before = *message;
	char text[400];
	assert_non_null(format);
	message_print(message, format, text, sizeof(text));
	for (const struct message_field *field = format->fields; field->name != NULL; field++) {
		uint64_t value = message_get(message, field);
		assert_non_null(strstr(text, field->name));
		struct message copy = *message;
		bool is_pointer = field->type == FIELD_BATCH || field->type == FIELD_CERTIFICATE;
		uint64_t other = is_pointer ? value : field->type == FIELD_FLAG ? !value : value + 1;
		struct node *sender = cluster_node(cluster, message->from);
		if (message_set(sender, &copy, format, field, other)) {
			assert_int_equal(message_get(&copy, field), other);
		} else {
			assert_memory_equal(&copy, message, sizeof(copy));
		}
		assert_int_equal(message_get(message, field), value);
	}
	assert_memory_equal(&before, message, sizeof(before));
	*seen |= UINT64_C(1) << message->kind;
	return false;
}

/* With a crash and losses, so that validators also change views and ask each other for what they lack. */
TEST(descriptions_hold_for_real_messages)
{
	static const struct {
		const char *protocol;
		unsigned n_kinds; /* that must have been sent between validators */
	} rows[] = {
		{"none", 1},
		{"central", 2},
		{"raft snapshot_every=4 pre_vote=on", 6},
		{"pbft checkpoint_interval=4 watermark_window=8", 9},
		{"streamlet", 4},
		{"tendermint", 5},
		{"qbft", 6},
		{"hotstuff", 8},
		{"chained-hotstuff", 5},
		{"jolteon", 5},
		{"monadbft", 6},
		{"mysticeti", 3},
		{"bullshark", 5},
		{"tusk", 5},
		{"nakamoto interval=2s", 3},
		{"authority interval=2s", 3},
		{"gasper interval=2s", 4},
	};
	for (size_t r = 0; r < sizeof(rows) / sizeof(rows[0]); r++) {
		struct cluster *cluster = cluster_make(.protocol = rows[r].protocol, .n = 4, .loss = 0.1,
			.retry_ns = SIM_SECOND);
		uint64_t seen = 0;
		cluster_rule(cluster, .when = look, .context = &seen);
		cluster_crash(cluster, 2 * SIM_SECOND, 0);
		cluster_restart(cluster, 20 * SIM_SECOND, 0);
		for (transaction_id i = 0; i < 60; i++) {
			cluster_submit_all(cluster, i * SIM_SECOND / 2, i);
		}
		cluster_run(cluster, 60 * SIM_SECOND);
		if ((unsigned)__builtin_popcountll(seen) < rows[r].n_kinds) {
			fail_msg("%s: only %d kinds of messages", rows[r].protocol, __builtin_popcountll(seen));
		}
		cluster_destroy(cluster);
	}
}
