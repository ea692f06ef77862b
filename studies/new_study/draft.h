/* A scenario that `synod new --data` is writing: keys with their values and comments, in the order of the file. */
#ifndef LAB_NEW_STUDY_DRAFT_H
#define LAB_NEW_STUDY_DRAFT_H

#include "sim/arena.h"

#include <stdbool.h>
#include <stdio.h>

struct draft_setting {
	const char *key;     /* a dotted path */
	const char *value;   /* YAML; NULL: the key is left out */
	const char *comment; /* NULL: none */
	bool by_user;
};

/* Zeroed, it is empty. All its texts are in the arena, or outlive it. */
struct scenario_draft {
	bool is_brief; /* sections are maps in braces, without comments */
	struct arena arena;
	struct draft_setting *settings;
	size_t n, capacity;
};

/* Adds the key without a value if it is new. The pointer is valid until the next key is added. */
struct draft_setting *draft_setting(struct scenario_draft *draft, const char *key);
/* Sets the value and the comment, unless the user has set the key. */
void draft_propose(struct scenario_draft *draft, const char *key, const char *value, const char *comment);
/* Has the user set a key that begins so? */
bool draft_is_set(const struct scenario_draft *draft, const char *key);

const char *draft_format(struct scenario_draft *draft, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* A name, and a list of names, as YAML. */
const char *draft_name(struct scenario_draft *draft, const char *name);
const char *draft_names(struct scenario_draft *draft, const char *const *names, size_t n);

void draft_print(const struct scenario_draft *draft, FILE *out);

#endif
