/* Facts: what a plugin needs from the other parts of a scenario, what it offers them, and how it behaves.
 *
 * A plugin declares them in words, in its member `facts` or in that of one of its parameters (sim/param.h):
 *
 *     .facts = "needs vectors, weighs by stake, depends on units if bin > 0"
 *
 * Commas separate the phrases. A phrase is "needs THING", "offers THING" or a trait. base/vocabulary/facts.c has the tables of all
 * things and traits. After `if` follow conditions on the plugin's own parameters, joined by `and`: "KEY = A|B" or
 * "KEY != A|B" for choices, switches and numbers, and "KEY > NUMBER". A plugin also has the facts of the plugins in its
 * settings. Scripts call `declare` with the same phrases.
 *
 * These functions compare texts. Call them once for a run, and keep the answer. */
#ifndef BASE_FACTS_H
#define BASE_FACTS_H

#include "sim/param.h"

/* What one part needs and another one offers. */
struct fact_thing {
	const char *name;   /* "vectors" */
	const char *holder; /* the scenario's key of the part that would offer it: "workload" */
	const char *lack;   /* completes "... needs vectors, but the workload `dimweight`": "has single numbers" */
	const char *advice; /* a setting that provides it; NULL: none */
};

/* How a plugin behaves. */
struct fact_trait {
	const char *name; /* "weighs by stake" */
	const char *meaning;
};

/* Both tables end with a NULL name. */
extern const struct fact_thing fact_things[];
extern const struct fact_trait fact_traits[];

#define FACT_PHRASE_MAX 160

/* One phrase of a declaration. */
struct fact {
	enum { FACT_NEED, FACT_OFFER, FACT_TRAIT } verb;
	const struct fact_thing *thing;  /* NULL for a trait */
	char phrase[FACT_PHRASE_MAX];    /* "needs vectors" */
	char condition[FACT_PHRASE_MAX]; /* the words after `if`; "": the fact always holds */
};

/* Reads the next phrase of a valid declaration that begins with `wanted`, and advances `*text`. Both may be NULL. False:
 * there are no more. */
bool fact_next(const char **text, const char *wanted, struct fact *fact);

/* Are all phrases known, and do their conditions name parameters of this table? `text` may be NULL. */
bool facts_check(const char *text, const struct param *params, char why[PLUGIN_WHY]);

struct fact_visitor {
	/* `owner` is the plugin that was asked, or one in its settings. */
	void (*visit)(void *context, const struct plugin *owner, const struct fact *fact);
	void *context;
	const char *wanted; /* only phrases that begin so, such as "needs "; NULL: all */
};

/* Visits the declared facts that hold with the plugin's settings. Without settings, it visits all, whatever their
 * conditions are. Without a plugin, there are none. */
void facts_visit(const struct plugin_value *value, const struct fact_visitor *visitor);

/* Does facts_visit find this phrase? It must be in the tables: plugin_declares(&scenario->aggregator, "weighs by stake"). */
bool plugin_declares(const struct plugin_value *value, const char *phrase);

/* The setting of the plugin's own parameter that declares this phrase, such as "lists victims", for phrases that many
 * plugins may declare. The trait's meaning gives its type. NULL: there is none, or the value has no settings. */
const void *plugin_setting(const struct plugin_value *value, const char *phrase);

#endif
