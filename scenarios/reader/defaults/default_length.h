/* The length of a run whose scenario sets no `stop`. It must be long enough for the start and the end not to bias the
 * throughput, and for all faults, attacks and other changes to happen. It depends on no other point of a sweep. The result is an
 * ordinary value of `stop`, which is stored with the point and is part of its identity. */
#ifndef DEFAULT_LENGTH_H
#define DEFAULT_LENGTH_H

struct scenario;

/* Sets the length of a finished point that has `stop.is_default`. */
void fit_default_length(struct scenario *scenario);

#endif
