/* How the rest of synod asks a scenario's protocol about itself. No code outside protocols/ names a protocol or one of
 * its parameters; tests/tree checks this. Modules do not see this header. */
#ifndef PROTOCOLS_QUESTIONS_H
#define PROTOCOLS_QUESTIONS_H

#include "protocols/protocol.h"

/* Keys that mean the same in all protocols that have them, for messages and their places in the scenario. */
#define PROTOCOL_KEY_BATCH "protocol.batch"
#define PROTOCOL_KEY_CHECKPOINTS "protocol.checkpoint_interval"
#define PROTOCOL_KEY_ELECTION "protocol.election_timeout"
#define PROTOCOL_KEY_GROWTH "protocol.timeout_growth"
#define PROTOCOL_KEY_HEARTBEAT "protocol.heartbeat"
#define PROTOCOL_KEY_WINDOW "protocol.window"
#define PROTOCOL_KEY_LEADER_WAIT "protocol.leader_wait"
#define PROTOCOL_KEY_SIGNATURES "protocol.signatures"
#define PROTOCOL_KEY_TENTATIVE "protocol.tentative"
#define PROTOCOL_REPLIES "replies" /* a key of the scenario, and a parameter of some protocols */

/* Conditions for `when` in struct param. */
#define PROTOCOL_WHEN_AGGREGATES PROTOCOL_KEY_SIGNATURES " = aggregate"
#define PROTOCOL_WHEN_MACS "protocol.authentication = macs"
#define PROTOCOL_WHEN_VIEWS "protocol != none|central"

/* All traits are zero if the protocol or its settings could not be read. */
struct protocol_traits protocol_traits_of(const struct plugin_value *protocol);
/* The parameter that sets the trait `batch`, a whole or a real number; NULL: there is none. */
const struct param *protocol_batch_param(const struct plugin_value *protocol);
/* The value of that parameter, or else the trait `batch`. Unlike a script's traits, it is known before `finish`. */
double protocol_batch_of(const struct plugin_value *protocol);
/* The default time after which a leader without progress is replaced. */
sim_time protocol_usual_timeout_ns(const struct shape *shape);
struct protocol_theory protocol_theory_of(
	const struct plugin_value *protocol, uint32_t n_validators, uint32_t n_faulty);

/* Whether the protocol has the trait that one of the conditions above means, whatever its parameters are called. False
 * for other conditions. */
bool protocol_meets(const struct plugin_value *protocol, const char *when);
/* Does the fault model cover these liars together with these crashed validators (a bit each, of at most 64)? */
bool protocol_tolerates(
	const struct plugin_value *protocol, uint32_t n_validators, uint32_t n_faulty, uint64_t liars, uint64_t crashed);
/* The name of the script's own invariant whose violation the node reports with node_fail; NULL: the node has failed. */
const char *protocol_broken_invariant(const struct protocol *protocol, const struct node *node);

/* The last instance that a node has executed and will not mention again, if it has executed those up to `applied`. */
static inline uint64_t protocol_settled(const struct protocol *protocol, const struct node *node, uint64_t applied)
{
	const uint64_t said = protocol->settled != nullptr ? protocol->settled(node) : applied;
	return said < applied ? said : applied;
}

/* Whether the protocol is a script in Lua, and whether that script requires the library `graph`. */
bool protocol_is_script(const struct protocol *protocol);
bool protocol_is_script_on_graph(const struct protocol *protocol);
/* Whether the protocol is a module around a library (synod/glue.h). */
bool protocol_is_glue(const struct protocol *protocol);

/* Whether replicas converge to one state instead of agreeing on a log (lab/replicas/convergence.h). */
bool protocol_converges(const struct plugin_value *protocol);

/* A script has leaders only if it calls `enter`. */
bool protocol_has_leader(const struct protocol *protocol);

/* A script's own lie gets each message that a liar is about to send, and gives further messages to the courier. protocol_lie
 * returns whether the true message is sent. */
struct protocol_courier {
	void (*send)(void *context, uint32_t to, const struct message *content);
	void *context;
};
bool protocol_has_lie(const struct protocol *protocol);
bool protocol_lie(
	struct node *node, uint32_t to, const struct message *message, const struct protocol_courier *courier);

/* For the trace of a script, which knows blocks and hashes as numbers. Call the first function once, before the run begins.
 * The second one writes what a number stands for, such as "<round 3, author 1>", or returns false. */
void protocol_keep_names(const struct node *node);
bool protocol_name_number(const struct node *node, int64_t number, char *out, size_t size);

/* The name of a parameter that is set, and that holds only for one list of validators or their disks; NULL: there is none.
 * `auto` must not be resolved yet. */
const char *protocol_param_for_fixed_members(const struct plugin_value *protocol);

/* Whether a bug is switched on (planted.h). */
bool protocol_is_planted(const struct plugin_value *protocol);

#endif
