/* Tells other threads how near a run is to its end. The caller of the run owns the struct run_progress. */
#ifndef LAB_PROGRESS_H
#define LAB_PROGRESS_H

struct lab;
struct run_progress;

/* `progress`: NULL if nobody reads it. */
void progress_begin(struct lab *lab, struct run_progress *progress);
void progress_tell(const struct lab *lab);
/* Call this when a client has accepted an item. */
void progress_accepted(const struct lab *lab);

#endif
