/* The invariant `lease`: no server of an earlier term still holds a lease when a leader is elected (Ongaro's thesis, 6.4.1).
 *
 * With such a server, a client may read an old value. Whether one does depends on the requests, so that runs with equal
 * faults would have different verdicts. The violation is therefore added at the end of runs without any other one. */
#include "watch.h"

void watch_check_leases(struct lab *lab, const struct node *leader)
{
	const struct protocol *protocol = lab->protocol;
	struct terms *terms = &lab->watch->terms;
	if (protocol->holds_lease == NULL || lab->app->read == NULL || terms->elected_at > 0) {
		return;
	}
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		struct node *other = &lab->world.nodes[i];
		/* Late votes can elect a server for a term that is over. It commits nothing, so that a later lease stays valid. */
		if (other->alive && !other->byzantine && protocol->view(other) < protocol->view(leader) &&
			protocol->holds_lease(other)) {
			terms->elected_at = lab->world.now;
			terms->lease_holder = i;
			terms->elected = leader->id;
			return;
		}
	}
}

void watch_conclude_leases(struct lab *lab)
{
	const struct terms *terms = &lab->watch->terms;
	if (terms->elected_at > 0 && lab->watch->n_violations == 0) {
		watch_violated(lab, "lease", terms->lease_holder, terms->elected, 0, 0, 0,
			"the first server could still answer reads when the second one was elected");
		lab->watch->violations[0].at = terms->elected_at;
	}
}
