/* Shows the progress of a sweep on stderr: a bar on a terminal, otherwise a line a minute. */
#ifndef CLI_PROGRESS_H
#define CLI_PROGRESS_H

#include "studies/run_all.h"

struct progress;

/* `file` must outlive it. */
struct progress *progress_create(const struct scenario_file *file, bool quiet);
void progress_add(struct progress *progress, const struct run_summary *run);
void progress_show(struct progress *progress, const struct run_all_progress *now);
void progress_destroy(struct progress *progress);
/* "12 s", "3 min 20 s" or "2.5 h". */
void progress_format_time(char text[32], double seconds);

#endif
