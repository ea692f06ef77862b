/* What a search must find out about external programs, which declare nothing: the types of their messages, and how long
 * they wait. The results become keys of each schedule's scenario, unless the user has set these keys. */
#ifndef STUDIES_EXPLORE_PROGRAM_PROBES_H
#define STUDIES_EXPLORE_PROGRAM_PROBES_H

#include "frame.h"

/* Each client of a program asks one validator. With only private keys, a store that replicates nothing would pass. */
bool programs_lack_shared_key(const struct frame *frame);

/* Gives the programs private folders, and their clients a shared key. Call it before the first run. */
void programs_separate(const struct frame *frame);

/* Makes a few runs like `plain`, with and without faults. Sets the keys, and the frame's protocol and shape. Returns the
 * programs' timeout, or 0 if they show none. */
sim_time programs_probe(struct frame *frame, struct schedule plain);

#endif
