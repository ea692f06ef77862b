#include "seal.h"

#include "base/foreign.h"
#include "base/memory.h"
#include "h5_errors.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <xxhash.h>

#define PORTION ((size_t)1 << 20)

/* Returns the number of bytes read, which is only smaller at the end of the file; -1 with errno. */
static ssize_t read_whole(int fd, void *into, size_t bytes, uint64_t offset)
{
	size_t n = 0;
	while (n < bytes) {
		ssize_t got = pread(fd, (char *)into + n, bytes - n, (off_t)(offset + n));
		if (got < 0 && errno == EINTR) {
			continue;
		}
		if (got < 0) {
			return -1;
		}
		if (got == 0) {
			break;
		}
		n += (size_t)got;
	}
	return (ssize_t)n;
}

static int write_seal(int fd, const char seal[SEAL_BYTES])
{
	for (size_t n = 0; n < SEAL_BYTES;) {
		ssize_t put = pwrite(fd, seal + n, SEAL_BYTES - n, (off_t)n);
		if (put <= 0) {
			if (put < 0 && errno == EINTR) {
				continue;
			}
			return put < 0 ? errno : ENOSPC;
		}
		n += (size_t)put;
	}
	return 0;
}

static void seal_head(char seal[SEAL_BYTES], const char *rest)
{
	memset(seal, 0, SEAL_BYTES);
	snprintf(seal, SEAL_BYTES,
		SEAL_MAGIC "%d\n"
				   "An HDF5 file lies behind these %d bytes; h5py, pandas, R, Julia and h5dump pass over them.\n%s",
		RESULTS_FORMAT_VERSION, SEAL_BYTES, rest);
}

/* Makes the seal for the current content of the file. */
static int seal_make(int fd, char seal[SEAL_BYTES])
{
	char *portion = memory_resize(NULL, PORTION);
	XXH3_state_t *state = XXH3_createState();
	XXH3_128bits_reset(state);
	uint64_t bytes = 0;
	ssize_t n;
	while ((n = read_whole(fd, portion, PORTION, SEAL_BYTES + bytes)) > 0) {
		XXH3_128bits_update(state, portion, (size_t)n);
		bytes += (uint64_t)n;
	}
	int failed = n < 0 ? errno : 0;
	XXH128_canonical_t digest;
	XXH128_canonicalFromHash(&digest, XXH3_128bits_digest(state));
	char hex[2 * sizeof(digest.digest) + 1], rest[160];
	for (size_t i = 0; i < sizeof(digest.digest); i++) {
		snprintf(hex + 2 * i, 3, "%02x", digest.digest[i]);
	}
	snprintf(rest, sizeof(rest), "bytes %llu\nxxh3-128 %s\n", (unsigned long long)bytes, hex);
	seal_head(seal, rest);
	XXH3_freeState(state);
	free(portion);
	return failed;
}

int seal_begin(int fd)
{
	char seal[SEAL_BYTES];
	seal_head(seal, "unfinished\n");
	return write_seal(fd, seal);
}

int seal_finish(int fd)
{
	char seal[SEAL_BYTES];
	int failed = seal_make(fd, seal);
	return failed ? failed : write_seal(fd, seal);
}

static enum seal_found bad(struct results_error *error, const char *path, const char *what)
{
	results_fail(error, "cannot read %s: %s", path, what);
	return SEAL_BAD;
}

enum seal_found seal_check(int fd, const char *path, struct results_error *error)
{
	char found[SEAL_BYTES] = {0}, expected[SEAL_BYTES];
	ssize_t n = read_whole(fd, found, sizeof(found), 0);
	if (n < 0) {
		return bad(error, path, strerror(errno));
	}
	if (memcmp(found, SEAL_HDF5, strlen(SEAL_HDF5)) == 0) {
		return SEAL_ABSENT;
	}
	if (memcmp(found, SEAL_MAGIC, SEAL_MAGIC_BYTES) != 0) {
		const char *kind = foreign_kind(found, (size_t)n);
		const char *dot = strrchr(path, '.');
		if (kind == NULL && dot != NULL && (strcmp(dot, ".yaml") == 0 || strcmp(dot, ".yml") == 0)) {
			kind = "a scenario: `synod run SCENARIO -o FILE.h5` writes its results";
		}
		char what[120];
		snprintf(what, sizeof(what), "it is %s", kind ? kind : "not a synod result, or its beginning is damaged");
		return bad(error, path, what);
	}
	char *after;
	long version = strtol(found + SEAL_MAGIC_BYTES, &after, 10);
	if (*after == '\n' && version != RESULTS_FORMAT_VERSION) {
		results_fail(error, "cannot read %s: it has version %ld of the format; this synod reads versions 1 and %d",
			path, version, RESULTS_FORMAT_VERSION);
		return SEAL_BAD;
	}
	/* Compares the whole block, so that a change of any bit is detected. */
	if (seal_make(fd, expected) != 0) {
		return bad(error, path, strerror(errno));
	}
	if (n < SEAL_BYTES || memcmp(found, expected, SEAL_BYTES) != 0) {
		return bad(error, path,
			"it is damaged or incomplete, or another program has changed it or holds it open for writing; close it "
			"there, use a copy, or run the scenario again");
	}
	return SEAL_GOOD;
}

void results_digest(const char *path, char digest[33])
{
	static const char word[] = "\nxxh3-128 ";
	char seal[SEAL_BYTES + 1] = {0};
	digest[0] = '\0';
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0) {
		return;
	}
	const char *at = read_whole(fd, seal, SEAL_BYTES, 0) == SEAL_BYTES ? strstr(seal, word) : NULL;
	if (at != NULL && strncmp(seal, SEAL_MAGIC, SEAL_MAGIC_BYTES) == 0) {
		snprintf(digest, 33, "%.32s", at + strlen(word));
	}
	close(fd);
}
