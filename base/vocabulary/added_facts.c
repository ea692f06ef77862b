/* Extends the facts of a plugin: see base/added_facts.h. */
#include "base/added_facts.h"

#include <stdio.h>
#include <string.h>

void plugin_add_facts(struct plugin *plugin, const char *phrases, struct arena *arena)
{
	const char *declared = plugin->facts == nullptr ? "" : plugin->facts;
	const size_t size = strlen(declared) + strlen(phrases) + sizeof(", ");
	char *all = arena_alloc(arena, size);
	snprintf(all, size, "%s%s%s", declared, declared[0] == '\0' ? "" : ", ", phrases);
	plugin->facts = all;
}
