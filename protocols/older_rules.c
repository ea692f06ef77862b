#include "protocols/older_rules.h"

#include "central.h"
#include "pbft/pbft.h"
#include "raft/raft.h"
#include "rounds/rounds.h"

extern const struct protocol protocol_tendermint, protocol_qbft, protocol_raft, protocol_pbft, protocol_central;

void protocol_use_rules_of_0_9(struct plugin_value *protocol)
{
	if (protocol->plugin == &protocol_tendermint.plugin || protocol->plugin == &protocol_qbft.plugin) {
		struct rounds_settings *settings = (void *)protocol->settings;
		settings->repeats_blocks = true;
	}
}

void protocol_use_rules_of_1_0(struct plugin_value *protocol)
{
	if (protocol->plugin == &protocol_raft.plugin) {
		struct raft_settings *settings = (void *)protocol->settings;
		settings->has_no_reserve = true;
	}
	if (protocol->plugin == &protocol_pbft.plugin) {
		struct pbft_settings *settings = (void *)protocol->settings;
		settings->has_no_reserve = true;
	}
}

void protocol_use_rules_of_1_1(struct plugin_value *protocol)
{
	if (protocol->plugin == &protocol_pbft.plugin) {
		struct pbft_settings *settings = (void *)protocol->settings;
		settings->has_rules_of_1_1 = true;
	}
}

void protocol_use_rules_of_1_3(struct plugin_value *protocol)
{
	if (protocol->plugin == &protocol_pbft.plugin) {
		struct pbft_settings *settings = (void *)protocol->settings;
		settings->has_rules_of_1_3 = true;
	}
}

void protocol_use_rules_of_1_4(struct plugin_value *protocol)
{
	if (protocol->plugin == &protocol_central.plugin) {
		struct central_settings *settings = (void *)protocol->settings;
		settings->has_rules_of_1_4 = true;
	}
}
