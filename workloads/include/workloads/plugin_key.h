/* A key of 128 bits for a plugin and its settings. Equal settings have equal keys, wherever they are in memory. */
#ifndef WORKLOADS_PLUGIN_KEY_H
#define WORKLOADS_PLUGIN_KEY_H

#include "sim/param.h"

/* Add bytes, or a plugin with those of its parameters that `counts` selects (NULL: all), to a key that begins as {0,
 * 0}. */
void key_add(uint64_t key[2], const void *bytes, size_t n);
void key_add_plugin(uint64_t key[2], const struct plugin_value *value, bool (*counts)(const struct param *));
/* Adds all that `write` gives to the sink (base/param_kind.h). */
struct content_sink;
void key_add_content(
	uint64_t key[2], void (*write)(const void *context, struct content_sink *sink), const void *context);

#endif
