/* The files of a figure: checks their names, has gnuplot draw the script, and moves complete files into place. */
#include "gnuplot_script.h"

#include "edited_files.h"
#include "figures/layout/factor_layout.h"
#include "figures/layout/user_axes.h"
#include "missing_glyphs.h"
#include "run_gnuplot.h"

#include "base/cleanup.h"
#include "base/for_python.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* The names of the figure in one of the requested formats. */
struct figure_names {
	const char *suffix;
	char path[4200], partial[4220]; /* the complete figure, and gnuplot's output until then */
};

/* Iterates over the requested formats, from *i = 0 on. False: there is none left. */
static bool next_format(const struct plot *plot, unsigned *i, struct figure_names *names)
{
	while (*i < 3 && (plot->request->formats & 1u << *i) == 0) {
		++*i;
	}
	if (*i == 3) {
		return false;
	}
	names->suffix = figure_suffixes[(*i)++];
	snprintf(names->path, sizeof(names->path), "%.3900s/%.250s%s", plot->request->directory, plot->name, names->suffix);
	snprintf(names->partial, sizeof(names->partial), "%s" FIGURE_PARTIAL, names->path);
	return true;
}

static bool has_at(const char *path, off_t offset, const char *text)
{
	char bytes[64];
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	ssize_t n = fd < 0 ? -1 : pread(fd, bytes, strlen(text), offset);
	if (fd >= 0) {
		close(fd);
	}
	return n == (ssize_t)strlen(text) && memcmp(bytes, text, (size_t)n) == 0;
}

bool plot_check_names(const struct plot *plot, struct results_error *error)
{
	struct figure_names names;
	if (strcmp(plot->name, "style") == 0) {
		error->other = true;
		return FAILURE(error,
			"a figure cannot be named `style`, because style.gp holds the style of all figures; choose another name");
	}
	for (unsigned i = 0; next_format(plot, &i, &names);) {
		const struct output_kind kind = figure_kind_of(plot->request, plot->name, names.suffix);
		if (!output_check(names.path, &kind, error)) {
			return false;
		}
		unlink(names.partial);
	}
	return true;
}

/* gnuplot does not report that it failed to write a figure, so the file must have the end of its format. */
static bool is_complete(const struct figure_names *names)
{
	static const char *const endings[][2] = {
		{".svg", "</svg>\n"}, {".svg", "</svg>\n\n"}, {".png", "IEND\xae\x42\x60\x82"}, {".pdf", "%%EOF\n"}};
	struct stat status;
	if (stat(names->partial, &status) != 0) {
		return false;
	}
	for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]); i++) {
		const char *suffix = endings[i][0], *ending = endings[i][1];
		if (strcmp(suffix, names->suffix) == 0 &&
			has_at(names->partial, status.st_size - (off_t)strlen(ending), ending)) {
			return true;
		}
	}
	return false;
}

static bool draw(const struct plot *plot, const char *script, struct results_error *error)
{
	unsigned seconds_max = plot->request->gnuplot_seconds_max;
	struct figure_names names;
	for (unsigned i = 0; next_format(plot, &i, &names);) {
		temporary_add_file(names.partial);
	}
	bool good = run_gnuplot(
		plot->request->directory, script, seconds_max == 0 ? GNUPLOT_SECONDS_MAX : seconds_max, error);
	for (unsigned i = 0; good && next_format(plot, &i, &names);) {
		good = is_complete(&names);
		if (!good) {
			snprintf(error->text, sizeof(error->text),
				"gnuplot ended without an error, but wrote no complete %.400s (is the disk full?)", names.path);
		}
	}
	for (unsigned i = 0; next_format(plot, &i, &names);) {
		const struct output_kind kind = figure_kind_of(plot->request, plot->name, names.suffix);
		good = good && figure_save_edits(plot->request, plot->name, names.suffix, names.partial, error) &&
			output_move(names.partial, names.path, &kind, error);
		if (good) {
			temporary_keep(names.partial);
			figure_record(plot->request, plot->name, names.suffix);
		} else {
			temporary_remove(names.partial);
		}
	}
	return good;
}

static bool save_edits(
	const struct plot *plot, const struct output *next, const char *suffix, struct results_error *error)
{
	if (fflush(next->file) != 0) {
		return FAILURE(error, "cannot write all of %.400s: %s", next->path, strerror(errno));
	}
	return figure_save_edits(plot->request, plot->name, suffix, next->partial, error);
}

static void write_commands(struct plot *plot)
{
	const struct figures_request *request = plot->request;
	fputs("\nunset multiplot\nunset output\nreset\n", plot->script);
	fclose(plot->script);
	plot->script = plot->script_file.file;
	if (request->formats == FIGURE_SVG) {
		fputs(plot->commands, plot->script);
	} else if (write_without_missing_glyphs(plot->commands, plot->script) && request->log != NULL) {
		fprintf(request->log,
			FOR_CALLER(
				"[[Note: |]]no installed font has some characters of the figure %s, so PNG and PDF show `?` for them. Install a font "
				"that has them, such as Noto, use SVG, or give other names with [[--names]].\n"),
			plot->name);
	}
	free(plot->commands);
	script_write_names(plot);
}

bool plot_end(struct plot *plot, struct results_error *error)
{
	char why[WHY_BYTES];
	user_axes_check(plot, why);
	write_commands(plot);
	if (why[0] != '\0') {
		output_close(&plot->data_file, false, error);
		output_close(&plot->script_file, false, error);
		error->other = true;
		return FAILURE(error, "%s", why);
	}
	user_axes_note(plot);
	int lock = output_keep_lock(&plot->script_file); /* until gnuplot has drawn the figure */
	bool whole = save_edits(plot, &plot->script_file, ".gp", error) &&
		save_edits(plot, &plot->data_file, ".dat", error);
	whole = output_close(&plot->script_file, whole, error) && whole;
	whole = output_close(&plot->data_file, whole, error) && whole;
	if (whole) {
		figure_record(plot->request, plot->name, ".gp");
		figure_record(plot->request, plot->name, ".dat");
	}
	char script[256];
	snprintf(script, sizeof(script), "%.250s.gp", plot->name);
	if (whole && plot->height > HEIGHT_MAX_PT && plot->request->height_pt == 0 && plot->request->log != NULL) {
		fprintf(plot->request->log,
			FOR_CALLER("The figure %s is %.0f cm high, more than a page: select runs with [[--where]]%s.\n"),
			plot->name, plot->height / 72 * 2.54, plot->stacked ? FOR_CALLER(", or use [[--width page]]") : "");
	}
	bool drawn = whole && draw(plot, script, error);
	if (lock >= 0) {
		close(lock);
	}
	return drawn;
}
