/* `own-lie`: the behaviour that a protocol's script declares with `lie`. */
#include "on_nodes.h"

static void own_lie_tamper(const void *settings, struct attack_copy *copy)
{
	copy->withheld = !copy->hands->own_lie(copy);
}

NEEDS(own_lie_needs, NEEDS_OWN_LIE);

const struct attack attack_own_lie = {
	.plugin = {PLUGIN("own-lie", attack_who_params, struct attack_who),
		.summary = "runs the attack that a protocol written in Lua defines itself: each outgoing message is passed "
				   "to the script's function `lie`, which may drop it and send other messages",
		.finish = attack_nodes_finish},
	.knows =
		"the variables of its own validator, and the certificates that it has received. It can sign only in its own name",
	.tamper = own_lie_tamper,
	.needs = own_lie_needs,
};
