/* Gives a file up to 2.0 the keys and the words of its setup (results/stored_setup.h). It names only stored values, since
 * today's defaults may differ from those of the file's runs. */
#ifndef RESULTS_OLDER_SETUP_H
#define RESULTS_OLDER_SETUP_H

#include "results/settings.h"

void older_setup_add(struct point_settings *settings, struct results_file *file, size_t n_points);

#endif
