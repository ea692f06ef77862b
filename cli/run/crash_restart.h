/* Replaces a crashed process by a new one: the same program with the same arguments. Environment variables
 * contain the crashed run, the reason, and the descriptor of the journal with the finished runs. The memory
 * of the crashed process may be damaged, so the restart only uses data that was prepared here. */
#ifndef CLI_RESTART_H
#define CLI_RESTART_H

#include <stdbool.h>
#include <stdint.h>

/* Information from the crashed process. */
struct restart {
	uint64_t run;
	int descriptor; /* of the journal without a name; -1: none */
	char reason[256];
};

/* Stores the arguments. Call it first. */
void restart_keep(char **arguments);
/* Has this process replaced a crashed one? Returns true only once, so that child processes do not inherit the
 * answer. */
bool restart_found(struct restart *restart);
/* Would restart_found return true? */
bool restart_is_pending(void);
/* The next process gets this descriptor as its standard output; -1: the present one. */
void restart_keep_output(int descriptor);
/* The files of this new temporary folder outlive a crash: the next process's call moves them into its own folder. Call it
 * before restart_found. */
void restart_keep_folder(const char *folder);
/* Enables restart_now. `descriptor` is that of the journal without a name, or -1. */
void restart_arm(int descriptor);
/* Replaces the process, from a signal handler. Returns only on failure. */
void restart_now(uint64_t run, const char *reason);

#endif
