/* The files that a scenario reads: tables, and the programs of external nodes. A result stores their digests, because it
 * depends on their content as it does on the scenario's text. */
#ifndef INPUT_DIGESTS_H
#define INPUT_DIGESTS_H

#include "sim/arena.h"

#define DIGEST_OF_PIPE "unknown"

struct input {
	const char *path, *name; /* the name is that in the scenario */
	char digest[33];         /* empty until input_digest is called */
	bool is_of_program;      /* a command names it, so it may be read during the runs */
	size_t last_point;       /* the last one that has used it */
};

#define ACCOUNTS_MAX 8

struct inputs {
	struct arena *arena;
	struct input *all; /* by name, in the order of their first use */
	size_t n, capacity;
	/* The accounts of the first tables, and their text for people; NULL: none. */
	const char *accounts[ACCOUNTS_MAX + 1], *accounts_text;
	size_t n_accounts;
	size_t point; /* that is being read, from 1; 0: none */
	size_t *uses; /* the files of one point after another, as indices into `all` */
	size_t n_uses, uses_capacity;
};

/* Adds the file unless it is known, and counts it among those of the current point. */
struct input *inputs_add(struct inputs *inputs, const char *path, const char *name);
/* The digest of the file at the first call. */
const char *input_digest(struct input *input);
/* Adds the account of a table (tables/account.h) that the key names, unless it has been added. */
void inputs_add_account(struct inputs *inputs, const char *key, const char *name, const char *account);
/* Adds the files that a shell command names, including a program in $PATH, but not its logs. The system's own programs are
 * not part of a result, and neither are its libraries. */
void inputs_add_command(struct inputs *inputs, const char *command);

/* Returns a line "DIGEST  NAME" for each file, as `xxh128sum` prints it. NULL: there is none. */
const char *inputs_text(const struct inputs *inputs);

/* Reads the files of programs again, and returns the name of one that has changed since input_digest; NULL: none. */
const char *inputs_changed_program(const struct inputs *inputs);

/* Does this process verify an archive? It then reads no file outside the current folder. */
bool reads_archive_alone(void);

#endif
