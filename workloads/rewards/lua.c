/* Reward strategies in Lua: `lua`, which is the user's, and those that are shipped in scenarios/lua/. A script's function
 * `credit(predictions, context)` judges the reports of each item, and `weights(participants, context)` the participants of
 * each session. Without `weights`, the weights are the sums of the credits. The pool is divided exactly, in proportion to the
 * weights. */
#include "treasury_params.h"

#include "scripts/rule_script.h"
#include "workloads/rule_program.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

struct lua_settings {
	struct treasury_settings treasury;
	const struct lua_strategy *self;
	const char *file;
};

extern const struct reward_strategy strategy_lua;

#define CONTEXT_PARAMETER 2
#define CREDIT_MAX 1e12 /* sums of credits cannot overflow the treasury's cells */
#define WEIGHT_BITS 53  /* whole weights up to 2^53 are exact */

static const char *const merit_names[] = {"score", "quality", "reliability"};
#define MERITS (sizeof(merit_names) / sizeof(merit_names[0]))

/* The power of two that makes fractions whole, as far as a double has them. Whole weights stay as they are. */
static int shift_of(const double *weights, uint32_t n)
{
	double most = 0;
	bool whole = true;
	for (uint32_t i = 0; i < n; i++) {
		most = fmax(most, weights[i]);
		whole = whole && weights[i] == floor(weights[i]);
	}
	int exponent;
	frexp(most, &exponent);
	return whole && exponent <= WEIGHT_BITS ? 0 : WEIGHT_BITS - exponent;
}

/* floor(P w / W), for the pool P, the weight w and the sum of weights W. Equal shares if all weights are 0. */
static bool divide(const struct sharing *given, const double *weights, money *amounts)
{
	int shift = shift_of(weights, given->n);
	money sum = 0;
	bool good = true;
	for (uint32_t i = 0; i < given->n; i++) {
		sum += (money)ldexp(weights[i], shift);
	}
	for (uint32_t i = 0; i < given->n && good; i++) {
		good = money_share(
			given->pool, sum == 0 ? 1 : (money)ldexp(weights[i], shift), sum == 0 ? given->n : sum, &amounts[i]);
	}
	return good;
}

static const struct script_file *file_of(const struct lua_settings *own)
{
	return rule_script_file(own->self->script, &own->self->strategy.plugin);
}

static bool ask_weights(const struct sharing *given, double *weights, struct arena *arena, char why[SCRIPT_WHY])
{
	const struct lua_settings *own = (const void *)given->settings; /* the treasury's are their first member */
	double *merits = arena_array(arena, double, MERITS * given->n), *credits = arena_array(arena, double, given->n);
	uint32_t *senders = arena_array(arena, uint32_t, given->n);
	for (uint32_t i = 0; i < given->n; i++) {
		merits[MERITS * i] = (double)given->merits[i].score;
		merits[MERITS * i + 1] = (double)given->merits[i].quality;
		merits[MERITS * i + 2] = (double)given->merits[i].reliability;
		credits[i] = given->merits[i].credit;
		senders[i] = given->merits[i].who;
	}
	const struct script_value participants = {.numbers = merits, .n = MERITS, .n_rows = given->n, .names = merit_names};
	const struct script_request request = {
		.function = "weights", .arguments = &participants, .n_arguments = 1, .out = weights, .n_out = given->n};
	const struct rows reports = {.n = given->n, .values = credits, .senders = senders, .context = given->context};
	bool good = own->self->strategy.uses_context ? rule_call(file_of(own), own, &request, ROLE_WEIGHTS, &reports, why)
												 : script_run(file_of(own), own, &request, why);
	for (uint32_t i = 0; i < given->n && good; i++) {
		if (weights[i] < 0) {
			snprintf(why, SCRIPT_WHY, "%s: `weights` must return numbers of at least 0, but number %u is %g",
				file_of(own)->name, i + 1, weights[i]);
			good = false;
		}
	}
	return good;
}

static bool lua_share(const struct sharing *given, money *amounts)
{
	const struct lua_settings *own = (const void *)given->settings;
	struct arena arena = {0};
	char why[SCRIPT_WHY] = "";
	double *weights = arena_array(&arena, double, given->n);
	bool earned = false;
	for (uint32_t i = 0; i < given->n; i++) {
		weights[i] = fmax(given->merits[i].credit, 0);
		earned = earned || weights[i] > 0;
		amounts[i] = 0;
	}
	bool pays = own->self->has_weights ? ask_weights(given, weights, &arena, why) : earned;
	if (why[0] != '\0') {
		script_fail(why);
	}
	bool good = !pays || divide(given, weights, amounts);
	arena_finish(&arena);
	return good;
}

static void lua_credit(const void *settings, const struct rows *reports, double *credits)
{
	char why[SCRIPT_WHY] = "";
	const struct script_value predictions = rule_predictions(reports);
	const struct script_request request = {
		.function = "credit", .arguments = &predictions, .n_arguments = 1, .out = credits, .n_out = reports->n};
	bool good = rule_call(file_of(settings), settings, &request, ROLE_CREDIT, reports, why);
	for (uint32_t i = 0; i < reports->n && good; i++) {
		if (fabs(credits[i]) > CREDIT_MAX) {
			snprintf(why, sizeof(why), "%s: `credit` must return numbers from %g to %g, but number %u is %g",
				file_of(settings)->name, -CREDIT_MAX, CREDIT_MAX, i + 1, credits[i]);
			good = false;
		}
	}
	if (!good) {
		memset(credits, 0, reports->n * sizeof(*credits));
		script_fail(why);
	}
}

static const struct plugin *from_file(
	struct arena *arena, const struct plugin *base, const char *path, char why[PLUGIN_WHY])
{
	struct lua_strategy *made = arena_new(arena, struct lua_strategy);
	const struct script_file *file;
	made->strategy = strategy_lua;
	made->strategy.plugin = *base;
	if (!script_complete(&rule_host, &made->strategy.plugin, &file, arena, path, "weights|credit", why)) {
		return NULL;
	}
	made->script = arena_new(arena, struct rule_script);
	made->script->file = file;
	made->has_weights = script_n_parameters(file, "weights") >= 0;
	made->strategy.uses_context = !made->has_weights || script_takes_context(file, "weights", CONTEXT_PARAMETER);
	/* Only `weights` with a context sees credits. In other scripts, `credit` is the author's own function. */
	if (made->strategy.uses_context && script_n_parameters(file, "credit") >= 0) {
		made->strategy.credit = lua_credit;
	}
	return &made->strategy.plugin;
}

static const struct param params[] = {TREASURY_PARAMS, SCRIPT_PARAM(struct lua_settings, "weights"), PARAM_END};

const struct reward_strategy strategy_lua = {
	.plugin = {PLUGIN("lua", params, struct lua_settings),
		.summary = "divides the reward pool in proportion to weights that your own Lua script computes",
		.finish = strategy_finish, .from_file = from_file, .self = offsetof(struct lua_settings, self)},
	.treasury = &app_treasury,
	.uses_quality = true,
	.share = lua_share,
};

/* --- A program in place of the script --- */

struct external_settings {
	struct lua_settings lua;
	struct rule_program_settings rule;
	int answers;
};

static const struct param external_params[] = {
	TREASURY_PARAMS,
	RULE_PROGRAM_PARAMS(struct external_settings),
	{PARAM(CHOICE, "answers", struct external_settings, answers), .choices = "weights|credit|both",
		.fallback = "weights",
		.help = "what the program computes. weights: each participant's weight in the payout of a session; credit: "
				"what each report of an item has earned; both: both of these"},
	PARAM_END,
};

static const struct rule_program program = RULE_PROGRAM(struct external_settings);
static struct rule_script program_script = {.file = &program.file};
static const struct plugin *external_variant(const void *settings);

#define EXTERNAL(has_weights_, credit_) \
	{ \
		{.plugin = {PLUGIN("external", external_params, struct external_settings), \
			 .summary = \
				 "divides the reward pool in proportion to weights that your own external program computes; needs " \
				 "--allow-external", \
			 .finish = strategy_finish, .self = offsetof(struct lua_settings, self), .variant = external_variant, \
			 .facts = "reads stakes, reads confidence if answers != weights"}, \
			.treasury = &app_treasury, \
			.uses_quality = true, \
			.share = lua_share, \
			.uses_context = true, \
			.credit = (credit_)}, \
			&program_script, (has_weights_) \
	}
const struct lua_strategy strategy_external = EXTERNAL(true, NULL);

static const struct plugin *external_variant(const void *settings)
{
	static const struct lua_strategy with_credit = EXTERNAL(false, lua_credit), with_both = EXTERNAL(true, lua_credit);
	static const struct lua_strategy *const variants[] = {&strategy_external, &with_credit, &with_both};
	return &variants[((const struct external_settings *)settings)->answers]->strategy.plugin;
}

/* --- Shipped rules. Their parameters are repeated here, with ranges, so that no script is read unless it is used. --- */

struct shipped_settings {
	struct lua_settings lua;
	double reals[3];
};

static bool shipped_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	return script_is_possible(error) && strategy_finish(settings, shape, param, error);
}

#define OWN(name_, i_, fallback_, help_) \
	PARAM(REAL, name_, struct shipped_settings, reals[i_]), .fallback = fallback_, .help = help_
#define SHIPPED(id_, name_, facts_, summary_) \
	static struct rule_script id_##_script = {.shipped = name_ ".lua"}; \
	const struct lua_strategy strategy_##id_ = { \
		{.plugin = {PLUGIN(name_, id_##_params, struct shipped_settings), .summary = summary_, .facts = facts_, \
			 .finish = shipped_finish, .self = offsetof(struct lua_settings, self)}, \
			.treasury = &app_treasury, \
			.share = lua_share, \
			.uses_context = true, \
			.credit = lua_credit}, \
		&id_##_script}

static const struct param yuma_params[] = {
	TREASURY_PARAMS,
	{OWN("kappa", 0, "0.5",
		 "fraction of the stake that defines the consensus. A server's consensus level is the highest weight that "
		 "validators with this much stake give it or exceed. Higher weights are clipped to this level"),
		.flags = PARAM_PERCENT | PARAM_EXCLUDE_MIN, .max = 1},
	{OWN("penalty", 1, "1",
		 "Yuma's beta, which penalises weights above the consensus. A validator's bonds are its claims on the "
		 "servers' rewards. With 0, they are computed from the weights that it reported, and with 1, from its "
		 "clipped weights"),
		.max = 1},
	{OWN("alpha", 2, "0.1",
		 "weight of the latest item in the moving average of a validator's bonds, which are its claims on the "
		 "servers' rewards"),
		.flags = PARAM_EXCLUDE_MIN, .max = 1},
	PARAM_END,
};
SHIPPED(yuma, "yuma", "needs vectors, takes gaps in vectors, weighs by stake, waits for all reports",
	"divides the reward pool in proportion to the dividends of Bittensor's Yuma consensus. Each report must be a "
	"vector with the weights that a validator gives to the servers. The pool represents the half of the newly "
	"issued tokens that Bittensor pays to validators");

static const struct param peer_prediction_params[] = {
	TREASURY_PARAMS,
	{OWN("bin", 0, "1",
		 "width of the bins in which numeric reports are compared, in the predictions' unit. Two reports "
		 "agree if they round to the same multiple of this width"),
		RANGE(1e-100, 1e100)},
	PARAM_END,
};
SHIPPED(peer_prediction, "peer-prediction", NULL,
	"rewards validators for agreeing with each other more often than by chance, which needs no ground "
	"truth (Dasgupta and Ghosh 2013)");
