/* The identity of a point: a hash of everything that its runs depend on, apart from synod itself.
 *
 * It has three parts. The transcript has each value as the reader takes it in, after short forms and defaults, so that no
 * spelling matters and no key can be forgotten. The digests of the files that this point reads follow. The resolved settings
 * come last, since presets and fitted defaults replace only values that are not stated. */
#ifndef IDENTITY_H
#define IDENTITY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Begins the commands that the Python package writes. */
#define SERVE "\"${SYNOD_PYTHON:-python3}\" \"${SYNOD_SERVE:--msynod.serve}\" "

struct inputs;
struct param;
struct reader;
struct tree;

struct transcript {
	uint64_t low, high;
};

/* What the reader has taken in for one point. */
struct point_reading {
	struct transcript transcript;
	size_t first_use, end_use; /* its files, in the list `uses` of struct inputs */
};

/* Starts the reader's transcript anew, so that it lacks the previews that only some points need. */
void transcript_restart(struct reader *reader);
/* Adds a plugin's name, and the keys of its map that describe a table. `kind` is NULL for the scenario's own map. */
void transcript_add_map(struct transcript *transcript, const struct tree *map, const char *kind);
/* Adds a parameter that has been read from `value` into `at`. `value` is NULL if it is not set. */
void transcript_add_value(
	struct transcript *transcript, const struct param *param, const struct tree *value, const void *at);
/* Adds a resolved setting. */
void transcript_add_setting(struct transcript *transcript, const char *key, const char *value);

/* Does this top-level key describe the sweep or its file, so that no run depends on it? */
bool is_key_of_study(const char *key);

/* Writes the identity in hexadecimal. It is empty if the point reads a pipe, whose content is unknown. */
void identity_write(const struct point_reading *reading, const struct inputs *inputs, char identity[33]);

#endif
