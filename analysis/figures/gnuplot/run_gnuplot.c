#include "run_gnuplot.h"

#include "edited_files.h"

#include "base/child.h"
#include "base/cleanup.h"
#include "base/clock.h"
#include "base/system.h"
#include "runs/frame.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* Removes gnuplot's settings from the environment, such as GNUTERM, GNUPLOT_LIB and GDFONTPATH. */
static void forget_settings(void)
{
	static const char *const prefixes[] = {"GNUTERM", "GNUPLOT", "GNUHELP", "GDFONTPATH", "FIT_"};
	extern char **environ;
	char **kept = environ;
	for (char **at = environ; *at != NULL; at++) {
		bool forget = false;
		for (size_t i = 0; i < sizeof(prefixes) / sizeof(prefixes[0]); i++) {
			forget = forget || strncmp(*at, prefixes[i], strlen(prefixes[i])) == 0;
		}
		if (!forget) {
			*kept++ = *at;
		}
	}
	*kept = NULL;
}

static bool prepare(const void *errors)
{
	signal(SIGXFSZ, SIG_DFL);
	forget_settings();
	return dup2(*(const int *)errors, STDERR_FILENO) >= 0;
}

/* Reads its messages until it ends. False: the time is up. */
static bool listen_to(int from, double until_s, char *said, size_t size)
{
	size_t length = 0;
	said[0] = '\0';
	for (;;) {
		struct pollfd wait = {.fd = from, .events = POLLIN};
		int64_t left_ms = (int64_t)((until_s - clock_s(CLOCK_MONOTONIC)) * 1000);
		int ready = left_ms > 0 ? poll(&wait, 1, (int)left_ms) : 0;
		if (ready == 0) {
			return false;
		}
		char bytes[512];
		ssize_t n = ready < 0 ? -1 : read(from, bytes, sizeof(bytes));
		if (n < 0 && errno == EINTR) {
			continue;
		}
		if (n <= 0) {
			return true;
		}
		for (ssize_t i = 0; i < n && length + 1 < size; i++) {
			said[length++] = bytes[i] == '\n' ? ' ' : bytes[i];
		}
		said[length] = '\0';
	}
}

bool run_gnuplot(const char *directory, const char *script, unsigned seconds_max, struct results_error *error)
{
	int ends[2];
	if (!system_pipe(ends)) {
		return FAILURE(error, "gnuplot can't be started: %s", strerror(errno));
	}
	/* With its folder, the name is no option and no command. */
	char path[300];
	snprintf(path, sizeof(path), "./%s", script);
	static const char partial[] = "partial = '" FIGURE_PARTIAL "'";
	/* The packages bring their own gnuplot. */
	char folder[PATH_MAX], own[PATH_MAX + 32];
	system_program_folder(folder);
	snprintf(own, sizeof(own), "%s/../lib/synod/gnuplot", folder);
	const char *gnuplot = folder[0] != '\0' && access(own, X_OK) == 0 ? own : "gnuplot";
	/* -d: without the settings of the system and the user. */
	const char *const arguments[] = {gnuplot, "-d", "-e", partial, path, NULL};
	pid_t process = child_start(&(struct child_program){arguments, directory, true, prepare, &ends[1]});
	if (process < 0) {
		snprintf(error->text, sizeof(error->text), "gnuplot can't be started: %s", strerror(errno));
		close(ends[0]);
		close(ends[1]);
		return false;
	}
	close(ends[1]);
	double until_s = clock_s(CLOCK_MONOTONIC) + seconds_max;
	char said[360];
	bool ended = listen_to(ends[0], until_s, said, sizeof(said)) && child_ends_before(process, until_s);
	int status = cleanup_end_group(process);
	close(ends[0]);
	if (!ended) {
		return FAILURE(error, "gnuplot did not finish %.100s within %u s and was stopped%s%s", script, seconds_max,
			said[0] ? "; it had said: " : "", said);
	}
	if (WIFEXITED(status) && WEXITSTATUS(status) == 0) {
		return true;
	}
	if (WIFEXITED(status) && WEXITSTATUS(status) == CHILD_NOT_FOUND) {
		return FAILURE(error,
			"gnuplot is missing: figures need the program `gnuplot` (Debian: gnuplot-nox). "
			"If `./dev` has installed it with conda, add build-conda/bin to your PATH");
	}
	return FAILURE(
		error, "gnuplot failed on %.100s: %s", script, WIFSIGNALED(status) ? strsignal(WTERMSIG(status)) : said);
}

struct output_kind figure_kind_of(const struct figures_request *request, const char *name, const char *suffix)
{
	static const char *const kinds[][3] = {
		{".svg", "svg", "<?xml "},
		{".png", "png", "\x89PNG"},
		{".pdf", "pdf", "%PDF"},
		{".gp", "gp", "# "},
		{".dat", "dat", "# "},
	};
	size_t i = 0;
	while (strcmp(kinds[i][0], suffix) != 0) {
		i++;
	}
	return (struct output_kind){
		.endings = kinds[i][1],
		.begins = kinds[i][2],
		.inputs = request->inputs,
		.n_inputs = request->n_inputs,
		.force = request->force,
		.is_foreign = !figure_is_own(request, name, suffix),
	};
}

bool figure_file(struct output *file, const struct figures_request *request, const char *name, const char *suffix,
	struct results_error *error)
{
	char path[4096];
	const struct output_kind kind = figure_kind_of(request, name, suffix);
	snprintf(path, sizeof(path), "%s/%s%s", request->directory, name, suffix);
	return output_open(file, path, &kind, error);
}

bool figure_directory(const char *path, struct results_error *error)
{
	char part[4096];
	size_t length = strlen(path);
	if (length == 0 || length >= sizeof(part)) {
		return FAILURE(error, "%.300s: this is not a valid name for a folder", path);
	}
	memcpy(part, path, length + 1);
	for (size_t i = 1; i <= length; i++) {
		if (part[i] != '/' && part[i] != '\0') {
			continue;
		}
		char kept = part[i];
		part[i] = '\0';
		struct stat status;
		if (mkdir(part, 0777) != 0 && (errno != EEXIST || stat(part, &status) != 0 || !S_ISDIR(status.st_mode))) {
			return FAILURE(error, "%.300s: the folder can't be made: %s", part, strerror(errno));
		}
		part[i] = kept;
	}
	return true;
}

/* Several processes may draw into the same folder. Each writes the style under a name of its own figure first. */
bool figure_style(const struct figures_request *request, const char *name, struct results_error *error)
{
	char path[4096], bytes[4096], own_name[300], own[4096];
	snprintf(path, sizeof(path), "%s/style.gp", request->gnuplot_data == NULL ? "." : request->gnuplot_data);
	FILE *from = fopen(path, "r");
	if (from == NULL) {
		return FAILURE(error, "%.300s: the style of the figures is missing: %s", path, strerror(errno));
	}
	struct output to;
	snprintf(own_name, sizeof(own_name), "%.250s.style", name);
	bool good = figure_file(&to, request, own_name, ".gp", error);
	size_t n;
	while (good && (n = fread(bytes, 1, sizeof(bytes), from)) > 0) {
		fwrite(bytes, 1, n, to.file);
	}
	if (good && ferror(from)) {
		snprintf(error->text, sizeof(error->text), "%.300s: can't be read: %s", path, strerror(errno));
		good = false;
	}
	fclose(from);
	if (!output_close(&to, good, error) || !good) {
		return false;
	}
	const struct output_kind kind = figure_kind_of(request, "style", ".gp");
	snprintf(own, sizeof(own), "%.3700s/%s.gp", request->directory, own_name);
	snprintf(path, sizeof(path), "%.4000s/style.gp", request->directory);
	good = output_check(path, &kind, error) && figure_save_edits(request, "style", ".gp", own, error) &&
		output_move(own, path, &kind, error);
	if (good) {
		figure_record(request, "style", ".gp");
	} else {
		unlink(own);
	}
	return good;
}
