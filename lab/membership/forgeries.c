/* Lets attackers forge the messages of their seats. They can withhold, delay and repeat those of a handover, but not
 * falsify them.
 *
 * At each change of the members, an attack on the protocol forgets the messages that it has stored, and divides the
 * honest members into new groups. The attack `adaptive` tests its candidate values against the reports of the latest
 * members. Other attacks on predictions see the predictions of all validators. */
#include "membership_inner.h"

/* A copy in the hands of the protocol, which sees the seat as its sender. */
struct forging {
	struct node *seat; /* NULL: the message is not the protocol's */
	const struct protocol_forgery *forgery;
};

static struct forging begin(const struct node *node, struct message *copy)
{
	struct node *seat = handover_has_kind(copy->kind) ? NULL : protocol_node(node);
	if (seat != NULL) {
		copy->from = seat->id;
	}
	return (struct forging){seat, membership_of(node)->inner->forgery};
}

static bool end(const struct node *node, struct message *copy, bool result)
{
	copy->from = node->id;
	return result;
}

static bool propose(struct node *node, struct message *copy, forgery_choose choose, void *context)
{
	const struct forging at = begin(node, copy);
	return at.seat != NULL && end(node, copy, at.forgery->propose(at.seat, copy, choose, context));
}

static bool grant(struct node *node, struct message *copy)
{
	const struct forging at = begin(node, copy);
	return at.seat != NULL && end(node, copy, at.forgery->grant(at.seat, copy));
}

static bool acknowledge(struct node *node, struct message *copy, uint64_t ahead)
{
	const struct forging at = begin(node, copy);
	return at.seat != NULL && end(node, copy, at.forgery->acknowledge(at.seat, copy, ahead));
}

static bool bend(struct node *node, struct message *copy, enum certificate_bend how)
{
	const struct forging at = begin(node, copy);
	return at.seat != NULL && end(node, copy, at.forgery->bend(at.seat, copy, how));
}

static bool campaign(struct node *node, struct message *copy, uint64_t view)
{
	const struct forging at = begin(node, copy);
	return at.seat != NULL && end(node, copy, at.forgery->campaign(at.seat, copy, view));
}

static void vote(struct node *node, struct message *copy, const struct batch *batch)
{
	const struct forging at = begin(node, copy);
	if (at.seat != NULL) {
		at.forgery->vote(at.seat, copy, batch);
		end(node, copy, true);
	}
}

static void inflate(struct node *node, struct message *copy, uint64_t by)
{
	const struct forging at = begin(node, copy);
	if (at.seat != NULL) {
		at.forgery->inflate(at.seat, copy, by);
		end(node, copy, true);
	}
}

static void claim(struct node *node, struct message *copy)
{
	const struct forging at = begin(node, copy);
	if (at.seat != NULL) {
		at.forgery->claim(at.seat, copy);
		end(node, copy, true);
	}
}

static void miscode(struct node *node, struct message *copy)
{
	const struct forging at = begin(node, copy);
	if (at.seat != NULL) {
		at.forgery->miscode(at.seat, copy);
		end(node, copy, true);
	}
}

void forgeries_wrap(struct membership *membership)
{
	const struct protocol_forgery *inner = membership->inner->forgery;
#define WRAP(name) .name = inner->name != NULL ? (name) : NULL
	membership->forgery = (struct protocol_forgery){.role = inner->role,
		WRAP(propose),
		WRAP(vote),
		WRAP(grant),
		WRAP(acknowledge),
		WRAP(inflate),
		WRAP(claim),
		WRAP(bend),
		WRAP(campaign),
		WRAP(miscode)};
	membership->layer.forgery = &membership->forgery;
}
