/* Linear searches in short lists. */
#ifndef BASE_LIST_SEARCH_H
#define BASE_LIST_SEARCH_H

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

/* The index of the first text that equals `wanted`, or n if there is none. */
static inline size_t texts_find(const char *const *texts, size_t n, const char *wanted)
{
	size_t i = 0;
	while (i < n && strcmp(texts[i], wanted) != 0) {
		i++;
	}
	return i;
}

static inline bool texts_have(const char *const *texts, size_t n, const char *wanted)
{
	return texts_find(texts, n, wanted) < n;
}

/* The second text of the first pair that begins with `wanted`, or `otherwise`. */
static inline const char *texts_look_up(
	const char *const pairs[][2], size_t n, const char *wanted, const char *otherwise)
{
	for (size_t i = 0; i < n; i++) {
		if (strcmp(pairs[i][0], wanted) == 0) {
			return pairs[i][1];
		}
	}
	return otherwise;
}

static inline bool numbers_have(const uint32_t *numbers, size_t n, uint32_t wanted)
{
	size_t i = 0;
	while (i < n && numbers[i] != wanted) {
		i++;
	}
	return i < n;
}

#endif
