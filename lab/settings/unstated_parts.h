/* What the files behind unstated_keys.h share. Each of them stores the defaults of one part of a scenario. */
#ifndef LAB_UNSTATED_PARTS_H
#define LAB_UNSTATED_PARTS_H

#include "base/text_wrap.h"
#include "results/stored_defaults.h"
#include "scenarios/default_keys.h"
#include "scenarios/scenario.h"

void unstated_attacks_store(const struct scenario_file *file, size_t point, struct point_settings *settings);
void unstated_decisions_store(const struct scenario_file *file, size_t point, struct point_settings *settings);
void unstated_system_store(const struct scenario_file *file, size_t point, struct point_settings *settings);

void unstated_add(struct point_settings *settings, size_t point, const char *key, const char *value);
/* Adds the parameters of a part that have the flag PARAM_IN_LEGEND. */
void unstated_add_flagged(const struct scenario_file *file, size_t point, const char *name,
	const struct plugin_value *part, struct point_settings *settings);
/* Adds the defaults that are no numbers, and so need words. `owner` is the name of an attack, or NULL. */
void unstated_add_explained(const struct scenario_file *file, size_t point, const char *name,
	const struct plugin_value *part, const char *owner, struct point_settings *settings);

/* Returns the value together with its meaning. */
struct note_phrase default_words(const struct param *param, const char *value);

bool attack_has_automatic_delay(const struct plugin_value *value);
bool point_trains(const struct scenario *scenario);
bool point_has_regions(const struct scenario *scenario);
bool point_has_stragglers(const struct scenario *scenario);
bool point_has_unequal_shards(const struct scenario_file *file, size_t point);

#endif
