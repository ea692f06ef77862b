/* Tells whether code has drawn random numbers, so that a run can report that its seed had no effect. */
#ifndef ENGINE_DRAWS_H
#define ENGINE_DRAWS_H

#include <stdint.h>

/* Returns a count that every draw of this thread raises. A stream raises it together with its own `counter`, and making a key
 * or a stream does not raise it. Only differences have a meaning, since a thread executes one run after another. */
uint64_t random_n_draws(void);

#endif
