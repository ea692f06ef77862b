/* Names shortened to a width, for tables and figures. Different names stay different. */
#ifndef RESULTS_NAMES_H
#define RESULTS_NAMES_H

#include <stdbool.h>
#include <stddef.h>

struct name_room {
	size_t n_characters, n_bytes; /* at least 16 and 64 */
	size_t n_before;              /* numbers that other lists of names have taken */
	bool is_bare;                 /* a number stands without the beginning of its name */
};

enum name_form { NAME_WHOLE, NAME_NUMBERED };

struct short_names {
	size_t n;
	char **texts;
	enum name_form *forms;
};

/* Each of n names (UTF-8) stays whole if it fits. Otherwise it gets a number, as in "(2) crash…", which the caller must explain. */
struct short_names names_shorten(const char *const *names, size_t n, struct name_room room);
/* Accepts zeroed names. */
void short_names_finish(struct short_names *names);

/* Appends names[i] for a sentence. A very long one keeps its beginning, and the places where it differs from the others. */
void name_describe(const char *const *names, size_t n, size_t i, char *out, size_t size);
/* Appends " (2) is NAME." if the i-th name has a number. */
void name_explain(const struct short_names *shortened, const char *const *names, size_t i, char *out, size_t size);

#endif
