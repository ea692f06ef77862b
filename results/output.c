#include "results/output.h"

#include "atomic_file.h"
#include "base/cleanup.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/text_ends.h"
#include "h5_errors.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

/* Extensions with a meaning. Any other one fits every output. */
#define KNOWN_ENDINGS \
	"h5 hdf5 csv json txt html htm yaml yml svg png pdf jpg jpeg gif tif tiff bmp webp eps ps emf tex " \
	"zip tar gz tgz bz2 xz zst 7z xls xlsx ods doc docx pptx parquet feather pkl npy npz rds"

static bool refuse(struct results_error *error, const char *path, const char *why)
{
	results_fail(error, "cannot write %.200s: %s", path, why);
	error->other = true;
	return false;
}

static bool is_one_of(const char *word, const char *words)
{
	for (size_t n; *words != '\0'; words += n + (words[n] == ' ')) {
		n = strcspn(words, " ");
		if (strlen(word) == n && strncasecmp(word, words, n) == 0) {
			return true;
		}
	}
	return false;
}

bool output_names_format(const char *path)
{
	return is_one_of(path_ending(path), KNOWN_ENDINGS);
}

/* Does the extension promise another format? */
static bool misleads(const char *path, const struct output_kind *kind)
{
	return kind->endings != NULL && output_names_format(path) && !is_one_of(path_ending(path), kind->endings);
}

static bool check_name(const char *path, const struct output_kind *kind, struct results_error *error)
{
	char why[200];
	if (path[0] == '-') {
		snprintf(why, sizeof(why), "a name that begins with a dash looks like an option: write ./%.100s", path);
		return refuse(error, path, why);
	}
	if (kind->endings != NULL && is_one_of("h5", kind->endings) && is_one_of(path_ending(path), "csv json")) {
		return refuse(error, path,
			"the extension does not fit this output: use .h5 or .hdf5; `synod show FILE.h5 --csv` prints its tables");
	}
	return true;
}

static bool same_file(const struct stat *a, const struct stat *b)
{
	return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

/* Devices, pipes, and the file to which the shell has redirected standard output. */
static bool is_direct(const struct stat *status)
{
	struct stat standard;
	return (!S_ISREG(status->st_mode) && !S_ISDIR(status->st_mode)) ||
		(fstat(STDOUT_FILENO, &standard) == 0 && same_file(status, &standard));
}

/* The beginning of an existing file. */
struct start {
	char bytes[1 << 14];
	size_t n;
};

static void read_start(const char *path, struct start *start)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	ssize_t n = fd < 0 ? 0 : read(fd, start->bytes, sizeof(start->bytes) - 1);
	if (fd >= 0) {
		close(fd);
	}
	start->n = n < 0 ? 0 : (size_t)n;
	start->bytes[start->n] = '\0';
}

bool output_has_mark(const char *path, const char *mark)
{
	struct start start;
	read_start(path, &start);
	const size_t n = strlen(mark);
	for (size_t at = 0; at + n <= start.n; at++) {
		if (memcmp(start.bytes + at, mark, n) == 0) {
			return true;
		}
	}
	return false;
}

static bool is_earlier_output(const char *path, const struct output_kind *kind)
{
	struct start start;
	read_start(path, &start);
	if (kind->is_foreign || !text_begins(start.bytes, kind->begins)) {
		return false;
	}
	if (kind->marks[0] == NULL) {
		return true;
	}
	return output_has_mark(path, kind->marks[0]) || (kind->marks[1] != NULL && output_has_mark(path, kind->marks[1]));
}

static bool may_write(const char *path, const struct output_kind *kind, struct results_error *error)
{
	struct stat status, input;
	*error = (struct results_error){0};
	bool exists = stat(path, &status) == 0 && !is_direct(&status);
	for (size_t i = 0; i < kind->n_inputs && exists; i++) {
		if (stat(kind->inputs[i], &input) == 0 && same_file(&status, &input)) {
			return refuse(error, path, "the same command reads this file: name another one");
		}
	}
	if (!check_name(path, kind, error)) {
		return false;
	}
	if (exists && kind->always_new && !kind->force) {
		return refuse(
			error, path, FOR_CALLER("the file exists: name another one, or replace it with [[--force|force=True]]"));
	}
	if (!exists || !S_ISREG(status.st_mode) || status.st_size == 0 || kind->force || kind->begins == NULL) {
		return true;
	}
	return is_earlier_output(path, kind) ||
		refuse(error, path,
			FOR_CALLER(
				"the file exists and is not recognised as an earlier output: name another file, or replace it with [[--force|force=True]]"));
}

bool output_check(const char *path, const struct output_kind *kind, struct results_error *error)
{
	if (!may_write(path, kind, error)) {
		return false;
	}
	if (misleads(path, kind)) {
		notice_note("%s gets the format .%.*s, although its extension is another", path,
			(int)strcspn(kind->endings, " "), kind->endings);
	}
	return true;
}

/* The name of the file to replace, behind a link; NULL: it can't be replaced. The caller frees it. */
static char *target_of(const char *path, struct results_error *error)
{
	struct stat status;
	char *target = lstat(path, &status) == 0 && S_ISLNK(status.st_mode) ? realpath(path, NULL) : NULL;
	target = target == NULL ? memory_copy_text(path) : target;
	if (!place_check(target, error)) {
		free(target);
		return NULL;
	}
	return target;
}

static bool empty(int fd, const char *path, struct results_error *error)
{
	return ftruncate(fd, 0) == 0 || results_fail(error, "cannot write %s: %s", path, results_cause(errno));
}

/* Opens a new file beside the old one, with its permissions if the file system has any. */
static FILE *open_partial(struct output *output, const struct output_kind *kind, struct results_error *error)
{
	struct stat old;
	char *partial = place_beside(output->path, ".partial");
	bool locked;
	int fd = place_lock(partial, output->path, kind->begins, &locked, error);
	if (fd >= 0 && !(place_is_free(output->path, error) && empty(fd, partial, error))) {
		unlink(partial);
		close(fd);
		fd = -1;
	}
	if (fd < 0) {
		free(partial);
		return NULL;
	}
	if (stat(output->path, &old) == 0) {
		fchmod(fd, old.st_mode & 0777);
	}
	output->partial = partial;
	temporary_add_file(partial);
	return must(fdopen(fd, "w"));
}

static FILE *open_direct(const char *path, const struct output_kind *kind, struct results_error *error)
{
	FILE *file = check_name(path, kind, error) ? fopen(path, "a") : NULL;
	if (file == NULL && error->text[0] == '\0') {
		results_fail(error, "cannot write %s: %s", path, results_cause(errno));
	}
	return file;
}

bool output_open(struct output *output, const char *path, const struct output_kind *kind, struct results_error *error)
{
	struct stat status;
	bool direct = stat(path, &status) == 0 && is_direct(&status);
	*error = (struct results_error){0};
	*output = (struct output){0};
	if (direct || output_check(path, kind, error)) {
		output->path = direct ? memory_copy_text(path) : target_of(path, error);
	}
	if (output->path != NULL) {
		output->file = direct ? open_direct(path, kind, error) : open_partial(output, kind, error);
	}
	if (output->file == NULL) {
		output_close(output, false, error);
		return false;
	}
	return true;
}

/* These files can be made again, so that nobody waits until the disk has them. */
static bool give_name(const char *from, const char *to, struct results_error *error)
{
	return rename(from, to) == 0 || results_fail(error, "cannot rename %s to %s: %s", from, to, strerror(errno));
}

int output_keep_lock(const struct output *output)
{
	return output->partial == NULL ? -1 : fcntl(fileno(output->file), F_DUPFD_CLOEXEC, 0);
}

bool output_close(struct output *output, bool keep, struct results_error *error)
{
	bool good = true;
	int lock = output_keep_lock(output); /* until the partial file has lost its name */
	if (output->file != NULL) {
		errno = 0;
		good = fflush(output->file) == 0 && !ferror(output->file);
		good = fclose(output->file) == 0 && good;
		good = good || !keep ||
			results_fail(error, "cannot write all of %s: %s", output->path, results_cause(errno != 0 ? errno : EIO));
	}
	if (output->partial != NULL) {
		bool named = good && keep && give_name(output->partial, output->path, error);
		if (named) {
			temporary_keep(output->partial);
		} else {
			temporary_remove(output->partial);
		}
		good = good && named == keep;
	}
	if (lock >= 0) {
		close(lock);
	}
	free(output->partial);
	free(output->path);
	*output = (struct output){0};
	return good;
}

bool output_move(const char *from, const char *path, const struct output_kind *kind, struct results_error *error)
{
	char *target = may_write(path, kind, error) ? target_of(path, error) : NULL;
	bool moved = target != NULL && give_name(from, target, error);
	free(target);
	return moved;
}
