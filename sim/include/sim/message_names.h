/* How fault rules and the options of traces select kinds of messages by their names. */
#ifndef SIM_MESSAGE_NAMES_H
#define SIM_MESSAGE_NAMES_H

#include "sim/types.h"

#include <string.h>

/* A pattern that ends with `*` matches all names with its beginning, such as `group-*` for one layer. */
static inline bool message_name_matches(const char *pattern, const char *name)
{
	const size_t n = strlen(pattern);
	if (n > 0 && pattern[n - 1] == '*') {
		return strncmp(pattern, name, n - 1) == 0;
	}
	return strcmp(pattern, name) == 0;
}

#endif
