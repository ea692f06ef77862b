/* Lets a scenario file keep the settings that lab/point_settings.h derives from it, and free them when it is closed. */
#ifndef SCENARIOS_STORED_SETTINGS_H
#define SCENARIOS_STORED_SETTINGS_H

#include <stddef.h>

struct diagnostics;
struct scenario_file;
struct point_settings;

struct stored_settings {
	struct point_settings *settings; /* NULL at first */
	void (*destroy)(struct point_settings *settings);
};

/* They are no part of the scenario, so they can be set for a constant file too. */
struct stored_settings *scenario_stored_settings(const struct scenario_file *file);

/* Like scenario_parse, but refuses an input file in which several columns may be meant. */
struct scenario_file *scenario_parse_to_run_again(const char *text, size_t n_bytes, const char *name,
	const char *directory, const char *const *sets, size_t n_sets, struct diagnostics *diagnostics);

#endif
