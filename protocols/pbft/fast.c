/* The fast path: if all n replicas vote for an instance, it is committed two delays after the proposal instead of
 * three, and without commit messages.
 *
 * It is in neither paper. The idea comes from FaB (Martin, Alvisi, DSN 2005) and Zyzzyva (Kotla and others, SOSP
 * 2007), in the form of SBFT (Golan Gueta and others, DSN 2019): n votes make the second round unnecessary, and the
 * ordinary round follows if they do not arrive.
 *
 * Rules:
 *
 * 1. Vote. The primary marks its pre-prepare if the batch touches no key of another known, unexecuted transaction. A
 *    backup that accepts a marked pre-prepare and sees no conflict either marks its prepare. A marked message is an
 *    ordinary vote and also a fast vote. A replica keeps its last fast vote of each instance above its stable
 *    checkpoint, like its prepared certificates. The proposals of a new view get no fast votes.
 * 2. Commit. n equal fast votes of one view commit the batch; the pre-prepare is the primary's vote. A replica with
 *    a prepared certificate delays its commit until then.
 * 3. Fall back. The replica sends the commit, and the instance continues in the ordinary way, in three cases: a vote
 *    arrives that is not fast, a quarter of the view timeout has passed, or another replica has sent its commit.
 *    After a timeout, the replica delays no commit until all n have voted for an instance again.
 * 4. Evidence. View changes carry the fast votes as F. If all of V but f report a batch in F with the same view u,
 *    it may have been committed in u. The new view proposes it again, unless V has a prepared certificate of view u
 *    or later for that instance.
 *
 * Safety, for an instance i:
 *
 * - Suppose the batch was committed by fast votes in view u. Every honest replica voted for it in u and for no other
 *   batch at i in u, so that u has no other certificate. In every V, at least |V| - f members report the batch, or
 *   have i below their stable checkpoint, and then so has the new view. By induction no later view proposes another
 *   batch, and no later certificate names one.
 * - Suppose the batch was first committed in view v, by 2f+1 commits. Their honest senders had prepared it in v, since
 *   only a replica that has committed a batch may skip this. Every V thus contains a certificate of v or later. To
 *   override it, F would need an honest replica's fast vote of a view after v, at an instance that this view's
 *   proposals leave free. There is none.
 * - |V| - f is more than half of V, so that at most one batch qualifies.
 *
 * In Zyzzyva a certificate of an earlier view could override the fast votes of a later one (Abraham and others,
 * arXiv 1712.01367). Here the later view decides, and a certificate takes precedence only within the same view.
 *
 * Safety does not need the keys, since the primary orders the instances in any case. The keys decide which instances
 * take the fast path. Studies of conflicts can thus measure its benefit when only updates without conflicts may take
 * it. Replicas still execute instances in order, so that an instance that falls back delays the later ones. */
#include "pbft.h"

/* The keys of known, unexecuted transactions: open addressing with linear probing and without tombstones. */

static size_t key_home(const struct pbft_keys *keys, uint64_t key)
{
	return (size_t)((key * UINT64_C(0x9e3779b97f4a7c15)) >> 20) & (keys->capacity - 1);
}

/* The place of the key, whether it is present or not. */
static struct pbft_key *key_find(const struct pbft_keys *keys, uint64_t key)
{
	size_t at = key_home(keys, key);
	while (keys->table[at].n > 0 && keys->table[at].key != key) {
		at = (at + 1) & (keys->capacity - 1);
	}
	return &keys->table[at];
}

static void keys_grow(struct pbft_keys *keys, struct arena *arena)
{
	struct pbft_keys old = *keys;
	keys->capacity = old.capacity == 0 ? 64 : 2 * old.capacity;
	keys->table = arena_array(arena, struct pbft_key, keys->capacity);
	for (size_t i = 0; i < old.capacity; i++) {
		if (old.table[i].n > 0) {
			*key_find(keys, old.table[i].key) = old.table[i];
		}
	}
}

void pbft_keys_add(struct node *node, transaction_id transaction)
{
	struct pbft_keys *keys = pbft_of(node)->keys;
	uint64_t key = node_transaction_key(node, transaction);
	if (key == NODE_KEY_ALL) {
		keys->n_any++;
		return;
	}
	if (2 * (keys->n_used + 1) > keys->capacity) {
		keys_grow(keys, node_arena(node));
	}
	struct pbft_key *found = key_find(keys, key);
	keys->n_used += found->n == 0;
	found->key = key;
	found->n++;
}

void pbft_keys_remove(struct node *node, transaction_id transaction)
{
	struct pbft_keys *keys = pbft_of(node)->keys;
	uint64_t key = node_transaction_key(node, transaction);
	if (key == NODE_KEY_ALL) {
		keys->n_any--;
		return;
	}
	struct pbft_key *found = key_find(keys, key);
	assert(found->n > 0);
	if (--found->n > 0) {
		return;
	}
	keys->n_used--;
	/* Later keys of the same run move into the hole (Knuth, volume 3, 6.4, algorithm R). */
	size_t mask = keys->capacity - 1;
	size_t hole = (size_t)(found - keys->table);
	for (size_t at = (hole + 1) & mask; keys->table[at].n > 0; at = (at + 1) & mask) {
		size_t home = key_home(keys, keys->table[at].key);
		if (((at - home) & mask) >= ((at - hole) & mask)) {
			keys->table[hole] = keys->table[at];
			keys->table[at].n = 0;
			hole = at;
		}
	}
}

bool pbft_is_free(const struct node *node, const struct batch *batch)
{
	const struct pbft *pbft = pbft_of(node);
	if (batch->n > 0 && pbft->keys->n_any > 0) {
		node_log(node, "a pending transaction may use any key -> no fast vote");
		return false;
	}
	for (uint32_t i = 0; i < batch->n; i++) {
		uint64_t key = node_transaction_key(node, batch->transactions[i]);
		uint32_t own = growing_bits_test(&pbft->waiting, batch->transactions[i]);
		if (key == NODE_KEY_ALL || (pbft->keys->capacity > 0 && key_find(pbft->keys, key)->n > own)) {
			node_log(node, "another pending transaction uses the same key -> no fast vote");
			return false;
		}
	}
	return true;
}

void pbft_vote_fast(struct node *node, struct pbft_slot *slot)
{
	if (!pbft_is_primary(node) && !pbft_is_free(node, slot->batch)) {
		return;
	}
	slot->votes_fast = true;
	slot->fast_view = slot->view;
	slot->fast_batch = slot->batch;
	vote_set_settle(slot->fast, node, slot->batch->digest);
	if (!pbft_is_primary(node)) {
		vote_set_add(slot->fast, node, node->id, slot->batch->digest, true);
	}
	slot->fast_lost = slot->fast_lost || slot->fast->others != NULL;
}

void pbft_count_fast(struct node *node, struct pbft_slot *slot, const struct message *message)
{
	if ((message->flags & PBFT_FLAG_FAST) == 0 || (slot->batch != NULL && slot->batch->digest != message->digest)) {
		slot->fast_lost = true;
		return;
	}
	vote_set_add(slot->fast, node, message->from, message->digest, slot->batch != NULL);
}

void pbft_check_fast(struct node *node, struct pbft_slot *slot)
{
	struct pbft *pbft = pbft_of(node);
	if (slot->committed_batch != NULL || !slot->prepared) {
		return;
	}
	if (slot->fast->n + 1 == node->n_validators) {
		node_log(node, "fast votes of all n replicas -> committed");
		pbft->fast_doubtful = false;
		pbft->n_fast++;
		pbft_commit(node, slot);
	} else if (slot->fast_lost && slot->delays_commit) {
		node_log(node, "a replica sent its prepare without a fast vote -> send the commit");
		pbft_send_commit(node, slot);
	}
}

bool pbft_delay_commit(struct node *node, struct pbft_slot *slot)
{
	if (slot->fast_lost || slot->commits.n > 0 || pbft_of(node)->fast_doubtful) {
		return false;
	}
	slot->delays_commit = true;
	slot->fall_back_at = sim_time_add(node_now(node), pbft_patience_ns(node) / 2);
	if (!node_timer_runs(node, PBFT_TIMER_FALL_BACK)) {
		node_timer_set(node, PBFT_TIMER_FALL_BACK, slot->fall_back_at);
	}
	return true;
}

void pbft_fall_back(struct node *node, bool all)
{
	struct pbft *pbft = pbft_of(node);
	uint64_t window = (uint64_t)pbft_settings_of(node)->watermark_window;
	uint64_t first = pbft->stable + 1;
	sim_time next = SIM_NEVER;
	for (uint64_t instance = first; instance < first + window; instance++) {
		struct pbft_slot *slot = &pbft->slots[instance % window];
		if (slot->instance != instance || instance <= pbft->stable || slot->view != pbft->view ||
			!slot->delays_commit || slot->committed_batch != NULL) {
			continue;
		}
		if (all || slot->fall_back_at <= node_now(node)) {
			node_log(node, "fast votes are missing after the timeout -> send the commit");
			pbft->fast_doubtful = true;
			pbft_send_commit(node, slot);
		} else if (slot->fall_back_at < next) {
			next = slot->fall_back_at;
		}
	}
	if (next != SIM_NEVER) {
		node_timer_set(node, PBFT_TIMER_FALL_BACK, next);
	}
}
