/* Tentative execution and read-only requests. OSDI'99 4.4, thesis 5.1.2 and 5.1.3.
 *
 * A replica executes a request as soon as it is prepared, provided that all earlier ones are executed and known to
 * be committed. At most one instance is therefore tentative. The client waits for 2f+1 equal tentative replies of
 * the same view. Then f+1 honest replicas have a prepared certificate of that view, and any new view proposes the
 * request again. Replies of different views prove less, since a later certificate may override each of them.
 *
 * If the view changes before the commit, the replica undoes the execution. It returns to its last committed state,
 * while the paper returns to the last checkpoint, which is never later.
 *
 * The view timer counts a request as waiting until it is committed. Checkpoints, state transfer and status messages
 * cover committed instances only.
 *
 * Departs from the original, where a replica rolls back by returning to its last checkpoint. Here a rollback takes
 * no time, so view changes are shorter. */
#include "pbft.h"

static void answer_reads(struct node *node)
{
	struct pbft *pbft = pbft_of(node);
	while (pbft->reads.n > 0 && pbft->executed >= pbft->undone) {
		node_read(node, request_queue_pop(&pbft->reads), pbft->view);
	}
}

void pbft_execute_tentatively(struct node *node)
{
	struct pbft *pbft = pbft_of(node);
	if (pbft->tentative != 0 || pbft->changing || pbft->executed >= pbft_high_watermark(node)) {
		return;
	}
	uint64_t instance = pbft->executed + 1;
	const struct pbft_slot *slot = &pbft->slots[instance % (uint64_t)pbft_settings_of(node)->watermark_window];
	if (slot->instance != instance || slot->view != pbft->view || !slot->prepared || slot->committed_batch != NULL) {
		return;
	}
	node_log(node, "the instance is prepared, and all earlier ones are committed -> execute it tentatively");
	pbft->tentative = instance;
	pbft->tentative_batch = slot->batch;
	node_apply_tentative(node, instance, pbft->view, slot->batch);
}

void pbft_apply(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	struct pbft *pbft = pbft_of(node);
	if (pbft->tentative == instance && pbft->tentative_batch->digest == batch->digest) {
		pbft->tentative = 0;
		node_confirm(node, instance);
	} else {
		pbft_roll_back(node); /* the fetched state may contain another batch */
		node_apply(node, instance, view, batch, true);
	}
	answer_reads(node);
}

void pbft_roll_back(struct node *node)
{
	struct pbft *pbft = pbft_of(node);
	if (pbft->tentative != 0) {
		node_log(node, "the tentative instance is not committed -> undo it");
		uint64_t instance = pbft->tentative;
		pbft->tentative = 0;
		pbft->undone = instance > pbft->undone ? instance : pbft->undone;
		node_rollback(node, instance);
	}
}

void pbft_on_read(struct node *node, const struct message *message)
{
	struct pbft *pbft = pbft_of(node);
	transaction_id transaction = (transaction_id)message->instance;
	if (!pbft_settings_of(node)->read_only) {
		pbft_on_request(node, message);
	} else if (pbft->tentative != 0 || pbft->executed < pbft->undone) {
		/* OSDI'99 4.4: the replica replies only after all requests reflected in its tentative state have committed. */
		node_log(node, "an instance is executed tentatively -> answer the read when it is committed");
		request_queue_push(&pbft->reads, node_arena(node), transaction);
	} else {
		node_log(node, "no instance is executed tentatively -> answer the read at once");
		node_read(node, transaction, pbft->view);
	}
}
