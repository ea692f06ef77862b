/* The jobs of a node of `fltrain` (nodes.h), each in a file of its own. nodes.c hands them the events of the run. */
#ifndef FLTRAIN_NODE_JOBS_H
#define FLTRAIN_NODE_JOBS_H

#include "nodes.h"

/* The subject of a node's timer: the serial number of its computation or download, and the node. */
static inline uint64_t nodes_subject(uint32_t serial, uint32_t node)
{
	return (uint64_t)serial << 32 | node;
}

#define COMMAND_BYTES 48 /* kind, session, version, digest */

/* Commands refer to the open round's item. */
static inline void nodes_submit(
	struct outside *outside, struct fl_nodes *training, uint32_t node, struct command command)
{
	uint32_t last = training->n_rounds > 0 ? (uint32_t)training->n_rounds - 1 : 0;
	command.sender = command.identity = node;
	command.bytes += COMMAND_BYTES;
	outside_submit(outside, command.subject < last ? (uint32_t)command.subject : last, &command);
}

/* Transfers of the same instant begin at its end in random order, since a store with little bandwidth completes some of
 * them much earlier than others. */
static inline void nodes_transfer_soon(struct outside *outside, struct fl_nodes *training)
{
	if (!training->transfers) {
		training->transfers = true;
		outside_after(outside, &nodes_timers[NODES_TIMER_TRANSFER], 0, 0);
	}
}

/* node_training.c */

/* Starts computing a gradient for the validator's version, unless the node is busy or has submitted one. */
void trainer_begin(struct outside *outside, struct fl_nodes *training, uint32_t node);
/* The node gets the model, unless its validator has it, and uploads its gradient when it is ready. */
void trainer_await(struct outside *outside, struct fl_nodes *training, uint32_t node);
/* Uploads the node's gradient, which is computed at `ready`. The store is asked only when a transfer begins, so that a
 * node's earlier work occupies no store node. `waited`: the node has been computing or copying until now. */
void trainer_upload(struct outside *outside, struct fl_nodes *training, uint32_t node, sim_time ready, bool waited);
/* Submits the uploaded gradient, and begins the next one if the validator has a newer model. */
void trainer_submit(struct outside *outside, struct fl_nodes *training, uint32_t node);

/* node_attestations.c */

/* Lets the validator download at the end of this instant, if its round then waits for its attestation. */
void attester_fetch(struct outside *outside, struct fl_nodes *training, uint32_t node);
/* Downloads the round's blobs. An attestation of the available ones follows. */
void attester_download(struct outside *outside, struct fl_nodes *training, uint32_t node);
/* A command with events has led the node's validator to this state. */
void attester_see_closing(
	struct outside *outside, struct fl_nodes *training, uint32_t node, const struct session *session);
void attester_submit(struct outside *outside, struct fl_nodes *training, uint32_t node);

/* round_items.c */

/* Opens a round, as an item, when the first validator reaches it. */
void round_items_open(struct outside *outside, struct fl_nodes *training, uint32_t round);
/* Records what the validator's new state has closed, opened or gathered. */
void round_items_see(struct outside *outside, struct fl_nodes *training, uint32_t node, const struct session *session,
	struct log_place place);
/* Settles the rounds that their clients' validators have closed. Rounds of failed or dishonest clients move to the
 * next live honest one. */
void round_items_settle(struct outside *outside, struct fl_nodes *training);

/* round_timeouts.c */

/* The gateway asks to end its validator's wait if only validators that are down are missing. */
void timeouts_see_state(struct outside *outside, struct fl_nodes *training, uint32_t node);
/* An epoch has passed. The gateways tick if a timeout is near, and the timer is set again. */
void timeouts_see_epoch(struct outside *outside, struct fl_nodes *training);

/* session_requests.c */

void requests_register(struct outside *outside, struct fl_nodes *training, uint32_t node);
/* Registers the nodes that are up, and schedules the start and the owner's requests. */
void requests_begin(struct outside *outside, struct fl_nodes *training);
/* The node's validator has executed this command. The last registration starts the session. */
void requests_see(struct outside *outside, struct fl_nodes *training, uint32_t node, const struct command *command);
/* Requests the start again in every epoch until all live validators have started the session or given it up:
 * registrations may be missing or lost. After the run's last round, no validator needs to start. */
void requests_start(struct outside *outside, void *state, uint64_t unused);
/* Does some live validator still wait for the start? */
bool requests_await_start(const struct outside *outside, const void *state, uint64_t unused);
/* The owner pauses, resumes and stops the session at the scenario's times, and repeats this every epoch, since it
 * may have been down. */
void requests_control(struct outside *outside, struct fl_nodes *training);

#endif
