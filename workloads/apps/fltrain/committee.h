/* A committee of nodes that validates the updates of each round on its own rows, as in BFLC [li2021bflc].
 *
 * The members do not train in their round. Each one adds a ballot to its attestation, so the scores pass the protocol like
 * any other command. The round waits for the attestations of all members, at most for `patience`. Each ballot that has
 * arrived ranks the updates. The medians of these ranks give the committee's ranking, which takes
 * the place of a scorer's result.
 *
 * committee_choice.c has the keys and chooses the members, and committee_scores.c scores and ranks. Memory is the run's
 * arena's. */
#ifndef FLTRAIN_COMMITTEE_H
#define FLTRAIN_COMMITTEE_H

#include "gradient_scores.h"
#include "results/kpi.h"

#define SCORE_BYTES 8 /* on the wire */

/* A member's score for one update. A ballot has one for each node, and follows the bits of the attestation. */
struct member_score {
	uint64_t digest; /* of the update, since replicas without a common log may have different ones; 0: there was none */
	double cost;     /* the loss, or the negated accuracy; never NaN */
	double loss;     /* ranks updates of equal cost, since one step rarely changes an accuracy; never NaN */
};

/* The ballots that a round has got, as an immutable list. */
struct ballots {
	const struct ballots *earlier;
	const struct member_score *scores;
	uint32_t n, n_of_attackers; /* including the earlier ones; no rule sees the second number */
	uint64_t digest;            /* of all of them, whatever their order */
};

static inline uint32_t ballots_count(const struct ballots *ballots)
{
	return ballots == NULL ? 0 : ballots->n;
}

static inline uint64_t ballots_digest(const struct ballots *ballots)
{
	return ballots == NULL ? 0 : ballots->digest;
}

extern const struct registry committee_registry;
extern const struct kpi committee_kpis[];

/* Checks the committee against the other keys, and sets the quorum of the nodes that train. */
bool committee_finish(struct fltrain *settings, uint32_t n_validators, const char **param, char error[256]);
/* Gives a new version its committee. `ranking` has the n trainers of the round before, the best first. */
void committee_choose(
	const struct fltrain_shared *shared, struct version *version, const uint32_t *ranking, uint32_t n);
/* The members of this version's committee that attack at any time of the run. */
uint32_t committee_n_attackers(const struct fltrain_shared *shared, const struct version *version);
/* Notes what has weakened the committee in the rounds up to this version, and returns the number of captured rounds. */
double committee_report(struct outside *outside, const struct fltrain_shared *shared, const struct version *last);

/* Writes a member's ballot on these updates (by node; NULL: none). */
void committee_score(const struct fltrain_shared *shared, const struct version *version, uint32_t member,
	const struct gradient *const *updates, struct member_score *ballot);
/* Ranks the updates by the ballots. An update without any score is rejected with the score NaN. */
void committee_screen(struct screening *screening, const struct fltrain_shared *shared,
	const struct gradient *const *updates, const struct ballots *ballots, struct arena *scratch);
/* The same for an attack that tries these rows, if all members would score them. */
void committee_try(struct screening *screening, const struct fltrain_shared *shared, const struct version *version,
	const struct rows *rows, struct arena *scratch);
struct true_costs *true_costs_create(const struct fltrain_shared *shared);

#endif
