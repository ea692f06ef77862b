/* The keys that a point leaves at their defaults, and the point with other values for them. */
#ifndef SCENARIOS_DEFAULT_KEYS_H
#define SCENARIOS_DEFAULT_KEYS_H

#include "scenarios/scenario.h"

#define DEFAULT_FACTOR 4
#define DEFAULT_VALUE_BYTES 80

enum default_side { DEFAULT_LOWER, DEFAULT_HIGHER, DEFAULT_SIDES };

/* The values are spelled as in a scenario. */
struct default_key {
	char value[DEFAULT_VALUE_BYTES];
	/* The value divided and multiplied by DEFAULT_FACTOR, or the neighbours of a count; a time grows less if it must stay below another; "": outside the key's range. */
	char others[DEFAULT_SIDES][DEFAULT_VALUE_BYTES];
	bool is_count;
	bool is_choice; /* it has only one other value, at DEFAULT_HIGHER */
};

enum default_kind {
	DEFAULT_NONE, /* the point states a value other than `auto`, lacks the key, or has it turned off */
	DEFAULT_RULE, /* `auto` is no single number; a time then has multiples of the network's delay as its others */
	DEFAULT_NUMBER,
};
enum default_kind scenario_default_key(
	const struct scenario_file *file, size_t point, const char *path, struct default_key *key);
/* The point with one of the key's other values, as a scenario of its own. NULL: that value does not fit its other settings. */
struct scenario_file *scenario_off_default(
	const struct scenario_file *file, size_t point, const char *path, const char *value);
/* Is one of the data files a pipe? Each such scenario would read it again. */
bool scenario_reads_pipe(const struct scenario_file *file);
/* Is this parameter of the point's attack a number that only this kind of attack has, and that has an effect here? */
bool scenario_is_strength(const struct scenario *point, size_t attack, const struct param *param);

#endif
