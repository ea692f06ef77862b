/* The keys of a scenario that hold one number, by their dotted paths, and a scenario's text with other values for them. */
#ifndef SCENARIOS_NUMBER_KEYS_H
#define SCENARIOS_NUMBER_KEYS_H

#include "scenarios/scenario.h"

struct timer_kind;

struct number_key {
	const struct param *param;
	double value;                     /* in the unit of storage, such as ns; infinite: a word such as `unlimited` */
	double least, most;               /* of the parameter's range; `most` may be infinite */
	bool is_by_validator;             /* the validators have different values */
	double upper;                     /* the end of a range whose start is `value`; otherwise `value` itself */
	const struct plugin_value *owner; /* the part that has this parameter; NULL: there is none */
};

/* Finds a key such as `network.transport.window`, also if it has its default. False: the point has no such number. */
bool scenario_number_key(const struct scenario *point, const char *path, struct number_key *key);
/* The same, which also finds a range of times. */
bool scenario_number_or_range(const struct scenario *point, const char *path, struct number_key *key);

/* The timer with which the protocol waits for a leader. Its main key is the nearest to the protocol's patience, and
 * within a factor of four. NULL: there is none. */
const struct timer_kind *scenario_leader_timer(const struct scenario *point);

/* Does the file give a plugin with parameters at this path? */
bool scenario_has_parameters(const struct scenario_file *file, const char *path);
/* The usual spelling of a name as a value of this key: `raft` for `Raft`. Other values stay as they are. */
const char *scenario_usual_spelling(struct arena *arena, const char *path, const char *value);

/* The text of the file with these changes, as --set makes them, and without its comments. If `folder`, for which it is meant, is
 * not the file's own, data files get their whole paths. The caller frees the text. */
char *scenario_changed_text(
	const struct scenario_file *file, const struct scenario_change *changes, size_t n_changes, const char *folder);

#endif
