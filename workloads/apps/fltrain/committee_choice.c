/* See committee.h.
 *
 * A member of the committee gives the worst score to an update that it cannot download. Each score takes 8 bytes in
 * the log, and an update without any score is never aggregated.
 *
 * If two updates have the same accuracy, a member ranks them by their loss. If they have the same median rank, the
 * better median score decides, and then the lower index of the node. */
#include "committee.h"
#include "kpi_value.h"
#include "nodes.h"

#include "base/param_refuse.h"
#include "sim/real.h"
#include "workloads/outside.h"

#include <inttypes.h>
#include <stdio.h>
#include <xxhash.h>

#define COMMITTEE_STREAM (UINT64_C(4) << 48) /* plus the round; sampled_clients.c has the lower multiples */

static bool finish_size(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct committee_settings *own = settings;
	const int64_t n_listed = (int64_t)own->members.n, n = shape->n_validators;
	*param = own->members.given ? "members" : "size";
	if (own->members.given && n_listed == 0) {
		snprintf(error, 256, "must list at least one validator by its number, such as [0, 1, 2]");
		return false;
	}
	if (n_listed > 0 && own->size > 0 && own->size != n_listed) {
		snprintf(
			error, 256, "lists %" PRId64 " validators, but `size` is %" PRId64 ": remove `size`", n_listed, own->size);
		return false;
	}
	if (own->size <= 0) {
		own->size = n_listed > 0 ? n_listed : (n + 3) / 4;
	}
	snprintf(error, 256, "must leave a node that trains, but the committee has %" PRId64 " of %" PRId64 " validators",
		own->size, n);
	return own->size < n;
}

#define SIZE_PARAM \
	{ \
		PARAM(INT, "size", struct committee_settings, size), \
			.flags = PARAM_AUTO, RANGE(1, SIM_NODES_MAX), .fallback = "auto", \
			.help = "number of committee members. auto: a quarter of the validators, rounded up, or the number of " \
					"`members` if these are listed" \
	}
#define COMMON_PARAMS \
	{PARAM(INT, "keep", struct committee_settings, keep), .flags = PARAM_AUTO, RANGE(1, SIM_NODES_MAX), \
		.fallback = "auto", \
		.help = "number of top-scoring updates that are passed to the aggregator; auto: half of the round's " \
				"quorum, rounded up"}, \
		{PARAM(CHOICE, "score", struct committee_settings, score), .choices = "loss|accuracy", .fallback = "loss", \
			.help = "the metric by which a committee member scores an update. The member applies this update alone " \
					"to the model, and evaluates the result on its own data"}, \
		{PARAM(CHOICE, "attackers", struct committee_settings, attackers), .choices = "honest|collude|reverse", \
			.fallback = "honest", \
			.help = "how attackers on the committee score updates while one of their attacks is active. honest: like " \
					"any other member; collude: they give attackers' updates the best possible score; reverse: they " \
					"reverse the ranking, so the best update gets the worst one's score"}, \
		{PARAM(DURATION, "compute", struct committee_settings, compute_ns), .max = 1e12, .fallback = "0 s", \
			.help = "time that a member needs to score one update"}, \
		PARAM_END

static const struct param fixed_params[] = {
	{PARAM(NODES, "members", struct committee_settings, members), .flags = PARAM_REQUIRED,
		.help = "the validators that form the committee. They score the updates in every round, and never train"},
	COMMON_PARAMS,
};
static const struct param drawn_params[] = {SIZE_PARAM, COMMON_PARAMS};
static const struct param elected_params[] = {
	SIZE_PARAM,
	{PARAM(NODES, "members", struct committee_settings, members),
		.help = "the committee of the first round. If unset, it is drawn at random"},
	COMMON_PARAMS,
};

static const struct committee_kind committee_fixed = {
	.plugin = {PLUGIN("fixed", fixed_params, struct committee_settings),
		.summary = "the same committee members validate the updates in every round", .facts = "needs shared reports",
		.finish = finish_size},
	.choice = COMMITTEE_FIXED};

static const struct committee_kind committee_random = {
	.plugin = {PLUGIN("random", drawn_params, struct committee_settings),
		.summary = "a new committee is drawn uniformly at random for each round", .facts = "needs shared reports",
		.finish = finish_size},
	.choice = COMMITTEE_RANDOM};

static const struct committee_kind committee_stake = {
	.plugin = {PLUGIN("stake", drawn_params, struct committee_settings),
		.summary =
			"a new committee is drawn for each round, without replacement and with probabilities proportional to "
			"`stakes`",
		.facts = "needs shared reports, reads stakes", .finish = finish_size},
	.choice = COMMITTEE_BY_STAKE};

static const struct committee_kind committee_elected = {
	.plugin = {PLUGIN("elected", elected_params, struct committee_settings),
		.summary = "the nodes whose updates scored best form the next round's committee, as in BFLC",
		.facts = "needs shared reports", .finish = finish_size},
	.choice = COMMITTEE_ELECTED};

static const struct plugin *const kinds[] = {
	&committee_fixed.plugin, &committee_random.plugin, &committee_stake.plugin, &committee_elected.plugin, NULL};

const struct registry committee_registry = {.sort = "committee", .plural = "committees", .plugins = kinds};

static enum committee_choice choice_of(const struct fltrain *settings)
{
	return ((const struct committee_kind *)(const void *)settings->committee.plugin)->choice;
}

/* Why the other keys leave no place for a committee; NULL: they do. */
static const char *misfit(const struct fltrain *settings, uint32_t n_validators)
{
	const struct committee_settings *own = settings->committee.settings;
	if (settings->population > 0) {
		return "cannot be used with `population`, since members score on their own rows, and only the clients have rows: remove one of the two keys";
	}
	if (settings->server == SERVER_PLAIN) {
		return "sends its scores with attestations, which `server: plain` lacks: remove `server`";
	}
	const struct node_groups *members = &settings->plan.members;
	if (settings->sessions > 1 || (members->n > 0 && members->groups[0].n < n_validators)) {
		return "needs one session of all validators: remove `sessions` and `plan.members`";
	}
	if (own->score == COMMITTEE_ACCURACY && fltrain_predicts_numbers(settings)) {
		return "has `score: accuracy`, but the model predicts numbers: write `score: loss`";
	}
	return NULL;
}

/* All crashes that the validators tolerate may hit trainers. A committee still needs more updates than it keeps, and enough to elect from. */
static int64_t default_quorum(const struct fltrain *settings, int64_t n_validators)
{
	const struct committee_settings *own = settings->committee.settings;
	const int64_t n_trainers = n_validators - own->size;
	int64_t quorum = n_trainers - (n_validators - 1) / 3;
	const int64_t needs[] = {
		2, own->keep > 0 ? own->keep + 1 : 0, choice_of(settings) == COMMITTEE_ELECTED ? own->size : 0};
	for (size_t i = 0; i < sizeof(needs) / sizeof(*needs); i++) {
		quorum = needs[i] > quorum ? needs[i] : quorum;
	}
	return quorum < n_trainers ? quorum : n_trainers;
}

bool committee_finish(struct fltrain *settings, uint32_t n_validators, const char **param, char error[256])
{
	struct committee_settings *own = settings->committee.settings;
	int64_t *quorum = &settings->common.quorum;
	*param = "committee";
	if (misfit(settings, n_validators) != NULL) {
		snprintf(error, 256, "%s", misfit(settings, n_validators));
		return false;
	}
	assert(own->size > 0);
	assert(own->size < n_validators);
	const uint32_t n_trainers = n_validators - (uint32_t)own->size;
	const bool is_stated = !settings->common.auto_quorum && settings->share.used == 0;
	if (is_stated && *quorum > n_trainers && *quorum != n_validators) {
		return param_refuse("quorum", param, error,
			"must be `n` or at most %u, since the committee does not train, got %" PRId64, n_trainers, *quorum);
	}
	*quorum = settings->common.auto_quorum ? default_quorum(settings, n_validators)
										   : quorum_of_session(&settings->common, settings->share.used, n_trainers);
	if (own->keep == PARAM_AUTO_VALUE) {
		own->keep = (*quorum + 1) / 2;
	}
	const bool lacks_candidates = choice_of(settings) == COMMITTEE_ELECTED && own->size > *quorum;
	snprintf(error, 256,
		"needs %" PRId64 " updates for its `%s`, but a round waits for %" PRId64
		" of the %u nodes that train: lower this number%s",
		lacks_candidates ? own->size : own->keep, lacks_candidates ? "size" : "keep", *quorum, n_trainers,
		*quorum < n_trainers ? ", or raise `quorum`" : "");
	return !lacks_candidates && own->keep <= *quorum;
}

/* Draws a node that has no seat yet. If these nodes have no stake, each is equally likely. */
static uint32_t draw_member(const struct fltrain_shared *shared, const bool *sits, struct random_stream *stream)
{
	double stake = 0, n_free = 0;
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		stake += sits[i] ? 0 : stake_of(&shared->stakes, i);
		n_free += !sits[i];
	}
	const bool by_stake = choice_of(shared->settings) == COMMITTEE_BY_STAKE && stake > 0;
	double rest = random_unit(stream) * (by_stake ? stake : n_free);
	uint32_t drawn = NODE_NONE;
	for (uint32_t i = 0; i < shared->n_validators && rest >= 0; i++) {
		const double weight = by_stake ? stake_of(&shared->stakes, i) : 1;
		if (!sits[i] && weight > 0) {
			rest -= weight;
			drawn = i;
		}
	}
	assert(drawn != NODE_NONE);
	return drawn;
}

void committee_choose(const struct fltrain_shared *shared, struct version *version, const uint32_t *ranking, uint32_t n)
{
	const struct committee_settings *own = shared->committee;
	if (choice_of(shared->settings) != COMMITTEE_ELECTED || version->number == 0) {
		ranking = own->members.nodes;
		n = (uint32_t)own->members.n;
	}
	bool *sits = arena_array(shared->arena, bool, shared->n_validators);
	struct random_stream stream = random_stream_make(shared->seed, RANDOM_SHARDS, COMMITTEE_STREAM + version->number);
	for (uint32_t i = 0; i < own->size; i++) {
		sits[i < n ? ranking[i] : draw_member(shared, sits, &stream)] = true;
	}
	version->committee = sits;
	version->scorer_digest = XXH3_64bits(sits, shared->n_validators * sizeof(*sits));
}

uint32_t committee_n_attackers(const struct fltrain_shared *shared, const struct version *version)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		n += is_in_committee(version, i) && outside_attacks(shared->outside, i);
	}
	return n;
}

static bool has_kept_all(const struct fltrain_shared *shared, const struct version *version)
{
	bool kept_all = version->verdicts != NULL;
	for (uint32_t i = 0; i < shared->n_seats && kept_all; i++) {
		kept_all = !version->verdicts[i].rejected;
	}
	return kept_all;
}

double committee_report(struct outside *outside, const struct fltrain_shared *shared, const struct version *last)
{
	const struct committee_settings *own = shared->committee;
	double n_captured = 0;
	bool kept_all = false;
	for (const struct version *version = last; version->number > 0; version = version->before) {
		n_captured += committee_n_attackers(shared, version->before) > own->size / 2;
		kept_all |= has_kept_all(shared, version);
	}
	if (kept_all) {
		outside_add_note(outside, NOTE("kept-all"));
	}
	return n_captured;
}

#define TRAINING ((const struct fl_nodes *)run->application)

KPI_VALUE(captured_rounds, TRAINING->shared->committee == NULL ? real_nan() : TRAINING->n_captured);

const struct kpi committee_kpis[] = {
	{KPI(VALUE, "captured_rounds", "captured rounds", captured_rounds), .importance = KPI_OUTCOME,
		.shown = {.heading = "captured", .decimals = 1}, .shown_with = "captured_rounds",
		.help = "number of rounds with a majority of attackers on the `committee`, in `fltrain`. Only completed "
				"rounds are counted, and a node is treated as an attacker even while its attack is not active"},
	{0},
};
