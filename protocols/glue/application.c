/* The application as a library sees it. Its state is the list of the applied entries, so a snapshot is the address and length
 * of such a list. synod's replica executes each entry once, and entries that come again after a crash are only compared. */
#include "host.h"

#define GAP_MAX 1000000 /* a longer one is a mistake of the glue, and would fill the memory */

/* All snapshots of a run. Snapshot i has the number i + 1. */
struct snapshots {
	struct glue_history *all;
	size_t n, capacity;
};

static const struct batch *batch_of(const transaction_id *transactions, uint32_t n)
{
	for (uint32_t i = 0; i < n; i++) {
		if (!node_submitted(glue_node(), transactions[i])) {
			glue_fail("validator %u has an entry with transaction %u, which no client has submitted", glue_node()->id,
				transactions[i]);
		}
	}
	return node_batch(glue_node(), transactions, n);
}

void glue_appended(uint64_t index, uint64_t view, uint64_t prev_view, const transaction_id *transactions, uint32_t n)
{
	struct node *node = glue_node();
	const struct glue_host *host = glue_host_of(node);
	const struct batch *batch = batch_of(transactions, n);
	if (n > 0 && host->glue->leader(host->state) == node->id) {
		node_proposed(node, index, view, batch);
	}
	node_appended(node, index, view, prev_view, batch);
}

static void apply_next(const struct batch *batch, bool reply)
{
	struct node *node = glue_node();
	struct glue_host *host = glue_host_of(node);
	struct glue_history *executed = &host->executed;
	assert(host->applied <= executed->n);
	uint64_t index = ++host->applied;
	if (index > executed->n) {
		executed->entries = arena_grow(
			node_arena(node), executed->entries, sizeof(const struct batch *), executed->n, index, &executed->capacity);
		executed->entries[executed->n++] = batch;
		node_committed(node, index, host->view, batch);
		node_apply(node, index, host->view, batch, reply);
	} else if (executed->entries[index - 1]->digest != batch->digest) {
		node_committed(node, index, host->view, batch); /* which breaks agreement */
	}
}

void glue_apply(uint64_t index, const transaction_id *transactions, uint32_t n, bool reply)
{
	const struct glue_host *host = glue_host_of(glue_node());
	if (index <= host->applied || index - host->applied > GAP_MAX) {
		glue_fail("validator %u applies entry %llu after entry %llu", glue_node()->id, (unsigned long long)index,
			(unsigned long long)host->applied);
	}
	while (host->applied + 1 < index) {
		apply_next(batch_of(NULL, 0), false);
	}
	apply_next(batch_of(transactions, n), reply);
}

uint64_t glue_snapshot(void)
{
	struct node *node = glue_node();
	const struct glue_host *host = glue_host_of(node);
	struct snapshots *snapshots = node_common(node, sizeof(*snapshots));
	snapshots->all = arena_grow(node_arena(node), snapshots->all, sizeof(*snapshots->all), snapshots->n,
		snapshots->n + 1, &snapshots->capacity);
	snapshots->all[snapshots->n++] = (struct glue_history){host->executed.entries, host->applied};
	return snapshots->n;
}

void glue_restore(uint64_t snapshot)
{
	struct node *node = glue_node();
	const struct snapshots *snapshots = node_common(node, sizeof(*snapshots));
	if (snapshot == 0 || snapshot > snapshots->n) {
		glue_fail("validator %u restores a snapshot that no validator has taken", node->id);
	}
	const struct glue_history history = snapshots->all[snapshot - 1];
	glue_host_of(node)->applied = 0;
	for (size_t i = 0; i < history.n; i++) {
		apply_next(history.entries[i], false);
	}
}
