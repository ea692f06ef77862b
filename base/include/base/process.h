/* Programs of the user that a run starts. They receive lines and answer with lines.
 *
 * For process_ask, a program ends each answer with the line `done`, if its first answer ends so. Any other program has
 * finished its answer when it is idle: it has read its whole input, and all its threads and children sleep. Real time
 * therefore does not decide which lines answer which question. A program that sleeps on a real clock also counts as
 * idle, and its later output is an error. */
#ifndef SIM_PROCESS_H
#define SIM_PROCESS_H

#include "sim/types.h"

#include <sys/types.h>

/* Allows runs to start programs. The command line calls it, at the user's request, before any run. */
void programs_allow(void);
bool programs_allowed(void);

/* Allows one command, exactly as it is written. The caller keeps the text until the program ends. */
void programs_allow_command(const char *command);

/* The command number `i` of those that are allowed one by one; NULL after the last. */
const char *programs_allowed_command(size_t i);

/* Has the user allowed all programs, or this command? */
bool programs_may_start(const char *command);

struct process {
	pid_t pid;        /* 0: none */
	int in, out;      /* pipes to and from the process */
	uint64_t n_asked; /* the lines that it has received */
	bool says_done;   /* it ends each answer with PROCESS_DONE */
	int log;          /* the file for its standard error; -1: synod's own standard error */
	char *output;     /* its answer lines, and an incomplete line after the last newline */
	size_t n_output, capacity;
};

#define PROCESS_DONE "done"
#define PROCESS_WHY 240
#define PROCESS_OUTPUT_MAX ((size_t)16 << 20) /* bytes of an answer */

/* Starts `command` with the shell, in synod's working directory. `shows`: its standard error is shown. On failure
 * returns false and the reason in `why`. */
bool process_start(struct process *process, const char *command, bool shows, char why[PROCESS_WHY]);

/* Sends a line and waits for the end of the answer, for at most `patience_ns` of real time. `output` then has complete
 * lines with their newlines, without `done`, and ends with a 0. Returns false if the process has ended, has written before it was
 * asked, does not end its answer, or has written a NUL byte or more than PROCESS_OUTPUT_MAX. `why` then has the reason and
 * its last words. */
bool process_ask(struct process *process, const char *line, sim_time patience_ns, char why[PROCESS_WHY]);

/* What the process has written to standard error so far will not count as its last words. */
void process_forget_log(const struct process *process);

/* A question or an answer: a line, and numbers that follow it as binary doubles. */
struct process_message {
	const char *line;    /* that of a question ends with its newline; that of an answer has none */
	const void *numbers; /* not aligned in an answer */
	size_t n_numbers;
};

/* Sends a question and waits for one answer, for at most `patience_ns` of real time. The answer is valid until the next
 * call. `count` tells from the answer's line how many numbers follow it. Returns false for the reasons of process_ask,
 * and if there is more than one answer. The process need not become idle. */
bool process_question(struct process *process, const struct process_message *question,
	size_t (*count)(const char *line), struct process_message *answer, sim_time patience_ns, char why[PROCESS_WHY]);

/* Ends the process and all its children. Accepts a zeroed struct, and leaves one. */
void process_end(struct process *process);

#endif
