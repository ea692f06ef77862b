/* The facts that follow from the members of a plugin's struct, by kind of plugin. Modules and scripts that declare nothing
 * have these facts too. */
#include "scenarios/parts.h"

#include "attacks/choose.h"
#include "base/memory.h"
#include "base/param_kind.h"
#include "engine/fault.h"
#include "protocols/questions.h"
#include "protocols/script_fields.h"
#include "scenarios/population.h"
#include "workloads/items.h"
#include "workloads/membership_rule.h"
#include "workloads/monitor.h"
#include "workloads/rewards.h"
#include "workloads/rules.h"
#include "workloads/workload.h"

#include <stdio.h>
#include <stdlib.h>

struct asking {
	const struct plugin_value *value;
	const struct fact_visitor *visitor;
	bool only_traits; /* the plugin is part of another one, which states the needs of both */
};

static void imply(const struct asking *asking, bool holds, const char *phrases)
{
	struct fact fact;
	while (holds && fact_next(&phrases, asking->visitor->wanted, &fact)) {
		if (!asking->only_traits || fact.verb == FACT_TRAIT) {
			asking->visitor->visit(asking->visitor->context, asking->value->plugin, &fact);
		}
	}
}

/* The condition of a fact that depends on settings which are not known. */
#define MAYBE " if its settings say so"

static bool has_vote_messages(const struct plugin_value *protocol, const struct protocol_forgery *forgery)
{
	const bool has_graph = plugin_declares(protocol, "orders a graph") ||
		protocol_is_script_on_graph((const void *)protocol->plugin);
	return forgery->propose != NULL && (forgery->vote != NULL || forgery->acknowledge != NULL) && !has_graph;
}

static void of_protocol(const struct asking *asking)
{
	const struct protocol *protocol = (const void *)asking->value->plugin;
	const void *settings = asking->value->settings;
	const struct protocol_forgery none = {0}, *forgery = protocol->forgery != NULL ? protocol->forgery : &none;
	imply(asking, protocol->external, "needs messages in JSON");
	const bool exchanges = plugin_declares(asking->value, "offers an exchange");
	const bool converges = protocol_converges(asking->value);
	imply(asking, !exchanges && !converges, "offers twins");
	imply(asking, !exchanges, "offers shared reports");
	imply(asking, !protocol->external && !converges, "offers simulated writes");
	imply(asking, protocol_has_leader(protocol), "offers a leader");
	imply(asking, !protocol->byzantine, "offers trusting followers");
	imply(asking, forgery->propose != NULL, "offers proposals");
	imply(asking, forgery->vote != NULL || forgery->grant != NULL, "offers votes, offers second votes");
	imply(asking, forgery->vote != NULL, "offers votes for batches");
	imply(asking, has_vote_messages(asking->value, forgery), "offers vote messages");
	imply(asking, protocol->awaited_leader != NULL, "offers turns of leaders");
	imply(asking, forgery->claim != NULL, "offers certificates");
	imply(asking, forgery->bend != NULL, "offers reducible certificates");
	imply(asking, forgery->acknowledge != NULL, "offers acknowledgements");
	imply(asking, forgery->inflate != NULL, "offers terms");
	imply(asking, forgery->campaign != NULL, "offers campaigns");
	imply(asking, forgery->miscode != NULL, "offers fragments");
	imply(asking, protocol_has_lie(protocol), "offers a scripted lie");
	imply(asking, protocol_is_script(protocol), "offers a script's fields");
	imply(asking, protocol_is_script(protocol) || forgery->propose != NULL, "offers messages to imitate");
	imply(asking, protocol_outline(protocol).holds_blocks_back, "offers a condition for blocks");
	imply(asking, protocol->mining != NULL, "offers mining");
	imply(asking, protocol->plots != NULL, "offers slots");
	if (settings == NULL) {
		imply(asking, protocol->macs != NULL, "offers MACs" MAYBE);
		imply(asking, protocol->patience != NULL, "offers a timeout" MAYBE);
		return;
	}
	imply(asking, protocol->macs != NULL && protocol->macs(settings), "offers MACs");
	imply(asking, protocol_patience_of(protocol, settings).least_ns != SIM_NEVER, "offers a timeout");
}

/* The facts about values and models. They depend on the user's data in some applications. */
static void of_values(const struct asking *asking, const struct app *app, const struct items_app *items)
{
	if (items != NULL && items->from_data != NULL && items->data == NULL) {
		imply(asking, true,
			"offers values to exchange, offers a range of values, offers numbers" MAYBE ", offers classes" MAYBE
			", offers gaps" MAYBE ", offers a model" MAYBE ", offers features" MAYBE);
		return;
	}
	const struct items_data *data = items == NULL ? NULL : items->data;
	bool has_sources = items != NULL && items->say != NULL;
	imply(asking, items_n_classes(items) == 0 || items_have_probabilities(items), "offers numbers");
	imply(asking, items_n_classes(items) > 0, "offers classes");
	imply(asking, data != NULL && data->has_gaps, "offers gaps");
	imply(asking, data != NULL && data->n_partial_vectors == 0, "offers values to exchange");
	imply(asking, !has_sources, "offers a model");
	imply(asking, !has_sources || data != NULL || items->low < items->high, "offers a range of values");
	imply(asking, !has_sources && app->numbers == NULL, "offers features");
}

static void of_dimensions(const struct asking *asking, const struct app *app, const struct items_app *items)
{
	const void *settings = asking->value->settings;
	if (app->numbers != NULL) {
		imply(asking, true, "offers gradients, offers vectors");
		imply(asking, settings != NULL && app->numbers(settings) == 1, "offers single values");
	} else if (settings == NULL && items != NULL && (items->dims != NULL || items->from_data != NULL)) {
		imply(asking, true, "offers single values" MAYBE ", offers vectors" MAYBE);
	} else {
		bool is_single = items == NULL || items_dims(items, settings) == 1;
		imply(asking, true, is_single ? "offers single values" : "offers vectors");
	}
}

static void of_workload(const struct asking *asking)
{
	const struct app *app = (const void *)asking->value->plugin;
	const struct items_app *items = items_of(app);
	const struct workload_common *common = asking->value->settings;
	imply(asking, app->words != NULL, "offers messages in JSON");
	imply(asking, app->has_clients, "offers clients");
	imply(asking, !items_have_probabilities(items), "offers point predictions");
	imply(asking, workload_population(asking->value) == 0, "offers validators as senders");
	if (common == NULL && param_find(app->plugin.params, "reports") != NULL) {
		imply(asking, true, "offers open reports if reports = open, offers sealed reports if reports = sealed");
	} else {
		bool is_sealed = common != NULL && common->reports == REPORTS_SEALED;
		imply(asking, true, is_sealed ? "offers sealed reports" : "offers open reports");
	}
	if (app->has_clients) {
		return;
	}
	imply(asking, true, "offers predictions");
	imply(asking, items != NULL, "offers items");
	imply(asking, items != NULL && items->claims != NULL, "offers claimed latencies");
	imply(asking, items != NULL && items->statuses != NULL, "offers statuses");
	imply(asking, items != NULL && items->monitored, "offers true values");
	imply(asking, items != NULL && (items->from_data != NULL || items->data != NULL),
		"offers a table, offers confidence");
	of_values(asking, app, items);
	of_dimensions(asking, app, items);
}

static void of_predictor(const struct asking *asking)
{
	const struct predictor *predictor = (const void *)asking->value->plugin;
	imply(asking, true, "needs features, offers confidence");
	imply(asking, predictor->classifies == CLASSES_NEVER, "needs numbers");
	imply(asking, predictor->classifies != CLASSES_ONE_BY_ONE && predictor->probabilities == NULL,
		"needs point predictions");
	imply(asking, predictor->only_classes, "needs classes");
	imply(asking, predictor->tell != NULL, "knows the truth");
}

/* The user's script or program can read its whole context. */
static void of_script(const struct asking *asking)
{
	const struct plugin *plugin = asking->value->plugin;
	const struct param *command = param_find(plugin->params, "command");
	bool is_program = command != NULL && (command->flags & PARAM_COMMAND) != 0;
	imply(asking, plugin->from_file != NULL || is_program, "reads stakes, reads audits, reads confidence");
}

static void of_scorer(const struct asking *asking)
{
	const struct scorer *scorer = (const void *)asking->value->plugin;
	imply(asking, true, "needs predictions");
	imply(asking, !scorer->accepts_all && !plugin_declares(asking->value, "takes vectors"), "needs single values");
	imply(asking, !scorer->accepts_all, "needs shared reports");
	imply(asking, scorer->judges_claims, "needs claimed latencies, reads confidence");
	of_script(asking);
}

/* An aggregator that consists of others takes classes if all of them do. */
static bool takes_classes(const struct plugin_value *aggregator)
{
	bool has_levels = false, all_take = true;
	for (const struct param *param = aggregator->plugin->params; param != NULL && param->name != NULL; param++) {
		if (param->registry == &aggregator_registry && aggregator->settings != NULL) {
			const struct plugin_value *level = (const void *)((const char *)aggregator->settings + param->offset);
			has_levels = true;
			all_take = all_take && (level->plugin == NULL || takes_classes(level));
		}
	}
	if (has_levels) {
		return all_take;
	}
	return aggregator->plugin->from_file != NULL || plugin_declares(aggregator, "takes classes");
}

static void of_aggregator(const struct asking *asking)
{
	imply(asking, true, "needs predictions");
	imply(asking, !takes_classes(asking->value), "needs numbers");
	of_script(asking);
}

static void of_monitor(const struct asking *asking)
{
	imply(asking, true, "needs predictions, needs shared reports, reads audits");
}

static void of_reward_rule(const struct asking *asking)
{
	imply(asking, ((const struct reward_strategy *)(const void *)asking->value->plugin)->credit != NULL, "needs items");
	imply(asking, true, "needs shared reports");
	of_script(asking);
}

static void of_membership_rule(const struct asking *asking)
{
	const struct membership_common *common = asking->value->settings;
	if (common != NULL) {
		imply(asking, common->votes, "needs vote messages if votes = on, offers recorded votes");
	} else {
		imply(asking, plugin_declares(asking->value, "reads stakes"), "offers recorded votes" MAYBE);
	}
}

static void of_attack_on_nodes(const struct asking *asking, const struct attack *attack)
{
	static const struct {
		unsigned bit;
		const char *phrases;
	} all[] = {
		{NEEDS_MEMPOOL, "needs a mempool"},
		{NEEDS_PROPOSALS, "needs proposals"},
		{NEEDS_VOTES, "needs votes"},
		{NEEDS_BATCH_VOTES, "needs votes for batches"},
		{NEEDS_SECOND_VOTES, "needs second votes"},
		{NEEDS_CERTIFICATES, "needs certificates"},
		{NEEDS_TRUST, "needs trusting followers, needs a leader"},
		{NEEDS_ACKNOWLEDGEMENTS, "needs acknowledgements"},
		{NEEDS_TERMS, "needs terms"},
		{NEEDS_BENDING, "needs reducible certificates"},
		{NEEDS_CAMPAIGNS, "needs campaigns"},
		{NEEDS_OWN_LIE, "needs a scripted lie"},
		{NEEDS_FRAGMENTS, "needs fragments"},
		{NEEDS_MINING, "needs mining"},
		{NEEDS_PLOTS, "needs slots"},
		{NEEDS_MACS, "needs MACs"},
		{NEEDS_PATIENCE, "needs a timeout"},
	};
	const struct attack_common *common = asking->value->settings;
	void *zeroed = common == NULL ? memory_zeroed(1, attack->plugin.settings_size) : NULL;
	const void *settings = common == NULL ? zeroed : common;
	unsigned needs = attack->needs == NULL ? 0 : attack->needs(settings);
	free(zeroed);
	for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++) {
		imply(asking, (needs & all[i].bit) != 0, all[i].phrases);
	}
	imply(asking, attack->tamper != NULL && (needs & ~(unsigned)NEEDS_MEMPOOL) != 0, "needs direct messages");
	imply(asking, common != NULL && common->nodes.leader, "needs a leader if nodes = leader");
	imply(asking, attack->doubles, "needs twins");
	imply(asking, attack->omits_votes, "needs recorded votes");
	imply(asking, attack->defers != NULL, "needs open reports");
}

static void of_attack(const struct asking *asking)
{
	const struct attack *attack = (const void *)asking->value->plugin;
	bool poisons = attack->poison != NULL;
	imply(asking, attack_on_predictions(attack), "needs predictions");
	bool is_on_items = attack->uses_model || attack->identities != NULL || attack->stamp != NULL ||
		(poisons && !attack->knows_classes);
	imply(asking, is_on_items && attack->trains == NULL, "needs items");
	imply(asking, attack->uses_model && !attack->data_suffice && attack->rewrite_probabilities == NULL,
		"needs point predictions");
	imply(asking, attack->uses_model || poisons, attack->data_suffice ? "needs a range of values" : "needs a model");
	imply(asking, attack->withholds != NULL, "needs sealed reports");
	imply(asking,
		attack->identities != NULL || attack->ignores != NULL || attack->defers != NULL ||
			(attack->alter != NULL && !attack_on_predictions(attack)),
		"needs shared reports");
	imply(asking,
		attack->alter != NULL || attack->defers != NULL || attack->chooses ||
			(attack_on_predictions(attack) && attack_on_nodes(attack)),
		"needs validators as senders");
	imply(asking, attack_tells_apart(asking->value), "needs validators as senders if heard_by != all");
	if (attack_on_nodes(attack)) {
		of_attack_on_nodes(asking, attack);
	}
}

static void of_fault(const struct asking *asking)
{
	const struct plugin_value *value = asking->value;
	for (const struct param *param = value->plugin->params; value->settings != NULL && param->name != NULL; param++) {
		const struct node_list *nodes = (const void *)((const char *)value->settings + param->offset);
		if (param->kind == PARAM_NODES && nodes->leader) {
			char phrase[FACT_PHRASE_MAX];
			snprintf(phrase, sizeof(phrase), "needs a leader if %s = leader", param->name);
			imply(asking, true, phrase);
		}
	}
}

static void visit_implied(const struct registry *registry, const struct asking *asking);

/* The strategies of an attack are attacks of their own. Other inner plugins work on what the outer one gives them. */
static void visit_inner(const struct registry *registry, const struct asking *outer)
{
	const struct plugin_value *value = outer->value;
	struct asking inner = {
		.visitor = outer->visitor, .only_traits = outer->only_traits || registry != &attack_registry};
	for (const struct param *param = value->plugin->params; param != NULL && param->name != NULL; param++) {
		void *at = (char *)value->settings + param->offset;
		if (param->registry == NULL || (param->kind != PARAM_PLUGIN && param->kind != PARAM_PLUGINS)) {
			continue;
		}
		struct plugin_list list = param->kind == PARAM_PLUGIN ? (struct plugin_list){1, at} : *(struct plugin_list *)at;
		for (size_t i = 0; i < list.n; i++) {
			inner.value = &list.values[i];
			visit_implied(param->registry, &inner);
		}
	}
}

static void visit_implied(const struct registry *registry, const struct asking *asking)
{
	static const struct {
		const struct registry *registry;
		void (*visit)(const struct asking *asking);
	} kinds[] = {
		{&protocol_registry, of_protocol},
		{&workload_registry, of_workload},
		{&predictor_registry, of_predictor},
		{&scorer_registry, of_scorer},
		{&aggregator_registry, of_aggregator},
		{&monitor_registry, of_monitor},
		{&reward_registry, of_reward_rule},
		{&membership_registry, of_membership_rule},
		{&attack_registry, of_attack},
		{&fault_registry, of_fault},
	};
	if (asking->value->plugin == NULL) {
		return;
	}
	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
		if (kinds[i].registry == registry) {
			kinds[i].visit(asking);
		}
	}
	if (asking->value->settings != NULL) {
		visit_inner(registry, asking);
	}
}

void part_visit(const struct registry *registry, const struct plugin_value *value, const struct fact_visitor *visitor)
{
	const struct asking asking = {value, visitor, false};
	visit_implied(registry, &asking);
	facts_visit(value, visitor);
	imply(&asking, plugin_declares(value, "weighs by stake"), "reads stakes");
}
