/* The files of a figure, and gnuplot that draws them. */
#ifndef ANALYSIS_RUN_GNUPLOT_H
#define ANALYSIS_RUN_GNUPLOT_H

#include "analysis/figures.h"
#include "results/output.h"

/* The files of a figure, and their folder. All functions return false or NULL on failure, and fill `error`. */

/* ".svg", ".png" and ".pdf", in the order of the bits of enum figure_format. */
extern const char *const figure_suffixes[3];
/* The rules for the file NAME.SUFFIX of a figure. */
struct output_kind figure_kind_of(const struct figures_request *request, const char *name, const char *suffix);
/* Opens DIRECTORY/NAME.SUFFIX for writing. */
bool figure_file(struct output *file, const struct figures_request *request, const char *name, const char *suffix,
	struct results_error *error);
/* Makes a folder, with missing parent folders. */
bool figure_directory(const char *path, struct results_error *error);
/* Copies the style to the folder of the figure `name`, so that the folder is complete. */
bool figure_style(const struct figures_request *request, const char *name, struct results_error *error);

/* Runs gnuplot on one script. */

/* The default limit. A figure takes a tenth of a second. */
#define GNUPLOT_SECONDS_MAX 60
#define FIGURE_PARTIAL ".partial"

/* Runs `gnuplot script` in `directory` with its default settings, whatever the user's own are, in files or in
 * the environment. The script writes each figure to a file with the further suffix FIGURE_PARTIAL. False, with the first lines of what it said, where it is missing, fails, or is ended after
 * `seconds_max`. */
bool run_gnuplot(const char *directory, const char *script, unsigned seconds_max, struct results_error *error);

#endif
