/* The scenarios that come with synod. */
#ifndef CLI_SHIPPED_SCENARIOS_H
#define CLI_SHIPPED_SCENARIOS_H

#include "sim/arena.h"

#include <stdbool.h>
#include <stddef.h>

#define SHIPPED_MAX 256

/* The names, such as `crash.yaml` and `questions/04-liars.yaml`. Returns their number; 0: the installation lacks them. */
size_t shipped_scenarios(const char *names[SHIPPED_MAX], struct arena *arena);

/* The path of the scenario with this name. The extension and `questions/` may be omitted. Returns a buffer that the caller
 * frees, or NULL. */
char *shipped_path(const char *name);

/* The path of a script in scenarios/lua/ with this name. Returns a buffer that the caller frees, or NULL. */
char *shipped_script(const char *name);
/* The same for a script that a result names. This may be a flawed one, since the result has its digest. */
char *shipped_input(const char *name);

/* The scenario's text, which the caller frees, or NULL. */
char *shipped_text(const char *name);

/* The text of the user's own file with this name and the ending of a scenario, which the caller frees, or NULL. */
char *own_text(const char *name);

/* The processor time in s that one replication of all points takes, which `./dev seconds` measures. NAN: unknown. */
double shipped_seconds(const char *name);
/* The machine that it was measured on. The caller frees the text. */
char *shipped_machine(void);

#define SHIPPED_PROTOCOLS_MAX 64
struct shipped {
	const char *question; /* the first one in the comment at the beginning of the file */
	const char *protocols[SHIPPED_PROTOCOLS_MAX];
	size_t n_protocols;
	double seconds; /* for all replications; NAN: not measured */
};
struct shipped shipped_describe(const char *name, struct arena *arena);

/* Prints the names, questions, protocols and times of all scenarios. */
void list_scenarios(void);
/* Prints only their names and questions, in the form for terminals. */
void list_scenarios_briefly(void);
/* The same for one scenario. False: there is none with this name. */
bool list_scenario(const char *name);

/* After an error: suggests the shipped scenario with the most similar name. With `own`, also considers the user's
 * scenarios in this folder. */
void suggest_scenario(const char *name, bool own);

#endif
