#include "unpack.h"

#include "base/memory.h"
#include "base/text_file.h"

#include <assert.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#define ZLIB_CONST
#include <zlib.h>

#define GZIP_ONLY 16 /* added to the size of the window */

/* Replaces *n by the size of the result, which ends with a further NUL. A file may consist of several packed parts. */
static char *inflated(const char *bytes, size_t *n, size_t bytes_max, char error[256])
{
	assert(bytes_max < UINT_MAX);
	z_stream stream = {.next_in = (const unsigned char *)bytes, .avail_in = (unsigned)*n};
	char *text = NULL;
	size_t capacity = 0, n_text = 0;
	int status = inflateInit2(&stream, MAX_WBITS + GZIP_ONLY);
	while (status == Z_OK && n_text <= bytes_max) {
		if (n_text == capacity) {
			capacity = capacity == 0 ? 4 * *n : 2 * capacity;
			capacity = capacity > bytes_max ? bytes_max + 1 : capacity;
			text = memory_resize(text, capacity + 1);
		}
		stream.next_out = (unsigned char *)text + n_text;
		stream.avail_out = (unsigned)(capacity - n_text);
		status = inflate(&stream, Z_NO_FLUSH);
		n_text = capacity - stream.avail_out;
		if (status == Z_STREAM_END && stream.avail_in > 0 && *stream.next_in != 0) {
			status = inflateReset(&stream);
		}
	}
	inflateEnd(&stream);
	if (n_text > bytes_max) {
		snprintf(error, 256, "is too large when it is unpacked: the limit is %zu MB", bytes_max / 1000000);
	} else if (status != Z_STREAM_END || text == NULL) {
		snprintf(error, 256, "is compressed with gzip, but damaged or incomplete: copy it again");
	} else {
		text[n_text] = '\0';
		*n = n_text;
		return text;
	}
	free(text);
	return NULL;
}

char *unpack_text(const char *path, size_t bytes_max, bool *is_unreadable, char error[256])
{
	size_t n;
	char *bytes = text_file_bytes(path, bytes_max, &n, is_unreadable, error);
	if (bytes != NULL && n > 2 && memcmp(bytes, "\x1f\x8b", 2) == 0) {
		char *packed = bytes;
		bytes = inflated(packed, &n, bytes_max, error);
		free(packed);
	}
	return bytes == NULL ? NULL : text_of_bytes(bytes, n, "save it as UTF-8, which Excel calls \"CSV UTF-8\"", error);
}
