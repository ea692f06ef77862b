/* A scenario that a test puts together from dotted paths and values, such as `attacks.0.kind` and `fang`.
 *
 * A draft has a fixed size and no pointers, so that an assignment copies it. */
#ifndef TESTS_PAIRS_DRAFT_H
#define TESTS_PAIRS_DRAFT_H

#include "scenarios/scenario.h"

#define DRAFT_ENTRIES 64
#define DRAFT_PATH 80
#define DRAFT_VALUE 400
#define DRAFT_TEXT 4096

struct draft_entry {
	char path[DRAFT_PATH], value[DRAFT_VALUE];
	bool is_subject; /* the case is about this entry, so no other plugin may replace it */
};

struct draft {
	size_t n;
	struct draft_entry entries[DRAFT_ENTRIES];
};

/* Sets the path to a value in YAML, and removes the entries above and below it. */
struct draft_entry *draft_put(struct draft *draft, const char *path, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* The same for several paths: "stop.items=5; seed=2". */
void draft_put_all(struct draft *draft, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Removes the entry of the path, and those above and below it. */
void draft_remove(struct draft *draft, const char *path);
/* The entry of the key below `path`, which may be ""; NULL: there is none. */
struct draft_entry *draft_find(struct draft *draft, const char *path, const char *key);

/* Sets `record` to all tables. */
void draft_record_all(struct draft *draft);
/* It leaves out these tables, since one result file has no room for all. */
#define RECORD_CLASSES "[classes, confusion, probabilities, weights, trust]"

/* Writes `path.key`, or the key alone if the path is "". */
void path_join(char out[DRAFT_PATH], const char *path, const char *key);

void draft_text(const struct draft *draft, char text[DRAFT_TEXT]);

/* Reads a scenario as `synod check` does; NULL: it is refused. *said gets its errors and notes, and the caller frees
 * it. Relative paths begin at tests/pairs/data/. */
struct scenario_file *check_text(const char *text, char **said);

#endif
