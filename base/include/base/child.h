/* Child processes that end with this program. base/process.h has the programs with which a run exchanges lines. */
#ifndef BASE_CHILD_H
#define BASE_CHILD_H

#include <stdbool.h>
#include <sys/types.h>

#define CHILD_NOT_STARTED 126 /* exit statuses, as in a shell */
#define CHILD_NOT_FOUND 127

/* Copies this process, and returns as fork does. The copy is killed when this process ends. The calling thread must
 * outlive it. */
pid_t child_fork(void);

struct child_program {
	const char *const *arguments; /* begins with the program, which is looked up in $PATH; ends with NULL */
	const char *folder;           /* its working directory */
	bool quiet;                   /* discards its standard output; it never has an input */
	/* Called in the new process before the program starts, to change its files and environment. False: it fails. */
	bool (*prepare)(const void *context);
	const void *context;
};

/* Starts a program in a process group of its own. Returns its process, which the caller passes to cleanup_end_group in
 * the end, or -1 with errno. */
pid_t child_start(const struct child_program *program);

/* Waits until the child has ended, and leaves its status to be collected. False: CLOCK_MONOTONIC has reached the
 * deadline first. */
bool child_ends_before(pid_t process, double deadline_s);

/* These exchange exactly n_bytes over the socket between a parent and its child. False: the other side has closed it, or
 * it has failed. */
bool child_send(int socket, const void *bytes, size_t n_bytes);
bool child_receive(int socket, void *bytes, size_t n_bytes);

#endif
