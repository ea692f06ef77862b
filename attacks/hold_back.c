/* `hold-back`: the log contains a gradient's digest, but the store lacks the blob, at least for some readers. */
#include "common.h"

#include "workloads/app.h"
#include "workloads/gradient.h"

#include <stdio.h>
#include <string.h>

struct attack_hold_back {
	struct attack_common common;
	int64_t given_to;
	int digest; /* 0: the digest of the blob */
};

static bool hold_back_alter(const void *settings, const struct alter_view *view, struct command *command)
{
	const struct attack_hold_back *attack = settings;
	if (command->body == NULL || strcmp(view->app->commands[command->kind].name, "submit") != 0) {
		return false;
	}
	struct gradient *gradient = arena_new(view->arena, struct gradient);
	*gradient = *(const struct gradient *)command->body;
	gradient->reach = attack->given_to < gradient->reach ? (uint32_t)attack->given_to : gradient->reach;
	command->body = gradient;
	command->argument.integer[0] ^= attack->digest;
	return true;
}

static const struct param params[] = {
	ATTACK_WHO_PARAMS(struct attack_hold_back),
	{PARAM(INT, "given_to", struct attack_hold_back, given_to), .max = SIM_NODES_MAX, .fallback = "0",
		.help = "number of validators that can download the attacker's gradient. They are the attacker itself and "
				"the validators that follow it by index"},
	{PARAM(CHOICE, "digest", struct attack_hold_back, digest), .choices = "right|wrong", .fallback = "right",
		.help = "whether the attacker announces the correct hash (digest) of its gradient. With `wrong`, the hash "
				"does not match, so the gradient is rejected even if the validators can download it"},
	PARAM_END,
};

const struct attack attack_hold_back = {
	.plugin = {PLUGIN("hold-back", params, struct attack_hold_back),
		.summary = "withholds its gradient: it announces the gradient's hash, but lets few or no validators "
				   "download the gradient itself (`fltrain` workload)",
		.facts = "needs gradients", .finish = attack_finish},
	.knows = "only what all validators know. If at most floor((n-1)/3) validators can download the gradient, the "
			 "round leaves it out without delay. If more can, the gradient counts, and the others must fetch it from "
			 "them",
	.alter = hold_back_alter,
};
