/* Splits a text in place. */
#ifndef BASE_TEXT_SPLIT_H
#define BASE_TEXT_SPLIT_H

#include <string.h>

/* Returns the part of `*rest` before the first of the separators, which may be empty, and moves `*rest` behind that
 * separator. After the last part, `*rest` is NULL, and further calls return NULL. */
static inline char *text_split(char **rest, const char *separators)
{
	char *part = *rest;
	if (part != NULL) {
		char *end = part + strcspn(part, separators);
		*rest = *end == '\0' ? NULL : end + 1;
		*end = '\0';
	}
	return part;
}

#endif
