/* Extends the facts of a plugin that is made while a scenario is read, as from a script or a table. */
#ifndef BASE_ADDED_FACTS_H
#define BASE_ADDED_FACTS_H

#include "sim/arena.h"
#include "sim/param.h"

/* Appends phrases to the plugin's declaration (base/facts.h). The new text is in the arena. Nothing may assign a
 * plugin's `facts` a text of its own instead, since the plugin would lose the facts that it already has. The test
 * `tree/added_facts` checks this. */
void plugin_add_facts(struct plugin *plugin, const char *phrases, struct arena *arena);

#endif
