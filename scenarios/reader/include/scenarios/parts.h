/* The parts of a scenario, and whether they fit together: each need of a part must be offered by some part.
 *
 * A part has the facts that its plugin declares (base/facts.h), and those that follow from the members of the plugin's
 * struct. A protocol that can forge votes offers votes, for example. The reader, `list`, `eval`, `new` and `explore` all
 * ask the functions of this header. */
#ifndef SCENARIOS_PARTS_H
#define SCENARIOS_PARTS_H

#include "base/facts.h"

struct scenario;

/* A kind of part, such as the aggregator. */
struct part_kind {
	const char *key; /* in a scenario */
	const struct registry *registry;
	size_t offset; /* in struct scenario */
	bool is_list;
};

/* Ends with a NULL key. */
extern const struct part_kind part_kinds[];

/* NULL: the plugins of this registry are no parts, such as delays. */
const struct part_kind *part_kind_of(const struct registry *registry);

struct scenario_part {
	const struct part_kind *kind;
	size_t index; /* in its list */
	struct plugin_value value;
};

/* Advances `part`, which is zeroed at first, to the scenario's next part with a plugin. False: there are no more. */
bool part_next(const struct scenario *scenario, struct scenario_part *part);

/* "aggregator" or "attacks.2". */
struct part_key {
	char text[40];
};
struct part_key part_key(const struct scenario_part *part);

/* The plugin as a scenario that only names it sets it. It has no settings if it needs some. */
struct plugin_value part_by_default(const struct plugin *plugin, struct arena *arena);

/* Like facts_visit, with the facts that follow from the plugin's struct. A fact may be visited twice. Without settings,
 * the facts that depend on them have a condition. */
void part_visit(const struct registry *registry, const struct plugin_value *value, const struct fact_visitor *visitor);
/* Does part_visit find this phrase? */
bool part_has(const struct registry *registry, const struct plugin_value *value, const char *phrase);

/* Can some settings of its part give the parameter an effect, if the scenario has only this workload? */
bool workload_lets_act(const struct plugin_value *workload, const struct param *param);

/* The name of a plugin for people. That of a script is the name of its file. */
const char *part_shown_name(const struct plugin_value *value);

/* A set of things has one bit for each entry of fact_things. */
typedef uint64_t thing_set;

/* The things that the part offers; without settings, those that it offers with some settings. */
thing_set part_offers(const struct registry *registry, const struct plugin_value *value);
/* The things that the scenario offers. */
thing_set scenario_offers(const struct scenario *scenario);
/* The things that the part under this key of a scenario would offer. */
thing_set things_of_holder(const char *key);

struct unmet_need {
	const struct plugin *owner; /* the part, or a plugin in its settings */
	struct fact fact;
};

/* Finds the part's first need that is not among the offers. Without settings, needs with a condition do not count. */
bool part_lacks(
	const struct registry *registry, const struct plugin_value *value, thing_set offers, struct unmet_need *unmet);

/* Does the part fit this workload, whatever the rest of the scenario is? Either may lack its settings: some settings
 * then fit, as far as the facts tell. */
bool part_fits_workload(
	const struct registry *registry, const struct plugin_value *value, const struct plugin_value *workload);

/* Rewords a condition on the parts of a scenario for users. For example, "no part offers a table" becomes "the scenario
 * has no table". Conditions of any other form are copied unchanged. */
void part_condition_words(const char *condition, char *out, size_t size);

#endif
