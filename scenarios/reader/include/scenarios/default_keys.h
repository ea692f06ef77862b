/* The keys that a point leaves at their defaults, and the point with other values for them. */
#ifndef SCENARIOS_DEFAULT_KEYS_H
#define SCENARIOS_DEFAULT_KEYS_H

#include "scenarios/scenario.h"

#define DEFAULT_FACTOR 4
#define DEFAULT_VALUE_BYTES 80

/* DEFAULT_FAR applies DEFAULT_FACTOR twice. */
enum default_side { DEFAULT_LOWER, DEFAULT_HIGHER, DEFAULT_SIDES, DEFAULT_FAR = DEFAULT_SIDES };

/* The values are spelled as in a scenario. */
struct default_key {
	char value[DEFAULT_VALUE_BYTES];
	/* The value divided and multiplied by DEFAULT_FACTOR, or the neighbours of a count; a time grows less if it must stay below another; "": outside the key's range. */
	char others[DEFAULT_FAR + 1][DEFAULT_VALUE_BYTES];
	bool is_count, is_time;
	bool is_choice;                  /* it has only one other value, at DEFAULT_HIGHER */
	char above[DEFAULT_VALUE_BYTES]; /* a key that must grow if this one is to grow fourfold; "": there is none */
};

enum default_kind {
	DEFAULT_NONE,   /* the point states a value other than `auto`, lacks the key, or has it turned off */
	DEFAULT_RULE,   /* `auto` is no single number */
	DEFAULT_NUMBER, /* only then is `key` filled in */
};
enum default_kind scenario_default_key(
	const struct scenario_file *file, size_t point, const char *path, struct default_key *key);
/* The point with one of the key's other values, as a scenario of its own. NULL: that value does not fit its other settings. */
struct scenario_file *scenario_off_default(
	const struct scenario_file *file, size_t point, const char *path, const char *value);
/* The size of the data files that each such scenario reads again. Infinite: one is a pipe, and can be read only once. */
double scenario_bytes_to_read(const struct scenario_file *file);
/* Is this parameter of the point's attack a number that only this kind of attack has, and that has an effect here? */
bool scenario_is_strength(const struct scenario *point, size_t attack, const struct param *param);

#endif
