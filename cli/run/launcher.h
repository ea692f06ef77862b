/* The interface of the MPI module (cli/run/mpi.c). The program itself is not linked with MPI, since MPI_Init
 * alone takes 0.3 s. Only a process that was started by a launcher loads the module. */
#ifndef CLI_LAUNCHER_H
#define CLI_LAUNCHER_H

#include <stdbool.h>
#include <stddef.h>

struct launched {
	int rank, n_ranks;
	int n_processes; /* ranks on this machine, including this one */
	void (*send)(int rank, const void *bytes, size_t n_bytes);
	/* Does not wait. False: no message has arrived. The caller frees the bytes. */
	bool (*receive)(int *rank, void **bytes, size_t *n_bytes);
	/* All ranks call it, and each gets the bitwise OR of the bytes of all. */
	void (*unite)(void *bytes, size_t n_bytes);
	void (*finish)(void);
};

#define LAUNCHED_BEGIN "synod_join_ranks"
/* `processors` has a bit for each processor of this rank, and gets those of the other ranks on this machine too. */
typedef const struct launched *(*launched_begin)(void *processors, size_t n_bytes);

#endif
