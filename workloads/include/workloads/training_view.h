/* What aggregators, scorers and attacks of the user can read of a federated training: `context.model` and `context.size`.
 * The training owns all memory. */
#ifndef WORKLOADS_TRAINING_VIEW_H
#define WORKLOADS_TRAINING_VIEW_H

#include <stdbool.h>
#include <stdint.h>

struct lua_State;

struct training_view {
	uint32_t n_nodes; /* those with a shard; 0: the workload is no training */
	uint32_t n_weights;
	const double *weights; /* NULL: each node has its own model */
	uint32_t (*n_rows)(const void *context, uint32_t node);
	const void *context;
	bool is_regression; /* the labels are numbers, and no classes */
};

/* In a training, adds both functions to the table on top of the stack. The view must outlive the call of the script. */
void training_view_offer(struct lua_State *lua, const struct training_view *view);

#define VIEW_NEEDS_TRAINING "`context.model` and `context.size` need the workload `fltrain`"
#define VIEW_NEEDS_MODEL \
	"under the protocol `exchange`, each node has its own model, which only its aggregator gets as `context.model`"

#endif
