/* Messages between the ranks that mpirun or srun has started. A single thread makes all calls. */
#include "launcher.h"

#include <mpi.h>
#include <stdint.h>
#include <stdlib.h>

#define TAG_SIZE 1
#define TAG_PIECE 2
#define PIECE_BYTES ((size_t)1 << 30) /* MPI uses int for sizes */

/* Errors of communication end all ranks, with a message by MPI's own handler. */
static void post(int rank, const void *bytes, size_t n_bytes)
{
	uint64_t size = n_bytes;
	MPI_Send(&size, 1, MPI_UINT64_T, rank, TAG_SIZE, MPI_COMM_WORLD);
	for (const char *at = bytes; n_bytes > 0;) {
		size_t piece = n_bytes < PIECE_BYTES ? n_bytes : PIECE_BYTES;
		MPI_Send(at, (int)piece, MPI_BYTE, rank, TAG_PIECE, MPI_COMM_WORLD);
		at += piece;
		n_bytes -= piece;
	}
}

static bool fetch(int *rank, void **bytes, size_t *n_bytes)
{
	int there = 0;
	MPI_Status status;
	/* Open MPI takes messages from the network after it has answered, so that only a second probe finds them. */
	for (int i = 0; i < 2 && !there; i++) {
		MPI_Iprobe(MPI_ANY_SOURCE, TAG_SIZE, MPI_COMM_WORLD, &there, &status);
	}
	if (!there) {
		return false;
	}
	uint64_t size;
	*rank = status.MPI_SOURCE;
	MPI_Recv(&size, 1, MPI_UINT64_T, *rank, TAG_SIZE, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
	*n_bytes = size;
	*bytes = malloc(size + 1);
	if (*bytes == NULL) {
		MPI_Abort(MPI_COMM_WORLD, 3);
	}
	for (char *at = *bytes; size > 0;) {
		size_t piece = size < PIECE_BYTES ? size : PIECE_BYTES;
		MPI_Recv(at, (int)piece, MPI_BYTE, *rank, TAG_PIECE, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
		at += piece;
		size -= piece;
	}
	return true;
}

static void unite(void *bytes, size_t n_bytes)
{
	MPI_Allreduce(MPI_IN_PLACE, bytes, (int)n_bytes, MPI_BYTE, MPI_BOR, MPI_COMM_WORLD);
}

static void finish(void)
{
	MPI_Finalize();
}

__attribute__((visibility("default"))) const struct launched *synod_join_ranks(void *processors, size_t n_bytes);

const struct launched *synod_join_ranks(void *processors, size_t n_bytes)
{
	static struct launched launched = {.send = post, .receive = fetch, .unite = unite, .finish = finish};
	MPI_Comm machine;
	int provided;
	/* The program has several threads, but only the first calls MPI. */
	if (MPI_Init_thread(NULL, NULL, MPI_THREAD_FUNNELED, &provided) != MPI_SUCCESS) {
		return NULL;
	}
	MPI_Comm_rank(MPI_COMM_WORLD, &launched.rank);
	MPI_Comm_size(MPI_COMM_WORLD, &launched.n_ranks);
	MPI_Comm_split_type(MPI_COMM_WORLD, MPI_COMM_TYPE_SHARED, 0, MPI_INFO_NULL, &machine);
	MPI_Comm_size(machine, &launched.n_processes);
	MPI_Allreduce(MPI_IN_PLACE, processors, (int)n_bytes, MPI_BYTE, MPI_BOR, machine);
	MPI_Comm_free(&machine);
	return &launched;
}
