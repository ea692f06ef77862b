/* The laboratory's part in recording or replaying one run: see lab/replay.h. */
#ifndef LAB_REPLAY_TAPING_H
#define LAB_REPLAY_TAPING_H

#include "lab.h"
#include "lab/replay.h"

/* Call it once the world and the protocol's states exist, and before any other part of the run starts. */
void taping_begin(struct lab *lab, const struct taping *taping);

#endif
