/* Reads a text file that may be compressed with gzip. */
#ifndef TABLES_UNPACK_H
#define TABLES_UNPACK_H

#include <stddef.h>

/* Like text_read. The limit also holds for the unpacked text. text_file_bytes sets `is_unreadable`. */
char *unpack_text(const char *path, size_t bytes_max, bool *is_unreadable, char error[256]);

#endif
