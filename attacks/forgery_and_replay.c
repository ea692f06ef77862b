/* Attacks with earlier messages or messages of others: `forge-certificate`, `bend-certificate`, `campaign`,
 * `replay`. */
#include "on_nodes.h"

struct attack_forge {
	struct attack_common common;
	bool stale;
};

#define CERTIFICATES_KEPT 8

struct forge_memory {
	struct message kept[CERTIFICATES_KEPT]; /* its first certificates */
	uint32_t n;
	uint32_t last_number; /* number of the last stored message, plus 1 */
};

/* Sends one of the node's old certificates in addition to the new one. */
static void send_stale(struct attack_copy *copy)
{
	struct forge_memory *memory = copy->memory;
	bool is_kept = memory->last_number == copy->message->number + 1;
	uint32_t n_older = is_kept ? memory->n - 1 : memory->n;
	if (n_older > 0) {
		copy->hands->send(copy, copy->to, &memory->kept[random_below(copy->stream, n_older)]);
	}
	if (!is_kept && memory->n < CERTIFICATES_KEPT) {
		memory->kept[memory->n++] = *copy->message;
		memory->last_number = copy->message->number + 1;
	}
}

static void forge_tamper(const void *settings, struct attack_copy *copy)
{
	if (copy->role != ROLE_CERTIFICATE) {
		return;
	}
	if (((const struct attack_forge *)settings)->stale) {
		send_stale(copy);
	} else {
		copy->hands->claim(copy);
	}
}

NEEDS(forge_needs, NEEDS_CERTIFICATES);

static const struct param forge_certificate_params[] = {
	ATTACK_WHO_PARAMS(struct attack_forge),
	{PARAM(BOOL, "stale", struct attack_forge, stale), .fallback = "off",
		.help = "whether the attacker replays old certificates instead of forging new ones. With `off`, its "
				"certificates claim signatures that do not exist. With `on`, it resends its own earlier "
				"certificates, which are valid but outdated"},
	PARAM_END,
};

const struct attack attack_forge_certificate = {
	.plugin = {PLUGIN("forge-certificate", forge_certificate_params, struct attack_forge),
		.summary = "attaches forged certificates to its view-change, new-view, checkpoint and state-transfer "
				   "messages",
		.finish = attack_nodes_finish, .facts = "allows replays"},
	.knows = "the message formats. The attacker does not have others' keys, so receivers reject the forged "
			 "certificates (KPI `refused`). A forged checkpoint carries only the attacker's own vote",
	.tamper = forge_tamper,
	.needs = forge_needs,
	.memory_size = sizeof(struct forge_memory),
};

struct attack_bend_certificate {
	struct attack_split split;
	int how; /* index in the choices */
};

enum { HOW_OMIT, HOW_OLDER, HOW_SPLIT };

static void bend_tamper(const void *settings, struct attack_copy *copy)
{
	const struct attack_bend_certificate *attack = settings;
	if (copy->role != ROLE_CERTIFICATE && copy->role != ROLE_PROPOSAL) {
		return; /* proposals of chained protocols contain certificates too */
	}
	/* The first group and receivers without a group get the true certificate. The other groups get reduced ones. */
	bool truth = copy->group == VERSION_GIVEN || copy->group == 0;
	if (attack->how == HOW_SPLIT ? !truth && copy->group % 2 == 1 : attack->how == HOW_OMIT) {
		copy->hands->bend(copy, BEND_OMIT);
	} else if (attack->how == HOW_SPLIT ? !truth : attack->how == HOW_OLDER) {
		copy->hands->bend(copy, BEND_OLDER);
	}
}

static bool bend_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	return attack_groups_finish(split_groups(settings), param, error) &&
		attack_nodes_finish(settings, shape, param, error);
}

NEEDS(bend_needs, NEEDS_BENDING);

static const struct param bend_params[] = {
	ATTACK_WHO_PARAMS(struct attack_split),
	{PARAM(CHOICE, "how", struct attack_bend_certificate, how), .choices = "omit|older|split", .fallback = "omit",
		.help = "how the attacker weakens its certificates. `omit` leaves out the batches that it has prepared. "
				"`older` sends an earlier checkpoint instead of the latest one. `split` sends the correct "
				"certificate to the first of the `groups`, and alternates between `omit` and `older` for the other "
				"groups"},
	{PARAM(GROUPS, "groups", struct attack_split, groups),
		.help = "groups of validators that receive different certificates with `how: split`, such as [[1], [2, 3]]. "
				"If unset, the honest validators are split into two halves"},
	PARAM_END,
};

const struct attack attack_bend_certificate = {
	.plugin = {PLUGIN("bend-certificate", bend_params, struct attack_bend_certificate),
		.summary = "sends incomplete or outdated certificates in view changes, new views and proposals",
		.finish = bend_finish, .facts = "allows replays"},
	.knows = "the valid signed messages that it has received. Receivers cannot detect that it leaves some of them out",
	.tamper = bend_tamper,
	.needs = bend_needs,
	.groups_default = GROUPS_HALVES,
	.groups = split_groups,
};

struct attack_campaign {
	struct attack_common common;
	sim_time every_ns;
	int64_t ahead;
};

struct campaign_memory {
	sim_time next;
	uint64_t view; /* the last view that it requested */
};

static void campaign_tamper(const void *settings, struct attack_copy *copy)
{
	const struct attack_campaign *attack = settings;
	struct campaign_memory *memory = copy->memory;
	if (copy->now < memory->next) {
		return;
	}
	memory->next = sim_time_add(copy->now, attack->every_ns);
	struct message call = *copy->message;
	if (!copy->hands->campaign(copy, &call, memory->view, (uint64_t)attack->ahead)) {
		return;
	}
	memory->view = call.view;
	for (uint32_t to = 0; to < copy->node->n_validators; to++) {
		if (to != copy->node->id) {
			copy->hands->send(copy, to, &call);
		}
	}
}

NEEDS(campaign_needs, NEEDS_CAMPAIGNS);

static const struct param campaign_params[] = {
	ATTACK_WHO_PARAMS(struct attack_campaign),
	{PARAM(DURATION, "every", struct attack_campaign, every_ns), .flags = PARAM_EXCLUDE_MIN, .max = (double)SIM_NEVER,
		.fallback = "100 ms", .help = "minimum time between two of the attacker's requests for a view change"},
	{PARAM(INT, "ahead", struct attack_campaign, ahead), RANGE(1, 1e15), .fallback = "1", .unit = "views",
		.help = "how many views ahead of the current view the attacker's requested view lies"},
	PARAM_END,
};

const struct attack attack_campaign = {
	.plugin = {PLUGIN("campaign", campaign_params, struct attack_campaign),
		.summary = "keeps requesting a view change, although the current leader is working correctly",
		.finish = attack_nodes_finish, .facts = "allows replays"},
	.knows =
		"its own view. An honest validator could send the same requests, but would then stop voting in the view "
		"that it asks to leave. The attacker keeps voting, so that more attackers than the protocol tolerates can also "
		"break agreement",
	.tamper = campaign_tamper,
	.needs = campaign_needs,
	.memory_size = sizeof(struct campaign_memory),
};

struct attack_replay {
	struct attack_common common;
	double probability;
};

#define REPLAY_KEPT 256

struct replay_memory {
	struct {
		struct message message;
		uint32_t to;
	} kept[REPLAY_KEPT]; /* a ring */
	uint64_t n;          /* all messages ever stored */
};

static void replay_tamper(const void *settings, struct attack_copy *copy)
{
	const struct attack_replay *attack = settings;
	struct replay_memory *memory = copy->memory;
	if (copy->to >= copy->node->n_validators) {
		return; /* clients match replies with their own requests */
	}
	if (memory->n > 0 && random_unit(copy->stream) < attack->probability) {
		uint64_t n = memory->n < REPLAY_KEPT ? memory->n : REPLAY_KEPT;
		uint64_t at = random_below(copy->stream, n);
		copy->hands->send(copy, memory->kept[at].to, &memory->kept[at].message);
	}
	uint64_t at = memory->n++ % REPLAY_KEPT;
	memory->kept[at].message = *copy->message;
	memory->kept[at].to = copy->to;
}

static const struct param replay_params[] = {
	ATTACK_WHO_PARAMS(struct attack_replay),
	{PARAM(REAL, "probability", struct attack_replay, probability), .max = 1, .fallback = "0.5",
		.help = "probability that the attacker resends an old message when it sends a new one to a validator"},
	PARAM_END,
};

const struct attack attack_replay = {
	.plugin = {PLUGIN("replay", replay_params, struct attack_replay),
		.summary = "replays its own old messages to the validators that originally received them",
		.finish = attack_nodes_finish, .facts = "allows replays"},
	.knows = "the last 256 messages that it has sent, which it can resend but not change",
	.tamper = replay_tamper,
	.memory_size = sizeof(struct replay_memory),
};
