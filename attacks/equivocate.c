/* Attacks that send different messages to different validators: `equivocate`, `lying-leader`, `collude`,
 * `double-vote`. */
#include "on_nodes.h"

#include <inttypes.h>
#include <stdio.h>

/* Each group receives one version. Groups must not overlap, and they must not include a lone attacker. */
static bool split_groups_finish(const struct attack_split *attack, const char **param, char error[256])
{
	const struct node_groups *groups = &attack->groups;
	const struct node_list *who = &attack->common.nodes;
	*param = "groups";
	for (size_t g = 0; g < groups->n; g++) {
		for (size_t i = 0; i < groups->groups[g].n; i++) {
			uint32_t node = groups->groups[g].nodes[i];
			if (who->n == 1 && who->nodes[0] == node) {
				snprintf(error, 256, "names the attacker itself, %" PRIu32 ": groups may contain only other validators",
					node);
				return false;
			}
			for (size_t h = 0; h < g; h++) {
				for (size_t k = 0; k < groups->groups[h].n; k++) {
					if (groups->groups[h].nodes[k] == node) {
						snprintf(
							error, 256, "names %" PRIu32 " in two groups: each validator gets only one proposal", node);
						return false;
					}
				}
			}
		}
	}
	return true;
}

static bool split_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct attack_split *attack = settings;
	return attack_groups_finish(&attack->groups, param, error) && split_groups_finish(attack, param, error) &&
		attack_nodes_finish(settings, shape, param, error);
}

/* Changes the proposal and the matching votes. A primary that proposes A to a node and sends the same node a
 * commit for B would only expose itself. */
static void equivocate_tamper(const void *settings, struct attack_copy *copy)
{
	if (copy->role == ROLE_PROPOSAL) {
		uint32_t version = copy->group == VERSION_GIVEN ? 0 : copy->group;
		copy->withheld = !copy->hands->propose(copy, version);
	} else if (copy->role == ROLE_VOTE) {
		copy->hands->vote(copy, copy->group);
	}
}

NEEDS(equivocate_needs, NEEDS_PROPOSALS);

NEEDS(lying_leader_needs, NEEDS_PROPOSALS | NEEDS_TRUST);

#define GROUPS_PARAM(text) {PARAM(GROUPS, "groups", struct attack_split, groups), .help = text},

static const struct param equivocate_params[] = {
	ATTACK_WHO_PARAMS(struct attack_split),
	GROUPS_PARAM("groups of validators that receive conflicting proposals, such as [[1], [2, 3]]. The first group and "
				 "any unlisted validators receive the original proposal. If unset, the honest validators are split "
				 "into two halves") PARAM_END,
};

const struct attack attack_equivocate = {
	.plugin = {PLUGIN("equivocate", equivocate_params, struct attack_split),
		.summary = "sends conflicting proposals to different groups of validators, and sends each group votes for "
				   "the proposal that this group received",
		.finish = split_finish, .facts = "allows replays"},
	.knows = "the identity of all validators. The first group gets the true batch. The other groups get the same "
			 "transactions in another order. If there is only one transaction, they get another waiting transaction "
			 "or an empty batch. The attacker can sign only with its own key",
	.tamper = equivocate_tamper,
	.needs = equivocate_needs,
	.groups_default = GROUPS_HALVES,
	.groups = split_groups,
};

static const struct param lying_leader_params[] = {
	ATTACK_WHO_PARAMS(struct attack_split),
	GROUPS_PARAM("groups of validators that receive conflicting log entries, such as [[1], [2, 3]]. Unlisted "
				 "validators receive the original entry. If unset, every follower receives a different entry")
		PARAM_END,
};

const struct attack attack_lying_leader = {
	.plugin = {PLUGIN("lying-leader", lying_leader_params, struct attack_split),
		.summary = "sends conflicting log entries to different followers while it is the leader",
		.finish = split_finish, .facts = "allows replays"},
	.knows = "the identity of all validators. Followers cannot detect the attack, because no message between "
			 "followers identifies a batch. The conflicting entries are made as in `equivocate`",
	.tamper = equivocate_tamper,
	.needs = lying_leader_needs,
	.groups_default = GROUPS_EACH,
	.groups = split_groups,
};

static void collude_tamper(const void *settings, struct attack_copy *copy)
{
	if (copy->role == ROLE_VOTE) {
		copy->hands->vote(copy, copy->group);
	}
}

NEEDS(collude_needs, NEEDS_BATCH_VOTES);

static const struct param collude_params[] = {
	ATTACK_WHO_PARAMS(struct attack_split),
	GROUPS_PARAM("groups of validators that receive the attacker's votes for different, conflicting proposals. If "
				 "unset, each validator receives a vote for the proposal that the equivocating leader sent to it")
		PARAM_END,
};

const struct attack attack_collude = {
	.plugin = {PLUGIN("collude", collude_params, struct attack_split),
		.summary = "helps an equivocating leader: it sends each validator a vote for whichever proposal that "
				   "validator received",
		.finish = split_finish, .facts = "allows replays"},
	.knows = "all messages of the validators that equivocate. If none does, the attacker follows the protocol",
	.tamper = collude_tamper,
	.needs = collude_needs,
	.groups_default = GROUPS_GIVEN,
	.groups = split_groups,
};

static void double_vote_tamper(const void *settings, struct attack_copy *copy)
{
	if (copy->role == ROLE_VOTE) {
		copy->hands->vote_twice(copy);
	}
}

NEEDS(double_vote_needs, NEEDS_SECOND_VOTES);

const struct attack attack_double_vote = {
	.plugin = {PLUGIN("double-vote", attack_who_params, struct attack_who),
		.summary = "casts conflicting votes: in PBFT it also votes for a second batch, and in Raft it votes for "
				   "every candidate",
		.finish = attack_nodes_finish, .facts = "allows replays"},
	.knows = "its own votes. The second vote is for another version of the batch if an equivocator has made one, else "
			 "for an unknown batch. Both votes go to the same validators",
	.tamper = double_vote_tamper,
	.needs = double_vote_needs,
};
