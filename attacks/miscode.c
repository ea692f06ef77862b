/* `miscode`: a leader encodes its blocks inconsistently. */
#include "on_nodes.h"

static void miscode_tamper(const void *settings, struct attack_copy *copy)
{
	copy->hands->miscode(copy);
}

NEEDS(miscode_needs, NEEDS_FRAGMENTS);

const struct attack attack_miscode = {
	.plugin = {PLUGIN("miscode", attack_who_params, struct attack_who),
		.summary = "erasure-codes its block inconsistently: all fragments match one Merkle root, but different "
				   "subsets of them decode to different blocks",
		.finish = attack_nodes_finish},
	.knows = "the values that it encodes. Every second fragment belongs to the value without its transactions, and all "
			 "Merkle paths are valid. A receiver detects the attack if it encodes the restored value again",
	.tamper = miscode_tamper,
	.needs = miscode_needs,
};
