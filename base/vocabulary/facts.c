/* The tables of all facts, and the reading of declarations. */
#include "base/facts.h"

#include "base/for_python.h"
#include "base/param_kind.h"
#include "base/text_ends.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

const struct fact_thing fact_things[] = {
	{"predictions", "workload", "has none"},
	{"items", "workload", "has no items whose values validators predict"},
	{"numbers", "workload", "has classes", "set `workload.classes: off` if the values are numbers"},
	{"classes", "workload", "has numbers"},
	{"point predictions", "workload", "has class probabilities", "set `workload.probabilities: off`"},
	{"single values", "workload", "has vectors"},
	{"vectors", "workload", "has single values", "set `workload.vector` in the workload `readings`"},
	{"gaps", "workload", "has a report of every source for every item"},
	{"a series", "workload", "has independent items", "if you use a table, set `workload.time`"},
	{"gradients", "workload", "has none"},
	{"features", "workload", "has no items from whose features a predictor could learn",
		"if you use a table, set `workload.target` to the column that the models should predict"},
	{"a model", "workload", "has no trained models", "use `targeted`, the nearest attack that needs no model"},
	{"trusted data", "workload", "has none"},
	{"a file of rows", "workload", "has none: only `synod eval` reads one"},
	{"a range of values", "workload", "has neither models nor a table that give one"},
	{"a table", "workload", "takes none of the user's tables as its items"},
	{"confidence", "workload", "has no reports that claim a standard deviation"},
	{"statuses", "workload", "has none"},
	{"support for changing members", "workload", "has none",
		"in a training, let `workload.committee` choose the nodes that judge updates"},
	{"jobs", "workload", "has none"},
	{"claimed latencies", "workload", "has none"},
	{"true values", "workload", "has none that audits could reveal"},
	{"validators as senders", "workload", "gets its gradients from sampled clients", "remove `workload.population`"},
	{"open reports", "workload", "has sealed reports", "set `workload.reports: open`"},
	{"sealed reports", "workload", "has open reports", "set `workload.reports: sealed`"},
	{"clients", "workload", "has none: each gateway reads the state of its own validator"},
	{"messages in JSON", "workload", "has no messages for external programs"},
	{"values to exchange", "workload", "has none that validators could mix: it needs a log, or its vectors have gaps"},

	{"a leader", "protocol", "has none"},
	{"a single server", "protocol", "has none", "set `protocol: central`"},
	{"proposals", "protocol", "has none"},
	{"votes", "protocol", "has none"},
	{"vote messages", "protocol", "has no vote messages for its blocks that a proposer could record"},
	{"turns of leaders", "protocol", "does not tell whose turn as leader has failed"},
	{"votes for batches", "protocol", "has none"},
	{"second votes", "protocol", "has no votes that a validator could give twice"},
	{"certificates", "protocol", "has no messages with evidence of other validators' votes"},
	{"trusting followers", "protocol", "has no followers that trust their leader without proof",
		"use `equivocate` for a Byzantine leader"},
	{"acknowledgements", "protocol", "has no acknowledgements of stored entries"},
	{"terms", "protocol", "has no terms that validators adopt from received messages"},
	{"reducible certificates", "protocol", "has no certificates from which a validator could leave out parts"},
	{"campaigns", "protocol", "has no view changes that a single validator can request"},
	{"a scripted lie", "protocol", "has no function that a script in Lua has declared with `lie`"},
	{"a script's fields", "protocol", "is no script in Lua"},
	{"messages to imitate", "protocol", "is no script in Lua, and has no proposals"},
	{"a condition for blocks", "protocol", "is no script with the function `graph.may_advance`"},
	{"fragments", "protocol", "is no script that calls `encode`"},
	{"mining", "protocol", "has none"},
	{"slots", "protocol", "has no slots with proposals and votes"},
	{"MACs", "protocol", "has none", "set `authentication: macs` in a protocol with this key"},
	{"a timeout", "protocol", "has no timeout to derive `delay: auto` from", "set `delay`"},
	{"a common coin", "protocol", "is no script that calls `coin`"},
	{"simulated writes", "protocol", "has no single writes, so a crash loses all of a disk or nothing",
		"use `disk` with `wipe: on` alone"},
	{"an exchange", "protocol", "has none: its validators keep no values of their own to mix"},
	{"shared reports", "protocol", "has none: each validator mixes its own value with those of its peers"},
	{"twins", "protocol", "cannot run two replicas of a validator"},

	{"recorded votes", "membership", "records no votes in its blocks",
		"set `membership: reputation`, or `membership.votes: on` in another rule that changes stakes"},
	{"a mempool", "mempool", "has none", "add `mempool: batches`"},
	{"direct messages", "network.gossip", "has gossip, which forwards each message unchanged to all",
		"remove `network.gossip`"},
	{NULL},
};

const struct fact_trait fact_traits[] = {
	{"allows replays",
		"Sweeps may skip the plugin's messages in a run, and take them from another run that differs only in the values of "
		"reports. The plugin must not depend on these values, or have effects outside the simulation."},
	{"weighs by stake", "A report is weighted by the stake of its sender."},
	{"waits for all reports", "The result is correct only if the reports of all validators are included."},
	{"waits for 2f + 1 reports",
		"An aggregator needs at least 2f + 1 reports, even if some validators have nothing to report."},
	{"votes on each row of classes", "An aggregator decides each component of a vector of class labels separately."},
	{"takes classes",
		"An aggregator treats values as class labels: it counts equal ones, and does no arithmetic on them."},
	{"takes vectors", "A scorer judges vectors and gradients as well as single values."},
	{"takes slices",
		"An attack can process long vectors in slices, which is faster and gives the same falsified values."},
	{"takes gaps in vectors", "An aggregator accepts vectors with missing components, which it receives as NaN."},
	{"weighs by score", "A report is weighted by its score."},
	{"weighs by confidence", "The weight of a report follows from the standard deviation that it claims."},
	{"clips to a radius", "An aggregator's parameter `tau` limits the effect of each value, including honest ones."},
	{"forms groups", "The parameter divides the validators into groups."},
	{"is a mean",
		"An aggregator averages all reports. If the workload weights the reports, these weights are passed as "
		"scores, or `weighted-mean` is used instead if the aggregator ignores scores."},
	{"is monotone",
		"An aggregator's result never decreases when a report increases, and it always gives a result. "
		"`kpi.worst` is then exact, provided that there is no scorer and all reports are used."},
	{"has breakdown point 0", "A single attacker can move the result arbitrarily far."},
	{"has breakdown point 1/2", "Attackers need half of the reports to move the result arbitrarily far."},
	{"has breakdown point faulty", "The aggregator is designed for as many attackers as its parameter `faulty` says."},
	{"takes milliseconds", "A scorer judges latencies, which `eval` converts to this unit."},
	{"has plain requests", "Each item of a workload is one opaque request, as the theory of protocols assumes."},
	{"skips the work", "Attacking workers submit results that they have not computed."},
	{"marks items",
		"An attack adds its backdoor trigger to items even if there are no attackers, so that such a run can serve "
		"as a baseline."},
	{"averages by default", "A workload's default aggregator is `mean`."},
	{"draws its reporters", "Only some validators, which are drawn at random, report each item of a workload."},
	{"fits without a penalty", "A predictor has no regularisation, so it needs more training samples than features."},
	{"replaces models by a formula", "With `volumetric`, some predictions do not depend on the model's output."},
	{"trains a shared model",
		"A scorer's parameter sets the amount of training for a read-only model. Runs with equal seeds and "
		"settings share this model."},
	{"learns from a table",
		"If a scorer's parameter specifies a table, the scorer's shared model is the same for all seeds and "
		"numbers of validators."},
	{"barely moves rows by default",
		"In training, the default settings of an attack barely change the training samples."},
	{"tries hundreds of decisions",
		"An attack runs the scorer and the aggregator about 200 times for each item, and three more times for each honest report."},
	{"tries some decisions", "An attack runs the scorer and the aggregator about 20 times for each item."},
	{"prepares the honest reports once",
		"An aggregator sorts or compares the honest reports only once while an attack tries many decisions."},
	{"converges slowly near a report",
		"An aggregator needs thousands of steps if its result is almost one of the reports."},
	{"generates its data", "A source of data draws new values in each replication."},
	{"draws rows", "A workload uses different rows of its table, or a different order, in each replication."},
	{"adds noise", "A workload adds random errors to the values of its table."},
	{"has guessed roles", "The user has not yet checked how a workload uses the columns of its table."},
	{"has regions", "A workload's parameter lists names of regions, which the network must have."},
	{"has one-way links", "A topology draws links that carry values in only one direction."},
	{"is a constant delay", "A delay's parameter is the duration for all messages."},
	{"is a Poisson process", "The gaps between arrivals are independent and exponential, with one `rate`."},
	{"works with one replica",
		"A fault also works with a single replica, since it needs neither messages between validators nor separate "
		"disks."},
	{"lets all validators measure again", "A workload settles disputes with further reports of all validators."},
	{"acts on disks", "A fault slows down or damages the stable storage of validators."},
	{"works in meshes",
		"A fault also acts on a protocol's own gossip, in which individual copies of messages are not simulated."},
	{"crashes validators", "A fault takes its validators down, so that they lose their volatile state."},
	{"has a planned outage", "A fault stops specified validators at a specified time."},
	{"makes senders attackers", "A fault changes messages, so KPIs and invariants treat their senders as attackers."},
	{"disturbs whole views",
		"A fault draws separate random events for each view, which `explore` can turn into explicit rules."},
	{"happens once", "A fault happens at one moment instead of lasting for a period, and may end a view early."},
	{"outlasts its window", "The effect of a fault remains after its end."},
	{"delays messages", "A fault can delay messages for arbitrarily long."},
	{"only slows links", "A fault delays messages, and loses none."},
	{"loses messages", "A fault can keep messages from a validator for as long as it lasts."},
	{"loses messages at random", "A fault drops messages at random when they arrive, so it cannot delay them instead."},
	{"replaces links", "A fault changes which validators the topology links."},
	{"repeats messages", "A fault delivers a message more than once."},
	{"makes validators late", "A fault delays the steps of validators, or changes their clocks."},
	{"lists victims",
		"A fault's parameter lists validators that it stops or cuts off, so attackers are drawn among the others."},
	{"changes clocks", "A fault changes only the clocks of validators."},
	{"loses stored data", "A fault erases data that a disk has reported as written."},
	{"assumes reliable links", "A protocol needs each message between correct validators to arrive exactly once."},
	{"adds retransmission",
		"A protocol's design assumes reliable links, and its implementation recovers lost messages in a way of its own."},
	{"only takes turns", "A protocol's leaders follow a fixed schedule, and it never elects one in place of another."},
	{"votes three times in each view",
		"A protocol's view takes eight message delays, so a slow leader must leave twice the usual time before the timeout."},
	{"assumes ordered links",
		"A protocol needs the messages of one sender to arrive in the order in which they were sent."},
	{"promises totality", "With this protocol, every correct validator executes what another one has executed."},
	{"promises convergence",
		"With this protocol, answers may change later, but replicas with the same transactions have the same state."},
	{"runs with too few validators",
		"A protocol accepts a higher `faulty` than it can tolerate, and then guarantees nothing."},
	{"serves approximate agreement",
		"An aggregator is made for repeated exchanges, so `synod new` does not propose it."},
	{"trusts a validator",
		"An aggregator's parameter specifies a trusted validator. With `protocol: exchange`, each validator "
		"trusts itself."},
	{"takes further requests", "A workload can go on after its last item, so that lagging validators can catch up."},
	{"treats each number alone",
		"An aggregator or an attack processes each component of a vector separately, so it can skip missing values."},
	{"carries values over", "An aggregator uses values of earlier items, as suits a series of one quantity."},
	{"remembers items", "The plugin keeps state, so its result depends on earlier items."},
	{"judges only reports", "A membership rule ignores the members' votes and their turns as leader."},
	{"orders a graph", "All validators of the protocol propose blocks at once, and these blocks are also their votes."},
	{"reads stakes", "The key `stakes` can change the result."},
	{"reads scores", "The scores of the reports can change the result."},
	{"reads confidence", "The standard deviations or latencies that reports claim can change the result."},
	{"reads audits", "The true values that audits reveal can change the result."},
	{"stays within the honest range",
		"The result lies between honest reports while the attackers stay below the aggregator's bound. synod "
		"checks this in each run. If the aggregator declares no bound, the bound is half of the reports, or of "
		"the stake if the aggregator weighs by stake."},
	{"tolerates less than half of the reports", "An aggregator stays within the honest range up to this bound."},
	{"tolerates less than half of the stake", "An aggregator stays within the honest range up to this bound."},
	{"tolerates less than a third of the reports", "An aggregator stays within the honest range up to this bound."},
	{"tolerates less than a third of the stake", "An aggregator stays within the honest range up to this bound."},
	{"tolerates as many liars as faulty", "An aggregator stays within the honest range up to its parameter `faulty`."},
	{"is the median of single numbers",
		"An aggregator tolerates less than half of the reports if these are scalars, but not if they are vectors."},
	{"depends on the origin",
		"An aggregator uses the lengths or directions of reports, as suits gradients but not whole models."},
	{"has a radius", "An aggregator for gradients has a setting that is a distance between reports."},
	{"depends on units", "The result changes if the same data are given in another unit."},
	{"depends on the order of classes", "The result changes if the classes are renamed so that they sort differently."},
	{"depends on the order of reports", "The result changes if the same reports arrive in another order."},
	{"breaks ties by sender", "In a tie between classes, the index of the sender decides."},
	{"breaks ties by value", "In a tie between groups of numbers, the order of their values decides."},
	{"knows the truth", "The result uses true values that no audit has revealed."},
	{"depends on chance", "The result depends on random numbers."},
	{"replaces earlier lies", "An attack overwrites the changes that attacks listed before it have made to a report."},
	{"judges by spread", "A scorer gives its lowest score to a single outlier among reports that are otherwise equal."},
	{"learns from audits", "The plugin does not work as intended until an audit has revealed a true value."},
	{"removes nothing",
		"An aggregator that is meant to discard outliers discards none with these settings, and so takes the mean."},
	{"lengthens gradients by default", "In training, the default settings of an attack only raise the learning rate."},
	{"takes an offset as its strength", "An attack's parameter replaces the default strength if a scenario sets it."},
	{"follows the gradient", "An attack uses the gradient of its predictor."},
	{"is a step function", "A predictor's gradient is nearly always zero."},
	{"assumes a steady level",
		"A monitor assumes a constant baseline, so it reports even a small, lasting drift as a change."},
	{"depends on time", "The result depends on the times of items or reports."},
	{NULL},
};

/* A search looks facts up in each of its runs, and most names differ in their first two letters. */
static bool is_same(const char *name, const char *wanted)
{
	return name[0] == wanted[0] && name[1] == wanted[1] && strcmp(name, wanted) == 0;
}

/* Sets the verb and the thing. False: the phrase is unknown. */
static bool look_up(struct fact *fact)
{
	const char *needed = text_after(fact->phrase, "needs "), *offered = text_after(fact->phrase, "offers ");
	if (needed == NULL && offered == NULL) {
		const struct fact_trait *trait = fact_traits;
		while (trait->name != NULL && !is_same(trait->name, fact->phrase)) {
			trait++;
		}
		fact->verb = FACT_TRAIT;
		fact->thing = NULL;
		return trait->name != NULL;
	}
	const char *name = needed != NULL ? needed : offered;
	fact->verb = needed != NULL ? FACT_NEED : FACT_OFFER;
	fact->thing = fact_things;
	while (fact->thing->name != NULL && !is_same(fact->thing->name, name)) {
		fact->thing++;
	}
	return fact->thing->name != NULL;
}

static void copy_trimmed(char out[FACT_PHRASE_MAX], const char *text, size_t n)
{
	while (n > 0 && text[n - 1] == ' ') {
		n--;
	}
	n = n < FACT_PHRASE_MAX ? n : FACT_PHRASE_MAX - 1;
	memcpy(out, text, n);
	out[n] = '\0';
}

/* Sets the phrase and the condition. */
static bool split_next(const char **text, struct fact *fact)
{
	if (*text == NULL) {
		return false;
	}
	const char *begin = *text + strspn(*text, ", "), *end = begin + strcspn(begin, ",");
	const char *word_if = strstr(begin, " if ");
	if (word_if == NULL || word_if > end) {
		copy_trimmed(fact->phrase, begin, (size_t)(end - begin));
		fact->condition[0] = '\0';
	} else {
		const char *condition = word_if + strlen(" if ");
		copy_trimmed(fact->phrase, begin, (size_t)(word_if - begin));
		copy_trimmed(fact->condition, condition, (size_t)(end - condition));
	}
	*text = end;
	return end > begin;
}

bool fact_next(const char **text, const char *wanted, struct fact *fact)
{
	do {
		if (*text == NULL || (wanted != NULL && strstr(*text, wanted) == NULL) || !split_next(text, fact)) {
			return false;
		}
	} while (wanted != NULL && text_after(fact->phrase, wanted) == NULL);
	bool is_known = look_up(fact);
	assert(is_known);
	return is_known;
}

/* --- Conditions --- */

/* The number that a word stands for in this parameter. False: the parameter has no such value. */
static bool number_of_word(const struct param *param, const char *word, double *out)
{
	if (param->kind == PARAM_CHOICE || param->kind == PARAM_BOOL) {
		const char *choice = param->kind == PARAM_BOOL ? "off|on" : param->choices;
		for (int i = 0; *choice != '\0'; i++) {
			size_t n = strcspn(choice, "|");
			if (n == strlen(word) && strncmp(choice, word, n) == 0) {
				*out = i;
				return true;
			}
			choice += n + (choice[n] == '|');
		}
		return false;
	}
	struct param_word special;
	for (size_t i = 0; (special = param_word(param, i)).words != NULL; i++) {
		const char *rest = text_after(special.words, word);
		if (!special.validators && rest != NULL && (*rest == '\0' || *rest == '|')) {
			*out = (double)special.value;
			return true;
		}
	}
	char *end;
	*out = strtod(word, &end);
	if (param_kinds[param->kind].per_unit > 0) {
		*out *= param_kinds[param->kind].per_unit;
	}
	return end != word && *end == '\0';
}

/* A chain equals each of its links. */
static bool equals(const struct param *param, double value, double wanted)
{
	if ((param->flags & PARAM_CHAIN) == 0 || value == 0) {
		return value == wanted;
	}
	int chain = (int)value;
	while (chain != 0 && (chain & ((1 << PARAM_CHAIN_BITS) - 1)) != wanted) {
		chain >>= PARAM_CHAIN_BITS;
	}
	return chain != 0;
}

enum answer { ANSWER_NO, ANSWER_YES, ANSWER_INVALID };

/* Evaluates "KEY SIGN A|B". Without settings, a valid comparison holds. */
static enum answer compare(
	const char *key, const char *sign, char *words, const struct param *params, const void *settings)
{
	static const union {
		double real;
		int64_t wide[2];
	} zero = {.wide = {0, 0}};
	const struct param *param = param_find(params, key);
	bool is_greater = strcmp(sign, ">") == 0, is_unequal = strcmp(sign, "!=") == 0;
	if (param == NULL || !(is_greater || is_unequal || strcmp(sign, "=") == 0)) {
		return ANSWER_INVALID;
	}
	if (param->kind == PARAM_AMOUNT && (strcmp(words, "0") != 0 || settings == NULL)) { /* only 0 needs no unit */
		return strcmp(words, "0") == 0 ? ANSWER_YES : ANSWER_INVALID;
	}
	const void *at = settings == NULL ? (const void *)&zero : (const char *)settings + param->offset;
	if (param->kind == PARAM_NUMBERS) { /* a list equals `none` if it is not given */
		if (is_greater || strcmp(words, "none") != 0) {
			return ANSWER_INVALID;
		}
		const bool is_empty = ((const struct number_list *)at)->n == 0;
		return settings == NULL || is_empty != is_unequal ? ANSWER_YES : ANSWER_NO;
	}
	bool is_text = param->kind == PARAM_STRING, any = false;
	double value = 0;
	if (is_text ? is_greater : !param_number(param->kind, at, &value)) {
		return ANSWER_INVALID;
	}
	char *rest = NULL;
	for (const char *word = strtok_r(words, "|", &rest); word != NULL; word = strtok_r(NULL, "|", &rest)) {
		double wanted;
		if (is_text) {
			const char *text = *(const char *const *)at;
			any |= strcmp(text == NULL ? "none" : text, word) == 0;
		} else if (number_of_word(param, word, &wanted)) {
			any |= is_greater ? value > wanted : equals(param, value, wanted);
		} else {
			return ANSWER_INVALID;
		}
	}
	return settings == NULL || any != is_unequal ? ANSWER_YES : ANSWER_NO;
}

/* Copies the next word, or as much of it as fits, and moves the text behind that. False: no word is left. */
static bool take_word(const char **text, char *word, size_t size)
{
	*text += strspn(*text, " \t\n\r");
	size_t n = strcspn(*text, " \t\n\r");
	n = n < size ? n : size - 1;
	memcpy(word, *text, n);
	word[n] = '\0';
	*text += n;
	return n > 0;
}

static enum answer evaluate(const char *condition, const struct param *params, const void *settings)
{
	enum answer all = ANSWER_YES;
	while (*condition != '\0') {
		char key[FACT_PHRASE_MAX], sign[3], words[FACT_PHRASE_MAX];
		if (!take_word(&condition, key, sizeof(key)) || !take_word(&condition, sign, sizeof(sign)) ||
			!take_word(&condition, words, sizeof(words))) {
			return ANSWER_INVALID;
		}
		enum answer one = compare(key, sign, words, params, settings);
		condition = *condition == '\0' ? "" : text_after(condition, " and ");
		if (one == ANSWER_INVALID || condition == NULL) {
			return ANSWER_INVALID;
		}
		all = one == ANSWER_NO ? ANSWER_NO : all;
	}
	return all;
}

bool facts_check(const char *text, const struct param *params, char why[PLUGIN_WHY])
{
	struct fact fact;
	while (split_next(&text, &fact)) {
		if (!look_up(&fact)) {
			snprintf(
				why, PLUGIN_WHY, FOR_CALLER("`%s` is no known fact; `[[synod list facts]]` shows all"), fact.phrase);
			return false;
		}
		if (evaluate(fact.condition, params, NULL) == ANSWER_INVALID) {
			snprintf(why, PLUGIN_WHY,
				"the condition `%s` must compare a parameter with one of its values, such as `share > 0` or `mode = a|b`",
				fact.condition);
			return false;
		}
	}
	return true;
}

/* --- The facts of a plugin --- */

static void visit_text(const char *text, const struct plugin_value *value, const struct fact_visitor *visitor)
{
	struct fact fact;
	while (fact_next(&text, visitor->wanted, &fact)) {
		if (evaluate(fact.condition, value->plugin->params, value->settings) == ANSWER_YES) {
			visitor->visit(visitor->context, value->plugin, &fact);
		}
	}
}

/* These traits describe an aggregator's result. They do not hold for an aggregator that only contains it: the median of
 * medians, for example, tolerates far fewer attackers than half of the reports. */
static bool is_about_result(const char *phrase)
{
	static const char *const beginnings[] = {"tolerates ", "has breakdown point ", "is a mean", "is monotone",
		"is the median of single numbers", "treats each number alone", "stays within the honest range",
		"removes nothing", "serves approximate agreement", "takes gaps in vectors", "votes on each row of classes"};
	for (size_t i = 0; i < sizeof(beginnings) / sizeof(beginnings[0]); i++) {
		if (text_after(phrase, beginnings[i]) != NULL) {
			return true;
		}
	}
	return false;
}

static void visit_inner_fact(void *context, const struct plugin *owner, const struct fact *fact)
{
	const struct fact_visitor *outer = context;
	if (!is_about_result(fact->phrase)) {
		outer->visit(outer->context, owner, fact);
	}
}

void facts_visit(const struct plugin_value *value, const struct fact_visitor *visitor)
{
	if (value->plugin == NULL) {
		return;
	}
	visit_text(value->plugin->facts, value, visitor);
	for (const struct param *param = value->plugin->params; param != NULL && param->name != NULL; param++) {
		visit_text(param->facts, value, visitor);
		if (value->settings == NULL) {
			continue;
		}
		const void *at = (const char *)value->settings + param->offset;
		const struct plugin_list *list = at;
		if (param->kind == PARAM_PLUGIN) {
			struct fact_visitor outer = *visitor;
			facts_visit(at, &(struct fact_visitor){visit_inner_fact, &outer, visitor->wanted});
		}
		for (size_t i = 0; param->kind == PARAM_PLUGINS && i < list->n; i++) {
			facts_visit(&list->values[i], visitor);
		}
	}
}

struct search {
	const char *phrase;
	bool found;
};

static void find_phrase(void *context, const struct plugin *owner, const struct fact *fact)
{
	struct search *search = context;
	search->found |= strcmp(fact->phrase, search->phrase) == 0;
}

bool plugin_declares(const struct plugin_value *value, const char *phrase)
{
	char why[PLUGIN_WHY];
	bool is_known = facts_check(phrase, NULL, why);
	assert(is_known);
	struct search search = {phrase, false};
	facts_visit(value, &(struct fact_visitor){find_phrase, &search, phrase});
	return is_known && search.found;
}

const void *plugin_setting(const struct plugin_value *value, const char *phrase)
{
	const struct param *param = value->plugin == NULL || value->settings == NULL ? NULL : value->plugin->params;
	for (; param != NULL && param->name != NULL; param++) {
		struct search search = {phrase, false};
		visit_text(param->facts, value, &(struct fact_visitor){find_phrase, &search, phrase});
		if (search.found) {
			return (const char *)value->settings + param->offset;
		}
	}
	return NULL;
}
