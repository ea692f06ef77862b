/* The length of a run whose scenario sets no `stop`. It must be long enough for the start and the end not to bias the
 * throughput, and for all faults, attacks and other changes to happen.
 *
 * The points of a sweep share their length, since the same outage weighs more in a shorter run. Each point says what it needs,
 * and then all get the longest time. The result is an ordinary value of `stop`, which is stored with the point and is part of its
 * identity. */
#ifndef DEFAULT_LENGTH_H
#define DEFAULT_LENGTH_H

#include <stdbool.h>

struct scenario;

/* Of one point, or the maximum of each member over a sweep. A point with an explicit length needs nothing. */
struct length_need {
	double steady_s; /* the load must last this long, so that its start and its end hardly matter */
	double timed_s;  /* and this long to outlast the scenario's changes; 0: it has none */
	double usual_s;  /* the time that the default number of items takes */
	double per_s;    /* the estimated rate of items; 0: it is unknown, and the run is not lengthened */
};

/* Sets the length that a finished point with `stop.is_default` has before it is lengthened, and returns its need. */
struct length_need length_need_of(struct scenario *scenario);
void length_need_add(struct length_need *all, const struct length_need *own);
/* Lengthens the run, and never shortens it. For a point on its own, `all` is `own`. */
void length_need_meet(const struct length_need *all, const struct length_need *own, struct scenario *scenario);

#endif
