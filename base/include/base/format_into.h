/* For functions that take arguments as printf does. */
#ifndef BASE_FORMAT_INTO_H
#define BASE_FORMAT_INTO_H

#include <stdarg.h>
#include <stdio.h>

/* Writes the calling function's `format` with the arguments that follow it into `out`, which has `size` bytes. */
#define FORMAT_INTO(out, size, format) \
	do { \
		va_list arguments; \
		va_start(arguments, format); \
		vsnprintf(out, size, format, arguments); \
		va_end(arguments); \
	} while (0)

#endif
