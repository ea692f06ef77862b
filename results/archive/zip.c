#include "zip.h"

#include "archives.h"

#include "base/library.h"
#include "base/memory.h"
#include "base/text.h"

#include <stdlib.h>
#include <string.h>

#define DEPTH_MAX 16

bool zip_name_is_safe(const char *name)
{
	size_t length = strlen(name), depth = 0;
	if (length >= ZIP_NAME || strchr(name, '\\') != NULL) {
		return false;
	}
	for (size_t i = 0, n; i < length; i += n) {
		n = text_character(name + i, length - i);
		if (n == 0 || name[i] == '\t' || name[i] == '\n') {
			return false;
		}
	}
	for (const char *part = name; part != NULL; part = strchr(part, '/') == NULL ? NULL : strchr(part, '/') + 1) {
		size_t n = strcspn(part, "/");
		bool ends_folder = n == 0 && *part == '\0' && part != name;
		if (++depth > DEPTH_MAX || (n == 0 && !ends_folder) || (n <= 2 && strncmp(part, "..", n) == 0 && n > 0)) {
			return false;
		}
	}
	return true;
}

#ifdef HAVE_LIBARCHIVE

#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <fcntl.h>
#include <locale.h>
#include <sys/stat.h>
#include <unistd.h>

#define UNPACKED_MAX (INT64_C(1) << 28) /* bytes that every archive may unpack to */
#define RATIO_MAX 100                   /* of a larger one to its archive */
#define ENTRIES_MAX 10000
#define BLOCK 65536

#define FUNCTIONS(X) \
	X(archive_error_string) \
	X(archive_write_new) \
	X(archive_write_set_format_zip) \
	X(archive_write_set_options) \
	X(archive_write_set_bytes_in_last_block) \
	X(archive_write_open_FILE) \
	X(archive_write_header) \
	X(archive_write_data) \
	X(archive_write_finish_entry) \
	X(archive_write_close) \
	X(archive_write_free) \
	X(archive_read_new) \
	X(archive_read_support_format_zip_seekable) \
	X(archive_read_open_filename) \
	X(archive_read_next_header) \
	X(archive_read_data) \
	X(archive_read_free) \
	X(archive_entry_new) \
	X(archive_entry_free) \
	X(archive_entry_set_pathname_utf8) \
	X(archive_entry_set_filetype) \
	X(archive_entry_set_perm) \
	X(archive_entry_set_size) \
	X(archive_entry_pathname_utf8) \
	X(archive_entry_filetype) \
	X(archive_entry_perm)

struct library {
#define MEMBER(name) typeof(name) *name;
	FUNCTIONS(MEMBER)
};

/* Also sets the character set, since libarchive converts all names to that of the locale. */
static bool load(struct library *out, char why[ZIP_WHY])
{
	setlocale(LC_CTYPE, "C.UTF-8");
#define WANTED(name) {#name, &out->name},
	const struct library_symbol wanted[] = {FUNCTIONS(WANTED){0}};
	const char *cause;
	enum library_outcome outcome = library_load("libarchive.so.13", false, wanted, &cause);
	if (outcome == LIBRARY_ABSENT) {
		snprintf(why, ZIP_WHY,
			"archives need the library libarchive, which cannot be loaded (Debian: libarchive13): %.300s", cause);
	} else if (outcome == LIBRARY_INCOMPLETE) {
		snprintf(why, ZIP_WHY, "archives need a version of libarchive with %s, such as 3.6", cause);
	}
	return outcome == LIBRARY_LOADED;
}

struct zip {
	struct library library;
	struct archive *archive;
	char *why;
	bool failed;
};

struct zip *zip_create(FILE *out, char why[ZIP_WHY])
{
	struct zip *zip = memory_zeroed(1, sizeof(*zip));
	zip->why = why;
	if (!load(&zip->library, why)) {
		free(zip);
		return NULL;
	}
	const struct library *library = &zip->library;
	zip->archive = must(library->archive_write_new());
	library->archive_write_set_format_zip(zip->archive);
	library->archive_write_set_options(zip->archive, "zip:hdrcharset=UTF-8");
	library->archive_write_set_bytes_in_last_block(zip->archive, 1);
	library->archive_write_open_FILE(zip->archive, out);
	return zip;
}

static void fail(struct zip *zip, const char *name, const char *cause)
{
	snprintf(zip->why, ZIP_WHY, "cannot pack %.400s: %.200s", name, cause == NULL ? "unknown error" : cause);
	zip->failed = true;
}

/* Entries have no times, so that the archive depends only on its files. */
static void begin(struct zip *zip, const char *name, int64_t n_bytes, bool is_program)
{
	const struct library *library = &zip->library;
	if (!zip_name_is_safe(name)) {
		fail(zip, name, "an archive cannot contain this name: rename the file");
		return;
	}
	struct archive_entry *entry = must(library->archive_entry_new());
	library->archive_entry_set_pathname_utf8(entry, name);
	library->archive_entry_set_filetype(entry, AE_IFREG);
	library->archive_entry_set_perm(entry, is_program ? 0755 : 0644);
	library->archive_entry_set_size(entry, n_bytes);
	if (library->archive_write_header(zip->archive, entry) != ARCHIVE_OK) {
		fail(zip, name, library->archive_error_string(zip->archive));
	}
	library->archive_entry_free(entry);
}

static void write_bytes(struct zip *zip, const char *name, const void *bytes, size_t n)
{
	if (!zip->failed && zip->library.archive_write_data(zip->archive, bytes, n) != (la_ssize_t)n) {
		fail(zip, name, zip->library.archive_error_string(zip->archive));
	}
}

void zip_add_text(struct zip *zip, const char *name, const char *text)
{
	if (!zip->failed) {
		begin(zip, name, (int64_t)strlen(text), false);
		write_bytes(zip, name, text, strlen(text));
	}
}

void zip_add_file(struct zip *zip, const char *name, const char *path)
{
	struct stat status;
	int fd = zip->failed ? -1 : open(path, O_RDONLY | O_CLOEXEC);
	if (zip->failed) {
		return;
	}
	if (fd < 0 || fstat(fd, &status) != 0) {
		fail(zip, path, strerror(errno));
	} else if (!S_ISREG(status.st_mode)) {
		fail(zip, path, "this is not a file");
	} else {
		begin(zip, name, status.st_size, (status.st_mode & 0100) != 0);
		char bytes[BLOCK];
		int64_t left = status.st_size;
		for (ssize_t n = 1; left > 0 && n > 0 && !zip->failed; left -= n) {
			n = read(fd, bytes, sizeof(bytes));
			n = n > left ? left : n;
			if (n > 0) {
				write_bytes(zip, path, bytes, (size_t)n);
			}
		}
		if (left > 0 && !zip->failed) {
			fail(zip, path, "the file could not be read to its end");
		}
	}
	if (fd >= 0) {
		close(fd);
	}
}

bool zip_finish(struct zip *zip)
{
	if (!zip->failed && zip->library.archive_write_close(zip->archive) != ARCHIVE_OK) {
		fail(zip, "the files", zip->library.archive_error_string(zip->archive));
	}
	zip->library.archive_write_free(zip->archive);
	bool good = !zip->failed;
	free(zip);
	return good;
}

/* An archive that is being unpacked. */
struct source {
	const struct library *library;
	struct archive *archive;
	const char *path, *folder;
	int64_t n_left; /* bytes that it may still unpack to */
	char *why;
};

static bool refuse(const struct source *source, const char *text)
{
	snprintf(source->why, ZIP_WHY, "%.300s: %s", source->path, text);
	return false;
}

static bool is_damaged(const struct source *source)
{
	const char *cause = source->library->archive_error_string(source->archive);
	char text[360];
	snprintf(text, sizeof(text), "the archive is damaged, or is not a zip archive (%.200s): get it again",
		cause == NULL ? "unknown error" : cause);
	return refuse(source, text);
}

/* Creates the folders in which the file lies. */
static bool make_folders(char *path, size_t n_root)
{
	for (char *slash = path + n_root + 1; (slash = strchr(slash, '/')) != NULL; slash++) {
		*slash = '\0';
		bool made = mkdir(path, 0700) == 0 || errno == EEXIST;
		*slash = '/';
		if (!made) {
			return false;
		}
	}
	return true;
}

static bool unpack_data(struct source *source, int fd)
{
	char bytes[BLOCK];
	la_ssize_t n;
	while ((n = source->library->archive_read_data(source->archive, bytes, sizeof(bytes))) > 0) {
		source->n_left -= n;
		if (source->n_left < 0) {
			return refuse(source, "the archive is not unpacked, since it would expand to over 100 times its size");
		}
		errno = ENOSPC; /* a short write sets no error */
		if (write(fd, bytes, (size_t)n) != n) {
			return refuse(source, strerror(errno));
		}
	}
	return n == 0 || is_damaged(source);
}

static bool unpack_entry(struct source *source, struct archive_entry *entry)
{
	char path[8192], text[300];
	const char *name = source->library->archive_entry_pathname_utf8(entry);
	unsigned type = source->library->archive_entry_filetype(entry);
	if (name == NULL || !zip_name_is_safe(name)) {
		snprintf(text, sizeof(text),
			"the archive is not unpacked, since it contains the name '%s', which may lead out of its folder",
			excerpt(name == NULL ? "" : name).text);
		return refuse(source, text);
	}
	if (type != AE_IFREG && type != AE_IFDIR) {
		snprintf(text, sizeof(text), "the archive is not unpacked, since '%s' in it is a link or a special file",
			excerpt(name).text);
		return refuse(source, text);
	}
	snprintf(path, sizeof(path), "%s/%s", source->folder, name);
	if (!make_folders(path, strlen(source->folder))) {
		return refuse(source, strerror(errno));
	}
	if (type == AE_IFDIR) {
		return true; /* its name ends with a slash */
	}
	bool is_program = (source->library->archive_entry_perm(entry) & 0100) != 0;
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, is_program ? 0700 : 0600);
	if (fd < 0) {
		snprintf(text, sizeof(text), "'%s' cannot be unpacked: %s", excerpt(name).text,
			errno == EEXIST ? "the archive contains this name twice" : strerror(errno));
		return refuse(source, text);
	}
	bool good = unpack_data(source, fd);
	close(fd);
	return good;
}

bool zip_unpack(const char *path, const char *folder, char why[ZIP_WHY])
{
	struct library library;
	struct stat status;
	if (!load(&library, why)) {
		return false;
	}
	struct source source = {&library, must(library.archive_read_new()), path, folder, 0, why};
	bool good = stat(path, &status) == 0 || refuse(&source, strerror(errno));
	library.archive_read_support_format_zip_seekable(source.archive);
	if (good) {
		source.n_left = status.st_size > UNPACKED_MAX / RATIO_MAX ? status.st_size * RATIO_MAX : UNPACKED_MAX;
		good = library.archive_read_open_filename(source.archive, path, BLOCK) == ARCHIVE_OK || is_damaged(&source);
	}
	struct archive_entry *entry;
	int result = ARCHIVE_OK;
	for (size_t n = 0; good && (result = library.archive_read_next_header(source.archive, &entry)) == ARCHIVE_OK; n++) {
		good = n < ENTRIES_MAX ? unpack_entry(&source, entry)
							   : refuse(&source, "the archive is not unpacked, since it contains over 10,000 files");
	}
	good = good && (result == ARCHIVE_EOF || is_damaged(&source));
	library.archive_read_free(source.archive);
	return good;
}

#else

static bool is_missing(char why[ZIP_WHY])
{
	snprintf(why, ZIP_WHY,
		"archives need libarchive, but this program was built without it: install the package libarchive-dev and build "
		"again");
	return false;
}

struct zip *zip_create(FILE *out, char why[ZIP_WHY])
{
	is_missing(why);
	return NULL;
}

void zip_add_text(struct zip *zip, const char *name, const char *text)
{
}

void zip_add_file(struct zip *zip, const char *name, const char *path)
{
}

bool zip_finish(struct zip *zip)
{
	return false;
}

bool zip_unpack(const char *path, const char *folder, char why[ZIP_WHY])
{
	return is_missing(why);
}

#endif
