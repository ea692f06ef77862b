/* Votes, counted in a bit array for the one digest that matters. */
#include "pbft.h"

/* Keeps a vote for another digest. Returns the number of kept votes for that digest. */
static uint32_t keep(struct vote_set *votes, struct arena *arena, uint32_t from, uint64_t digest)
{
	uint32_t n = 0;
	for (struct other_vote *other = votes->others; other != NULL; other = other->next) {
		if (other->from == from) {
			return 0; /* only the first vote is kept, so that a liar cannot fill the memory */
		}
		n += other->digest == digest;
	}
	struct other_vote *other = arena_new(arena, struct other_vote);
	*other = (struct other_vote){votes->others, digest, from};
	votes->others = other;
	return n + 1;
}

bool vote_set_add_other(
	struct vote_set *votes, struct node *node, uint32_t from, uint64_t digest, bool digest_is_settled)
{
	if (votes->n > 0 || digest_is_settled) {
		uint32_t n = keep(votes, node_arena(node), from, digest);
		if (digest_is_settled || n <= votes->n) {
			return false;
		}
		/* A liar's vote arrived first: most votes name another digest. */
		vote_set_settle(votes, node, digest);
		return true;
	}
	votes->digest = digest; /* before the proposal arrives, the first vote sets the digest provisionally */
	return vote_set_add(votes, node, from, digest, false);
}

void vote_set_recount(struct vote_set *votes, const struct node *node, uint64_t digest)
{
	struct arena *arena = node_arena(node);
	const uint32_t n_validators = node->n_validators;
	/* The earlier digest came from liars or their victims. Their votes are kept. */
	struct other_vote *old = votes->others;
	votes->others = NULL;
	for (uint32_t i = 0; votes->n > 0 && i < n_validators; i++) {
		if (bits_test(votes->bits, i)) {
			struct other_vote *other = arena_new(arena, struct other_vote);
			*other = (struct other_vote){votes->others, votes->digest, i};
			votes->others = other;
		}
	}
	if (votes->n > 0) {
		memset(votes->bits, 0, bits_words(n_validators) * sizeof(uint64_t));
	}
	votes->n = 0;
	votes->digest = digest;
	for (struct other_vote *other = old, *next; other != NULL; other = next) {
		next = other->next;
		if (other->digest == digest) {
			votes->n += bits_add(votes->bits, other->from);
		} else {
			other->next = votes->others;
			votes->others = other;
		}
	}
}
