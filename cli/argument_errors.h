/* Explains wrong arguments of a command: their number, and an input and an output that were exchanged.
 *
 * The first word of a command's usage says what it reads: a SCENARIO or a result file, FILE.h5. */
#ifndef CLI_ARGUMENT_ERRORS_H
#define CLI_ARGUMENT_ERRORS_H

#include "command.h"

/* `output`: the value of the option --output, or NULL. Returns false, with a message on standard error, if the arguments
 * are wrong. */
bool arguments_fit(const struct command *command, const char *output, const char *const *arguments, int n);

/* Prints "usage: synod run SCENARIO ...", with one line for each form of the command. */
void usage_print(FILE *out, const struct command *command);

/* Does `text` begin with a key of scenarios, such as `protocol=raft`, and can the command set keys? */
bool sets_key(const struct command *command, const char *text);

/* Has the name one of these extensions, which are separated by blanks and begin with a dot? */
bool has_ending(const char *name, const char *endings);

#endif
