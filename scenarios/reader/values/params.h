/* Reads settings from a tree by tables of parameters (sim/param.h), and prints them.
 *
 * Knows kinds of parameters and nothing of any one plugin. Lists, texts and tables that settings refer to live as long
 * as the scenario file, each content once (intern.h). Plugins' settings are in the point's scratch memory until
 * derived_settings.c has completed and interned them. */
#ifndef PARAMS_H
#define PARAMS_H

#include "base/spelling.h"
#include "yaml/diagnostics.h"
#include "sweep/identity.h"
#include "sweep/intern.h"
#include "yaml/tree.h"

#include "base/param_kind.h"
#include "base/quantity.h"

/* One value of a swept key. */
struct swept_cell {
	const struct tree *tree;
	const char *key;          /* its dotted path */
	const char *text;         /* in its column */
	const struct tree *plain; /* without written defaults; NULL if `text` has no map */
	bool typed;               /* the following members are set, since the value has been matched with its parameter */
	bool is_int, is_real;
	int64_t integer;
	double real;
	const char *unit;
	const struct tree *siblings; /* the list of all values of the key; may be NULL */
};

/* Removes a value from `plain` if the cell contains it, and if it only spells its default. The value stays if a sibling
 * of the same kind sets another one, since the sweep then compares the two. */
void swept_cell_omit(struct arena *arena, struct swept_cell *cell, const struct tree *value, const struct tree *usual);
/* The value for people, which is the same for each spelling. */
char *swept_cell_label(const struct swept_cell *cell); /* the caller frees it */

struct csv_file;
struct found_file;
struct taken_table;
struct detour;
struct width;
struct inputs;
struct default_tree;
struct other_defaults;
struct made_plugin;
struct prepared_workload;
struct known_sources;
struct source_names;

/* The map whose keys `columns` and `form` describe the next table (table_files.h). */
struct statement_place {
	const struct tree *map;
	const struct key_path *path;
	bool used;
};

/* State that outlives the reading of one point. */
struct reader {
	struct diagnostics *diagnostics;
	struct arena *arena;   /* valid as long as the scenario file */
	struct arena *scratch; /* for one point, or a few */
	struct interned interned;
	const char *directory; /* the start of relative paths; NULL: the working directory */
	struct csv_file *csv_files;
	struct found_file *found_files;
	struct taken_table *taken_tables;
	struct detour *detours;
	struct width *widths;
	struct made_plugin *made_plugins;
	struct declaring_plugin *declaring_plugins;
	struct prepared_workload *prepared_workloads;
	struct training_table *training_tables;
	struct known_sources *known_sources;
	const char *columns;               /* of files in the current plugin, instead of its own `columns`; NULL: those */
	struct statement_place *statement; /* NULL: none */
	struct inputs *inputs;             /* NULL: not wanted */
	struct default_tree *defaults;
	size_t n_defaults, defaults_capacity;
	struct other_defaults *other_defaults; /* replaced_defaults.h; NULL: those of the tables */
	bool is_alone;                         /* one plugin is read, without a scenario */
	uint32_t population;                   /* of the current point: read_population */
	bool has_table[SCENARIO_TABLES_MAX];   /* some point so far fills it */
	bool plain_numbers;                    /* the key of this name is on */
	bool has_seats;                        /* the scenario has `membership`: see PARAM_SEATS */
	const struct param *all_keys; /* more keys to search for an unknown key, besides its own table; NULL: none */
	/* For the current point: */
	uint32_t n_validators;              /* 0: unknown, so that all node numbers are accepted */
	const struct source_names *sources; /* that the validators report (named_validators.h); NULL: none */
	struct transcript transcript;       /* of the values so far */
	struct transcript of_point;         /* the same after its last key */
	struct swept_cell **swept;
	size_t n_swept;
};

void reader_finish(struct reader *reader);

/* Reads a number of a kind that has a function `read`. With `plain_numbers`, its unit may be missing. */
[[nodiscard]] enum quantity_problem read_quantity(
	const struct reader *reader, enum param_kind kind, const char *text, void *value);

/* The dotted path of a key, for messages: a list of words, last first. */
struct key_path {
	const struct key_path *up;
	const char *word; /* NULL: `index` */
	size_t index;
};

struct path_text {
	char text[200];
};
struct path_text path_text(const struct key_path *path);

/* --- params.c: tables and plugins --- */

/* Fills `settings` by the table, from a map or from a plugin written as its kind alone. Missing parameters
 * get their defaults. `kind` is the plugin's name if the map belongs to a plugin, otherwise NULL. Returns
 * false if anything is invalid, after checking all parameters. */
[[nodiscard]] bool read_params(struct reader *reader, const struct tree *map, const struct param *table,
	const char *kind, void *settings, const struct key_path *path);
/* PARAM_PLUGIN and PARAM_PLUGINS. The settings of a known plugin are NULL if they are invalid. */
[[nodiscard]] bool read_plugin(struct reader *reader, const struct tree *value, const struct param *param,
	struct plugin_value *out, const struct key_path *path);
[[nodiscard]] bool read_plugins(struct reader *reader, const struct tree *value, const struct param *param,
	struct plugin_list *out, const struct key_path *path);

/* plugin_file.c: the plugin that the map's `file`, or no file, makes of `plugin`, or `plugin` itself. Reports an error and returns NULL if
 * the file is invalid. */
const struct plugin *plugin_of_file(
	struct reader *reader, const struct tree *value, const struct plugin *plugin, const struct key_path *path);

/* Does the text end with `.lua`? */
bool names_script(const char *text);
/* Converts `mine.lua`, also as a kind, to {kind: lua, file: mine.lua}. Returns other values unchanged. */
const struct tree *as_script(struct reader *reader, const struct tree *value, const struct registry *registry);

/* input_columns.c: replaces the files in a plugin's settings by tables with the `columns` that it wants. */
[[nodiscard]] bool read_columns(
	struct reader *reader, const struct tree *value, const struct plugin_value *plugin, const struct key_path *path);

/* Resolves `auto`, then calls the plugin's `finish`, beginning with the plugins that it contains. Errors
 * refer to the plugin's position in `tree`, or to `place` if `tree` is NULL. */
bool finish_plugin(struct reader *reader, const struct plugin_value *value, const struct tree *tree, struct place place,
	const struct shape *shape, const struct key_path *path);

/* Resolves `auto` for a duration with a rule in its table. */
void resolve_auto(const struct param *param, void *settings, const struct shape *shape);

/* Returns SIM_NEVER on overflow. */
sim_time scale_time(double factor, sim_time time);

/* The default of a parameter as a tree, or NULL. Errors in it refer to `place`. */
const struct tree *default_tree(struct reader *reader, const struct param *param, struct place place);
/* The value for the parameter's name, which may contain one dot (`stop.items`), or NULL. */
const struct tree *param_tree(const struct tree *map, const struct param *param);
/* The parameter's key within `section` ("" or "stop."), and its length; 0: it belongs to another section. */
size_t param_key(const struct param *param, const char *section, const char **key);
/* The parameter, and its plugin, that a number sets if it stands in place of a plugin: the value of `constant` for delays,
 * and the rate of `poisson` for arrivals. NULL: there is none. */
const struct param *plain_param(const struct registry *registry, const struct plugin **plugin);

/* --- values.c: single values --- */

[[nodiscard]] bool read_value(
	struct reader *reader, const struct tree *value, const struct param *param, void *at, const struct key_path *path);
/* 0: off, false or no; 1: on, true or yes; -1: neither. */
int bool_of(const char *text);
/* Is the text one of "a|b|c"? */
bool is_one_of(const char *text, const char *words);
/* Is the number in the parameter's range? */
bool param_holds(const struct param *param, double value);
/* Appends a value on one line as a scenario spells it. Appends nothing for plugins and unset values. The
 * names of files come from `tree`, since settings contain only their content. */
void print_value(struct text *out, const struct param *param, const struct tree *tree, const void *at);

/* file_path.c: the path of the file that a value names. */
const char *file_path(struct reader *reader, const struct tree *value);
/* Adds the searched folders to an error if the file does not exist. */
void note_folders(struct reader *reader, const struct tree *value);

/* Converts the name of a CSV file to the plugin that needs a file, in registries with one such plugin. NULL:
 * not applicable. */
const struct tree *as_table(struct reader *reader, const struct tree *value, const struct registry *registry);
/* The same for any name. */
const struct tree *as_any_table(struct reader *reader, const struct tree *value, const struct registry *registry);
/* Expands a short form below which a key is set: {kind: 100 /s, rate: 200 /s}. The other keys replace those of the short form. */
const struct tree *expand_kind(struct reader *reader, const struct tree *map, const struct registry *registry);

/* by_validator.c: parameters with one value for all validators, a list or a distribution. The single value is
 * set later by finish_by_validator. */
[[nodiscard]] bool read_by_validator(
	struct reader *reader, const struct tree *value, const struct param *param, void *at, const struct key_path *path);

/* --- value_errors.c, unknown_keys.c: messages. All refuse_* return false. --- */

/* PATH must be WHAT, got VALUE. */
bool refuse_value(
	struct reader *reader, const struct tree *value, const struct param *param, const struct key_path *path);
/* Is the text a number with more digits than quantity_split reads? */
bool has_too_many_digits(const char *text);
/* Like refuse_value, for a number that is too large, or has a missing, wrong or superfluous unit. */
bool refuse_number(struct reader *reader, const struct tree *value, const struct param *param,
	const struct key_path *path, enum quantity_problem problem);
/* Reports an error at the value of a dotted path, at that of a section above it, or for the whole scenario. */
bool refuse_at(struct reader *reader, const struct tree *root, const char *path, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
/* Like refuse_at, but prints only the first of a sweep's errors with the same path and format, and counts the others. */
bool refuse_value_at(struct reader *reader, const struct tree *root, const char *path, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
/* Reports LIST.I[.KEY]: TEXT at the key of that entry, or at the entry itself. */
bool refuse_entry(struct reader *reader, const struct tree *root, const char *list, size_t i, const char *key,
	const char *format, ...) __attribute__((format(printf, 6, 7)));
/* Reports that `word` is none of the names, "SENTENCE: did you mean `NAME`?". If no name is similar, a note lists all. */
bool refuse_word(struct reader *reader, struct place place, const char *word, const char *const *names, size_t n,
	const char *plural, const char *format, ...) __attribute__((format(printf, 7, 8)));
/* Adds a note on sweeps if the value is a list and the path may be swept. */
void note_sweep(struct reader *reader, const struct tree *value, const struct key_path *path);
/* Is it a list without brackets, such as `raft,pbft` or `4,7,10`? The numbers 0,5 and 1,000,000 are none. */
bool looks_like_list(const struct tree *value);
/* Does the parameter have an upper bound? */
bool param_has_max(const struct param *param);

/* Reports that `key` is not in the table within `section` ("" or "stop."). */
bool refuse_key(struct reader *reader, const struct tree *key, const struct param *table, const char *section,
	const char *kind, const struct key_path *path);

/* Reports that the value of a section is not a map. */
bool refuse_section(struct reader *reader, const struct tree *value, const struct param *table, const char *section,
	const struct key_path *path);

#endif
