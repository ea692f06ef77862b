/* What the gnuplot script of a figure says about its origin (cli/plot.c). */
#ifndef ARCHIVE_FIGURE_ORIGIN_H
#define ARCHIVE_FIGURE_ORIGIN_H

#include "archive/program.h"

#define FIGURE_OPTIONS_MAX 40
#define FIGURE_OPTION 600
#define NAMES_OPTION "--names=" /* the only option that names a file */

struct drawn_figure {
	char name[256];  /* of its files, without extension */
	char digest[33]; /* of the result */
	size_t n_options;
	char options[FIGURE_OPTIONS_MAX][FIGURE_OPTION]; /* "--kind=box" */
};

/* Reads the script. False: `synod plot` has not made it, or an option is not one that only changes what a figure shows. */
[[nodiscard]] bool drawn_figure_read(
	const struct archive_program *program, const char *script, struct drawn_figure *figure);

/* A filter for `scandir` that accepts the scripts of figures. */
struct dirent;
int is_figure_script(const struct dirent *entry);

#endif
