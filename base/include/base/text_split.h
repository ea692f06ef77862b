/* Texts that consist of parts with separators between them. */
#ifndef BASE_TEXT_SPLIT_H
#define BASE_TEXT_SPLIT_H

#include <stdbool.h>
#include <string.h>

/* Returns the part of `*rest` before the first of the separators, which may be empty, and moves `*rest` behind that
 * separator, which it overwrites. After the last part, `*rest` is NULL, and further calls return NULL. */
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

/* Is `part` among the parts of the text? Blanks before a part are ignored, and so are empty parts. */
static inline bool text_has_part(const char *text, const char *separators, const char *part)
{
	while (*text != '\0') {
		text += strspn(text, " ");
		const size_t n = strcspn(text, separators);
		if (n > 0 && n == strlen(part) && strncmp(text, part, n) == 0) {
			return true;
		}
		text += n + strspn(text + n, separators);
	}
	return false;
}

static inline size_t text_count(const char *text, char separator)
{
	size_t n = 0;
	for (; *text != '\0'; text++) {
		n += *text == separator;
	}
	return n;
}

#endif
