#include "protocols/older_rules.h"

#include "rounds/rounds.h"

extern const struct protocol protocol_tendermint, protocol_qbft;

void protocol_use_rules_of_0_9(struct plugin_value *protocol)
{
	if (protocol->plugin == &protocol_tendermint.plugin || protocol->plugin == &protocol_qbft.plugin) {
		struct rounds_settings *settings = (void *)protocol->settings;
		settings->repeats_blocks = true;
	}
}
