/* Settings of a single plugin without a scenario, and error messages for all input. */
#ifndef SCENARIOS_SETTINGS_H
#define SCENARIOS_SETTINGS_H

#include "sim/arena.h"
#include "sim/param.h"

#include <stdio.h>

/* Errors, and notes on valid but suspicious settings. They are printed in order of their positions:
 *
 *   FILE:LINE:COLUMN: error: text
 *      14 |   loss: 5
 *         |         ^
 *   note: ... */
struct diagnostics;

struct diagnostics *diagnostics_create(void);
void diagnostics_destroy(struct diagnostics *diagnostics);
size_t diagnostics_count(const struct diagnostics *diagnostics); /* number of errors */
void diagnostics_print(const struct diagnostics *diagnostics, FILE *out);
/* Gives all messages so far this source, such as the option from which the caller has made a setting. */
void diagnostics_rename_source(struct diagnostics *diagnostics, const char *source);

/* Fills a plugin's settings with the defaults of its table, changed by `sets` ("key=value", with values as in
 * a scenario). `auto` stays unresolved until settings_finish. All memory comes from the arena. False, with
 * the errors in `diagnostics`, if anything is invalid. */
bool settings_fill(const struct plugin *plugin, const char *const *sets, size_t n_sets, struct plugin_value *out,
	struct arena *arena, struct diagnostics *diagnostics);
/* Resolves `auto` and calls the plugin's `finish` to check the settings. */
bool settings_finish(const struct plugin_value *value, const struct shape *shape, struct diagnostics *diagnostics);

/* The value that a point gives to a parameter of its i-th attack, as YAML on one line, which the caller frees. NULL: none. */
struct scenario_file;
char *scenario_attack_yaml(const struct scenario_file *file, size_t point, size_t i, const char *param);

/* The entry of `names` nearest to a misspelt `text`, or NULL if none is similar. Also used for commands. */
const char *nearest_name(const char *text, const char *const *names, size_t n);
/* The keys that give a method which the field calls so, such as FedAvg, as a sentence. NULL: the name is unknown.
 * `sort` is what the name was written for, such as "protocol" or "table"; NULL: anything. */
const char *keys_of_method(const char *name, const char *sort);
/* Do a[0..n_a) and b[0..n_b) differ only in letter case, hyphens, underscores and blanks? */
bool same_word(const char *a, size_t n_a, const char *b, size_t n_b);
/* Writes "a, b, c", with `last` between the last two names. Shortens the list if there is not enough space. */
void names_join(char *out, size_t size, const char *const *names, size_t n, const char *last);

#endif
