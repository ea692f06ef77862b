/* Gossip: a validator's message to all travels from peer to peer. Each validator passes it on when it first
 * receives it.
 *
 * Gossip is transparent to protocols. A protocol sends with node_multicast, and every validator receives the
 * sender's message once. On the way, each hop is a message of its own kind whose sender is the validator that
 * passes it on. Such messages are counted, delayed, lost and cut like all others. A message to a single node
 * goes to it directly, as over a dedicated connection, or along a route (routes.c). */
#ifndef ENGINE_GOSSIP_H
#define ENGINE_GOSSIP_H

#include "sim/param.h"

struct gossip;
struct message;
struct node;
struct world;

enum gossip_push : int { GOSSIP_PUSH_ON, GOSSIP_PUSH_LAZY, GOSSIP_PUSH_BITCOIN };

/* What a hop carries or requests. Only `push: bitcoin` has other parts than the first. */
enum gossip_part {
	GOSSIP_WHOLE,
	GOSSIP_COMPACT,
	GOSSIP_MISSING,   /* the transactions that the receiver of a compact block lacks */
	GOSSIP_VALIDATED, /* from a validator to itself, at the end of the validation */
};

struct gossip_settings {
	int64_t fanout; /* the number of peers to which each validator passes a message on; INT64_MAX: all */
	enum gossip_push push;
	/* For `push: bitcoin`. */
	sim_time validation_ns; /* for each 10^6 bytes */
	int64_t compact_bytes;  /* not above 0: no compact blocks */
	double incomplete, missing;
	int64_t high_bandwidth;
#ifdef SYNOD_PLANTED
	bool forgets; /* a validator forgets which messages it has received (protocols/planted.h) */
#endif
};

extern const struct registry gossip_registry;

/* Returns the original message that a message of the kinds MESSAGE_GOSSIP to MESSAGE_ASKED is about. For
 * other kinds, and if all validators have received the original since, it returns `message` itself. */
const struct message *gossip_said(const struct message *message);
/* The message in a MESSAGE_GOSSIP; NULL: the node has it already. */
const struct message *gossip_news(const struct node *node, const struct message *hop);
enum gossip_part gossip_part_of(const struct message *hop);

/* The most hops that a message needs for a path of n_links. Announcements and requests count as hops. */
uint32_t gossip_hops(const struct gossip_settings *settings, uint32_t n_links);

/* Only for the engine. */
void gossip_start(struct world *world);
/* Remembers the messages that are spreading now, in place of earlier ones. gossip_landed: have they reached all? */
void gossip_note(struct gossip *gossip);
bool gossip_landed(const struct gossip *gossip);
void gossip_say(struct node *node, struct message *message);
void gossip_arrived(struct node *node, const struct message *message);

#endif
