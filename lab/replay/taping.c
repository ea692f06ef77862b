/* Replaces the run's protocol by a stand-in, whose functions pass through the tape. The rest of the laboratory therefore calls
 * the protocol in the same way in all runs. The stand-in lives in the run's arena. */
#include "taping.h"

#include "results/kpi.h"

static const struct protocol *real(const struct node *node)
{
	return (const void *)lab_of(node)->scenario->protocol.plugin;
}

static uint64_t input_of(const struct message *message)
{
	const uint64_t head = (uint64_t)message->from << 32 | (uint64_t)message->flags << 8 | message->kind;
	return tape_mix(tape_mix(head, message->instance), tape_mix(message->view, message->digest + message->extra));
}

static void start(struct node *node)
{
	ON_TRAFFIC(node->world, node->id, real(node)->start(node));
}

static void restart(struct node *node)
{
	ON_TRAFFIC(node->world, node->id, real(node)->restart(node));
}

static void receive(struct node *node, const struct message *message)
{
	ON_TRAFFIC(node->world, tape_mix(input_of(message), node->id), real(node)->receive(node, message));
}

/* Defines the stand-in for a function that reads the state of `node`. */
#define ASKS(type, name, parameters, arguments, input) \
	static type name parameters \
	{ \
		type answer; \
		FROM_TRAFFIC(node->world, tape_mix(input, node->id), answer, real(node)->name arguments); \
		return answer; \
	}

ASKS(uint64_t, view, (const struct node *node), (node), 0)
ASKS(uint64_t, height, (const struct node *node), (node), 0)
ASKS(uint64_t, stored_view, (const struct node *node), (node), 0)
ASKS(uint32_t, leader, (const struct node *node), (node), 0)
ASKS(uint64_t, log_last, (const struct node *node), (node), 0)
ASKS(uint64_t, settled, (const struct node *node), (node), 0)
ASKS(uint64_t, bytes, (const struct node *node), (node), 0)
ASKS(bool, holds_lease, (struct node * node), (node), 0)
ASKS(struct log_entry, log_at, (const struct node *node, uint64_t index), (node, index), index)
ASKS(enum protocol_part, part, (const struct node *node, uint32_t validator), (node, validator), validator)
ASKS(bool, enough, (const struct node *node, const uint64_t *validators), (node, validators),
	node_digest(validators, (node->n_validators + 63) / 64 * sizeof(*validators)))

static uint64_t chain_length(const struct measured *run)
{
	uint64_t length;
	FROM_TRAFFIC(run->nodes->world, 0, length, real(run->nodes)->chain_length(run));
	return length;
}

#define STANDS_IN(name) protocol->name = protocol->name == NULL ? NULL : (name)

void taping_begin(struct lab *lab, const struct taping *taping)
{
	struct protocol *protocol = arena_new(&lab->world.arena, struct protocol);
	*protocol = *lab->protocol;
	STANDS_IN(start);
	STANDS_IN(restart);
	STANDS_IN(receive);
	STANDS_IN(view);
	STANDS_IN(height);
	STANDS_IN(stored_view);
	STANDS_IN(leader);
	STANDS_IN(log_last);
	STANDS_IN(settled);
	STANDS_IN(bytes);
	STANDS_IN(holds_lease);
	STANDS_IN(log_at);
	STANDS_IN(part);
	STANDS_IN(enough);
	STANDS_IN(chain_length);
	lab->protocol = protocol;
	if (taping->replays) {
		protocol->finish = NULL;
		tape_replay(&lab->world, taping->tape);
	} else {
		tape_record(&lab->world, taping->tape, taping->n_replays, receive);
	}
	tape_note(&lab->world, lab->seed);
}
