/* See unstated_line.h. Merges the entries that lab/settings/unstated_keys.c has stored for each point. */
#include "analysis/unstated_line.h"

#include "base/memory.h"
#include "study_keys.h"

#include <stdlib.h>
#include <string.h>

#define KEYS_MAX 64
#define VALUES_MAX 3   /* of one key; dots stand for further ones */
#define COUNTS_MAX 100 /* the same for the numbers of attackers, which no column shows */
#define WORDS_BYTES 120

struct unstated_key {
	char name[WORDS_BYTES], values[COUNTS_MAX + 1][WORDS_BYTES];
	size_t n_values;
};

static void add_value(struct unstated_key keys[KEYS_MAX], const char *name, const char *value)
{
	const size_t n_max = strstr(name, "`count: f`") != NULL ? COUNTS_MAX : VALUES_MAX;
	struct unstated_key *key = keys;
	while (key < keys + KEYS_MAX && key->n_values > 0 && strcmp(key->name, name) != 0) {
		key++;
	}
	if (key == keys + KEYS_MAX || key->n_values > n_max) {
		return;
	}
	for (size_t i = 0; i < key->n_values; i++) {
		if (strcmp(key->values[i], value) == 0) {
			return;
		}
	}
	snprintf(key->name, WORDS_BYTES, "%s", name);
	snprintf(key->values[key->n_values], WORDS_BYTES, "%s", key->n_values < n_max ? value : "...");
	key->n_values++;
}

char *unstated_line(const struct frame *frame, const bool *omitted, bool with_backticks)
{
	struct unstated_key *keys = memory_zeroed(KEYS_MAX, sizeof(*keys));
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (frame->point[row] != row || (omitted != NULL && omitted[frame_point_number(frame, row)])) {
			continue;
		}
		const char *entry = frame_setting(frame, row, "summary.unstated");
		char name[WORDS_BYTES], value[WORDS_BYTES];
		for (const char *end; (end = strchr(entry, ';')) != NULL; entry = end + 1) {
			if (sscanf(entry, "%119[^=]=%119[^;]", name, value) == 2) {
				add_value(keys, name, value);
			}
		}
	}
	char *text;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	for (size_t k = 0; k < KEYS_MAX && keys[k].n_values > 0; k++) {
		fputs(k == 0 ? "" : "; ", out);
		for (const char *at = keys[k].name; *at != '\0'; at++) {
			if (*at != '`' || with_backticks) {
				fputc(*at, out);
			}
		}
		for (size_t i = 0; i < keys[k].n_values; i++) {
			fprintf(out, "%s %s", i == 0 ? "" : ",", keys[k].values[i]);
		}
	}
	fclose(out);
	free(keys);
	return text;
}
