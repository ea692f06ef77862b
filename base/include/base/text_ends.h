/* How a text begins and ends. */
#ifndef BASE_TEXT_ENDS_H
#define BASE_TEXT_ENDS_H

#include <stdbool.h>
#include <string.h>

/* The rest of a text that has this beginning; otherwise NULL. */
static inline const char *text_after(const char *text, const char *beginning)
{
	while (*beginning != '\0' && *text == *beginning) {
		text++;
		beginning++;
	}
	return *beginning == '\0' ? text : NULL;
}

static inline bool text_begins(const char *text, const char *beginning)
{
	return text_after(text, beginning) != NULL;
}

/* Does this ending follow at least one other character? */
static inline bool text_ends(const char *text, const char *ending)
{
	const size_t n = strlen(text), n_ending = strlen(ending);
	return n > n_ending && strcmp(text + n - n_ending, ending) == 0;
}

/* What follows the last dot of a file's name, or "" if it has no dot. */
static inline const char *path_ending(const char *path)
{
	const char *slash = strrchr(path, '/'), *dot = strrchr(slash == NULL ? path : slash, '.');
	return dot == NULL ? "" : dot + 1;
}

#endif
