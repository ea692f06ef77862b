/* `mpirun -n N synod run ...` and `srun --mpi=pmix synod run ...`: one sweep on N ranks.
 *
 * Each rank starts a worker, a separate process that executes the runs assigned by rank 0 (studies/dispatch.h).
 * The rank itself only forwards messages. If a run crashes its worker, the rank starts a new one, and all
 * others continue. */
#ifndef CLI_MPI_SWEEP_H
#define CLI_MPI_SWEEP_H

#include "studies/dispatch.h"

/* The processors that this process may use, as set by a batch system or taskset. */
unsigned processors_allowed(void);

#define SEPARATE_TASKS_ADVICE "start independent tasks without MPI, as with `srun --mpi=none`"

struct option_values;
struct ranks;

/* Was this process started by a launcher as one of several? NULL: no. `n_threads`: threads of each worker; 0:
 * the job's processors on this machine, divided by its ranks there. Ends the program if it cannot communicate with the launcher. */
struct ranks *ranks_join(unsigned n_threads);
/* All ranks of a sweep call it after ranks_join. It ends the program unless all ask for the same runs and the same file, since
 * only the command of rank 0 is executed. `output` and `shard` may be NULL. */
void ranks_require_one_sweep(const struct ranks *ranks, const char *scenario, const struct option_values *sets,
	const char *output, const char *shard);
/* Is this rank 0, which assigns the runs? */
bool ranks_is_dispatcher(const struct ranks *ranks);
/* The main loop of all other ranks. Returns the exit status. */
int ranks_serve(struct ranks *ranks);
/* For rank 0: the connection to all workers, including its own. */
struct transport ranks_post(struct ranks *ranks);
/* For rank 0: ends the workers when no runs are left. */
void ranks_leave(struct ranks *ranks);

/* For a search, whose ranks run their own threads: the connection between the ranks, without workers. Until ranks_leave, rank 0
 * may call ranks_join and ranks_leave again for each sweep that it runs. */
struct transport ranks_connect(struct ranks *ranks, unsigned *rank, unsigned *n_threads);
/* The other ranks after their search: serve these sweeps, unless DISPATCH_END has come, and leave. */
void ranks_follow(struct ranks *ranks, bool ended);

/* The main function of a worker process. Its argument follows WORKER_ARGUMENT, and then the modules' files. */
#define WORKER_ARGUMENT "--worker"
int worker_main(const char *argument);

#endif
