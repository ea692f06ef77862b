/* One spelling of swept keys and their values, so that texts for people do not depend on how a scenario writes them. */
#ifndef BASE_SPELLING_H
#define BASE_SPELLING_H

#include <stdbool.h>
#include <stddef.h>

struct spelled {
	char text[4096];
};

/* Do the first `length` bytes of `text` name this key? `protocol.kind` and `protocol` name the same one. */
bool names_key(const char *text, size_t length, const char *key);
/* The key without a last word `kind`. */
struct spelled key_spelled(const char *key);
/* A value of the key, with each quantity written in one way: `0.01 s` and `10ms` become `10 ms`. Maps are ordered by
 * their keys. Names of cases, and values with quotes, stay as they are. The caller frees the text. */
char *value_spelled(const char *key, const char *value);

#endif
