#include "external_node_requests.h"
#include "measure/final_wait.h"
#include "lab.h"
#include "environment.h"
#include "replicas/replicas.h"
#include "clients/transaction_store.h"
#include "protocols/questions.h"
#include "watch/watch.h"
#include "groups/groups.h"
#include "membership/membership.h"

#include "protocols/external.h"

#include <stdio.h>
#include <string.h>

void external_request(const struct node *node, transaction_id transaction, char *out, size_t size)
{
	const struct lab *lab = lab_of(node);
	transaction_of(lab, transaction)->awaits_program = true;
	lab->app->words->ask(lab->common, &transaction_of(lab, transaction)->command, out, size);
}

bool external_parse(
	struct node *node, transaction_id transaction, const struct program_answer *answer, uint64_t *result, char why[200])
{
	const struct lab *lab = lab_of(node);
	const struct command *command = &transaction_of(lab, transaction)->command;
	if (strcmp(answer->type, "error") == 0 && answer->code != PROGRAM_GIVEN_UP) {
		struct environment *environment = environment_around(lab->environment);
		environment->refused.at = lab->world.now;
		environment->refused.node = node->id;
		environment->refused.transaction = transaction;
		environment->refused.code = answer->code;
	}
	if (lab->app->words->understand_shared != NULL) {
		return lab->app->words->understand_shared(lab->environment->shared, command, answer, result, why);
	}
	return lab->app->words->understand(lab->common, command, answer, result, why);
}

/* Such an answer belongs to no instance, like a read that is not ordered. */
void external_answer(struct node *node, transaction_id transaction, uint64_t result)
{
	transaction_of(lab_of(node), transaction)->awaits_program = false;
	replica_send_reply(lab_of(node), node, transaction, result, 0, REPLY_READ);
}

void external_fail(struct node *node, const char *why)
{
	const char *invariant = protocol_broken_invariant(
		has_groups(lab_of(node)) ? groups_protocol_of(node) : own_protocol(lab_of(node)), node);
	node = node_real(node);
	if (invariant != NULL) {
		struct arena *arena = &node->world->arena; /* the texts may be in that of a member set, which ends earlier */
		watch_violated(
			lab_of(node), arena_strdup(arena, invariant), node->id, node->id, 0, 0, 0, arena_strdup(arena, why));
		return;
	}
	struct outside *outside = lab_of(node)->environment;
	char error[256];
	snprintf(error, sizeof(error), "%s", why);
	if (environment_around(outside)->error[0] == '\0') { /* only the first failure is reported, since it causes the
														  * others */
		outside_fail(outside, "a program has failed", error);
	}
}

bool external_wants_links(const struct node *node)
{
	return lab_of(node)->app->words->tells_links;
}

/* Messages that reach a crashed node or that an attacker withholds are not counted. */
static bool may_have_lost_messages(const struct world *world)
{
	const struct traffic_counts counts = traffic_counts(world->host);
	bool lost = counts.lost + counts.cut + counts.corrupted > 0;
	for (uint32_t i = 0; !lost && i < world->n_validators; i++) {
		lost = world->nodes[i].n_downs > 0 || world->nodes[i].byzantine;
	}
	return lost;
}

const char *external_remark(const struct lab *lab)
{
	bool wrong = lab->ending.verdict == VERDICT_UNSAFE || lab->ending.verdict == VERDICT_STALLED;
	if (wrong && programs_lack_timers(lab->protocol, &lab->world.nodes[0]) && may_have_lost_messages(&lab->world)) {
		return "messages may have been lost, and no program asked for a timer; real clocks do not run here, so "
			   "repeat messages with `timer` (docs/topics/external.md)";
	}
	return "";
}
