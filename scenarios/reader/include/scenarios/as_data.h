/* What the reader has found, as data for `synod check --json` and for result files. */
#ifndef SCENARIOS_AS_DATA_H
#define SCENARIOS_AS_DATA_H

#include "base/json.h"

#include <stddef.h>

struct diagnostics;
struct scenario_file;

/* Adds an error about a whole scenario, which a command has found after reading it. `code` is a literal. */
void diagnostics_add(struct diagnostics *diagnostics, const char *source, const char *code, const char *text);

/* The text of the i-th error or note in the order in which they were added; NULL after the last. */
const char *diagnostics_text(const struct diagnostics *diagnostics, size_t i);
/* The text of the first message with this code, such as "unknown_key"; NULL: there is none. */
const char *diagnostics_text_of_code(const struct diagnostics *diagnostics, const char *code);

/* Writes the members `errors` and `notes` of an object. */
void diagnostics_json(const struct diagnostics *diagnostics, struct json *json);

/* Writes the members `settings` and `sources` of an object. The settings are what scenario_print prints, with the keys of gas
 * and without comments. */
void scenario_json(const struct scenario_file *file, size_t point, struct json *json);

/* Is the key at this dotted path written as this word? */
bool scenario_says(const struct scenario_file *file, size_t point, const char *path, const char *word, bool if_absent);
/* Is the key at this dotted path `auto`, or not given? */
bool scenario_leaves_auto(const struct scenario_file *file, size_t point, const char *path);

struct setting_visitor {
	void (*visit)(void *context, const char *key, const char *value); /* the texts last only for the call */
	void *context;
};

/* Visits the settings that scenario_print prints, under dotted keys. The name of a plugin is always under `kind`.
 * Also writes the point's identity, a hash of its settings and files. Two points with one identity have the same runs in the
 * same build of synod. It is empty if the point reads a pipe. */
void scenario_visit_point(
	const struct scenario_file *file, size_t point, const struct setting_visitor *visitor, char identity[33]);
/* The name of a program's file that has changed since scenario_inputs was first called; NULL: none. */
const char *scenario_changed_program(const struct scenario_file *file);
/* Visits `label.KEY`, the swept values for people. A sample that no table lists has these only for maps. */
void scenario_visit_labels(const struct scenario_file *file, size_t point, const struct setting_visitor *visitor);
#define ZIPPED_KEY "summary.zip" /* the lists that a table of points stands for, as a value of `zip` */

/* Visits the keys that belong to no point, such as `panels.0.kpi`, the design of the sweep, and the notes on its points. */
void scenario_visit_study(const struct scenario_file *file, const struct setting_visitor *visitor);
/* Visits the key `claims` of a YAML file, and ignores its other keys. False: see `diagnostics`. */
bool scenario_visit_claims(const char *path, const struct setting_visitor *visitor, struct diagnostics *diagnostics);
/* Does a claim say that runs are unsafe? The violations are then no news. */
bool scenario_expects_unsafe(const struct scenario_file *file);
bool scenario_has_claims(const struct scenario_file *file);
/* Says at a claim's line why it cannot be tested. This is a note, unless `is_strict` and --set has left the runs as written. */
void scenario_tell_misfit(
	const struct scenario_file *file, size_t claim, const char *why, bool is_strict, struct diagnostics *diagnostics);

#endif
