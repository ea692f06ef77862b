#include "atomic_file.h"

#include "base/memory.h"
#include "base/system.h"
#include "h5_errors.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

char *place_beside(const char *path, const char *ending)
{
	size_t bytes = strlen(path) + strlen(ending) + 1;
	char *beside = memory_resize(NULL, bytes);
	snprintf(beside, bytes, "%s%s", path, ending);
	return beside;
}

static char *folder_of(const char *path)
{
	if (!strchr(path, '/')) {
		return memory_copy_text(".");
	}
	char *folder = memory_copy_text(path);
	char *slash = strrchr(folder, '/');
	slash[slash == folder] = '\0'; /* the folder of "/x" is "/" */
	return folder;
}

static bool cannot(const char *path, const char *why, struct results_error *error)
{
	return results_fail(error, "cannot write %s: %s", path, why);
}

/* The reason why the existing file cannot be replaced; NULL: it can. */
static const char *obstacle(const struct stat *status)
{
	return S_ISREG(status->st_mode) ? NULL
		: S_ISDIR(status->st_mode)  ? "it is a folder"
		: S_ISLNK(status->st_mode)  ? "it is a symbolic link, which is not followed: name the file itself"
		: S_ISFIFO(status->st_mode) ? "it is a pipe, not a plain file"
									: "it is not a plain file";
}

bool place_check(const char *path, struct results_error *error)
{
	struct stat status;
	if (lstat(path, &status) == 0) {
		const char *why = obstacle(&status);
		/* The permission bits also apply to root, whose access check always succeeds. */
		if (!why && ((status.st_mode & 0222) == 0 || access(path, W_OK) != 0)) {
			why = "it is read-only, and so is not replaced";
		}
		return why ? cannot(path, why, error) : true;
	}
	if (!path[0] || path[strlen(path) - 1] == '/') {
		return results_fail(error, "cannot write \"%s\": it is not the name of a file", path);
	}
	char *folder = folder_of(path);
	bool found = stat(folder, &status) == 0;
	if (!found) {
		results_fail(error, "cannot write %s: the folder %s: %s", path, folder, strerror(errno));
	}
	free(folder);
	return found;
}

/* Checks by its beginning that an open file belongs to synod. Returns a reason, or NULL. */
static const char *not_ours(int fd, const void *magic, size_t magic_bytes)
{
	struct stat status;
	if (fstat(fd, &status) != 0) {
		return strerror(errno);
	}
	const char *why = obstacle(&status);
	if (why) {
		return why;
	}
	char start[64] = {0};
	assert(magic_bytes <= sizeof(start));
	ssize_t n = pread(fd, start, magic_bytes, 0);
	if (n < 0) {
		return strerror(errno);
	}
	return memcmp(start, magic, (size_t)n) == 0
		? NULL
		: "the existing file was not written by synod and is not replaced: move it away";
}

/* O_NONBLOCK avoids waiting for the other end of a pipe. */
#define OPEN_OURS (O_RDWR | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)

static int place_open(const char *path, const void *magic, size_t magic_bytes, struct results_error *error)
{
	for (;;) {
		int fd = open(path, OPEN_OURS | O_CREAT | O_EXCL, 0666);
		if (fd >= 0) {
			return fd;
		}
		if (errno == EEXIST) {
			fd = open(path, OPEN_OURS);
			if (fd < 0 && errno == ENOENT) {
				continue; /* another process has removed it in the meantime */
			}
		}
		if (fd < 0) {
			results_fail(error, "cannot create %s: %s", path,
				errno == ELOOP ? "it is a symbolic link, which is not followed" : results_cause(errno));
			return -1;
		}
		const char *why = not_ours(fd, magic, magic_bytes);
		if (!why) {
			return fd;
		}
		close(fd);
		cannot(path, why, error);
		return -1;
	}
}

static int refuse_second_writer(const char *output, struct results_error *error)
{
	cannot(output, "another synod process is writing it now", error);
	return -1;
}

int place_lock(const char *path, const char *output, const char *magic, bool *locked, struct results_error *error)
{
	for (;;) {
		int fd = place_open(path, magic, strlen(magic), error);
		if (fd < 0) {
			return -1;
		}
		*locked = system_lock(fd, true);
		/* File systems without locks answer with many errors, such as 524 on Cray's DVS. SMB has EACCES for a held lock. */
		if (!*locked && (errno == EWOULDBLOCK || errno == EACCES)) {
			close(fd);
			return refuse_second_writer(output, error);
		}
		/* The last owner may have renamed or removed the file before it gave up the lock. */
		struct stat opened, named;
		if (fstat(fd, &opened) != 0 ||
			(lstat(path, &named) == 0 && named.st_dev == opened.st_dev && named.st_ino == opened.st_ino)) {
			return fd;
		}
		close(fd);
	}
}

bool place_is_free(const char *output, struct results_error *error)
{
	int fd = open(output, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	bool taken = fd >= 0 && !system_lock(fd, false) && errno == EWOULDBLOCK;
	if (fd >= 0) {
		close(fd);
	}
	if (taken) {
		refuse_second_writer(output, error);
	}
	return !taken;
}

int place_create(const char *path, const void *magic, size_t magic_bytes, struct results_error *error)
{
	int fd = place_open(path, magic, magic_bytes, error);
	if (fd >= 0 && ftruncate(fd, 0) != 0) {
		cannot(path, results_cause(errno), error);
		close(fd);
		return -1;
	}
	return fd;
}

/* Makes changes of names in a folder permanent. */
static bool sync_folder(const char *folder, struct results_error *error)
{
	int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0) {
		return results_fail(error, "cannot open %s: %s", folder, strerror(errno));
	}
	/* Some file systems cannot sync a folder (EINVAL) and do not need it. */
	bool synced = fsync(fd) == 0 || errno == EINVAL;
	if (!synced) {
		results_fail(error, "cannot write %s: %s", folder, strerror(errno));
	}
	close(fd);
	return synced;
}

bool place_rename(const char *from, const char *to, struct results_error *error)
{
	if (rename(from, to) != 0) {
		return results_fail(error, "cannot rename %s to %s: %s", from, to, strerror(errno));
	}
	char *folder = folder_of(to);
	bool synced = sync_folder(folder, error);
	free(folder);
	return synced;
}
