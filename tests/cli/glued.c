/* A module on synod/glue.h. Validator 0 stores each request, and sends its whole log to validator 1 and a snapshot to the
 * others. The settings choose how it syncs, and how it misbehaves: mostly when it restarts with a log.
 * The protocol `glued` has only the necessary hooks, and `stepped` also takes steps. */
#include "synod/glue.h"

#include <stdlib.h>

enum { SYNC_LATER, SYNC_BLOCKS, SYNC_NEVER, SYNC_OTHER };
enum {
	FLAW_NONE,
	FLAW_ASSERT,
	FLAW_ABORT,
	FLAW_NULL,
	FLAW_REVERSED,
	FLAW_CLOCK,
	FLAW_RARE,
	FLAW_TWO,
	FLAW_ALONE,
	FLAW_NO_STEP,
	FLAW_NO_PART
};
enum { LOG, SNAPSHOT };
#define ENTRIES_MAX 1000

struct settings {
	struct glue_settings glue;
	int sync, flaw;
};

static const struct param params[] = {
	GLUE_PARAMS,
	{PARAM(CHOICE, "sync", struct settings, sync), .choices = "later|blocks|never|other", .fallback = "later",
		.help = "sync"},
	{PARAM(CHOICE, "flaw", struct settings, flaw),
		.choices = "none|assert|abort|null-pointer|reversed|clock|rare|two|alone|no-step|no-part", .fallback = "none",
		.help = "flaw"},
	PARAM_END,
};

struct server {
	transaction_id log[ENTRIES_MAX];
	uint32_t n_written, n_applied;
	uint32_t leader;
	struct node_list voters, next_voters; /* empty: all validators */
};

static uint64_t n_ticks, n_runs; /* they outlast a run */

static const struct settings *settings(void)
{
	return glue_node()->settings;
}

static void tell_others(void *state)
{
	const struct server *server = state;
	uint64_t snapshot = glue_snapshot();
	struct message head = {.instance = server->n_applied, .digest = settings()->flaw == FLAW_CLOCK ? n_ticks++ : 0};
	for (uint32_t to = 1; to < glue_node()->n_validators && glue_node()->id == 0; to++) {
		if (to == 1) {
			head.kind = LOG;
			glue_send(to, head, server->log, server->n_applied * sizeof(*server->log));
		} else {
			head.kind = SNAPSHOT;
			glue_send(to, head, &snapshot, sizeof(snapshot));
		}
	}
}

static void apply_next(void *state)
{
	struct server *server = state;
	server->n_applied++;
	glue_apply(server->n_applied, &server->log[server->n_applied - 1], 1, true);
	tell_others(server);
}

static bool request(void *state, transaction_id transaction)
{
	struct server *server = state;
	if (settings()->flaw == FLAW_TWO && transaction == 0 && node_now(glue_node()) > 100 * SIM_MS) {
		glue_fail("a late request at an %s time", node_now(glue_node()) / SIM_MS % 2 == 0 ? "even" : "odd");
	}
	if (glue_node()->id != 0 || server->n_written == ENTRIES_MAX) {
		return false;
	}
	server->log[server->n_written++] = transaction;
	glue_write(0, &transaction, sizeof(transaction));
	if (settings()->sync == SYNC_LATER) {
		glue_sync_later(0, apply_next, server);
		return true;
	}
	if (settings()->sync == SYNC_OTHER) { /* it waits for a later sync of another file */
		glue_sync_later(0, NULL, NULL);
		glue_sync_later(1, apply_next, server);
		return true;
	}
	if (settings()->sync == SYNC_BLOCKS) {
		glue_sync(0);
	}
	apply_next(server);
	return true;
}

static void receive(void *state, const struct message *message, void *bytes, size_t size)
{
	struct server *server = state;
	if (message->kind == SNAPSHOT) {
		glue_restore(*(const uint64_t *)bytes);
	}
	for (; message->kind == LOG && server->n_applied < size / sizeof(transaction_id); server->n_applied++) {
		glue_apply(server->n_applied + 1, (const transaction_id *)bytes + server->n_applied, 1, false);
	}
}

static void start(void *state)
{
	struct server *server = state;
	while (glue_read(0, server->n_written, NULL) != NULL) {
		server->n_written++;
	}
	int flaw = server->n_written > 0 ? settings()->flaw : FLAW_NONE;
	assert(flaw != FLAW_ASSERT);
	if (flaw == FLAW_ABORT) {
		abort();
	}
	for (uint32_t i = 0; i < server->n_written; i++) {
		uint32_t record = flaw == FLAW_REVERSED ? server->n_written - 1 - i : i;
		server->log[i] = *(const transaction_id *)glue_read(flaw == FLAW_NULL, record, NULL);
		apply_next(server);
	}
}

static uint64_t view(void *state)
{
	return 1;
}

static uint32_t leader(void *state)
{
	return ((const struct server *)state)->leader;
}

/* A transfer changes only the leader that validator 0 names. A change of members takes effect at its next tick. */
static bool step(void *state, enum protocol_step which, const struct protocol_step_argument *argument)
{
	struct server *server = state;
	if (glue_node()->id != 0) {
		return false;
	}
	node_log(glue_node(), "the hook takes a step");
	if (which == STEP_TRANSFER) {
		server->leader = argument->to;
	} else {
		assert(settings()->flaw != FLAW_ALONE || argument->members.n > 1);
		server->next_voters = argument->members;
	}
	return true;
}

static void tick(void *state)
{
	struct server *server = state;
	server->voters = server->next_voters;
	tell_others(server);
}

static enum protocol_part part(void *state, uint32_t validator)
{
	const struct node_list *voters = &((const struct server *)state)->voters;
	bool votes = voters->n == 0;
	for (size_t i = 0; i < voters->n; i++) {
		votes |= voters->nodes[i] == validator;
	}
	return votes ? PART_VOTER : PART_LEARNER;
}

static uint32_t no_faults(const void *given, uint32_t n_validators)
{
	return 0;
}

static void start_glue(struct node *node)
{
	static const struct glue glue = {sizeof(struct server), start, receive, request, tell_others, view, leader};
	glue_start(node, &glue);
	if (settings()->flaw == FLAW_RARE && node->id == 0 && ++n_runs == 40) {
		glue_fail("only this run fails");
	}
}

static const struct protocol glued = {
	.plugin = {PLUGIN("glued", params, struct settings), .summary = "validator 0 stores and orders all requests"},
	GLUE_PROTOCOL(start_glue, "log", "snapshot"),
	.client = CLIENT_COORDINATOR,
	.quorum = glue_majority,
	.faulty_most = no_faults,
	.faulty_rule = "f = 0",
	.reply_quorum = glue_one_reply,
};

static void start_stepped(struct node *node)
{
	struct glue *glue = arena_new(node_arena(node), struct glue);
	const int flaw = ((const struct settings *)node->settings)->flaw;
	*glue = (struct glue){sizeof(struct server), start, receive, request, tick, view, leader};
	glue->step = flaw == FLAW_NO_STEP ? NULL : step;
	glue->part = flaw == FLAW_NO_PART ? NULL : part;
	glue_start(node, glue);
}

static const struct protocol stepped = {
	.plugin = {PLUGIN("stepped", params, struct settings), .summary = "the same, with steps"},
	GLUE_PROTOCOL(start_stepped, "log", "snapshot"),
	GLUE_STEPS(1 << STEP_TRANSFER | 1 << STEP_CHANGE_MEMBERSHIP),
	GLUE_VOTERS,
	.leader_based = true,
	.client = CLIENT_COORDINATOR,
	.quorum = glue_majority,
	.faulty_most = no_faults,
	.faulty_rule = "f = 0",
	.reply_quorum = glue_one_reply,
};

SYNOD_MODULE(.name = "glued", .protocols = {&glued, &stepped});
