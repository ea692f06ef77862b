#include "base/spelling.h"

#include "base/memory.h"
#include "base/quantity.h"
#include "base/sort_order.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static size_t key_name_length(const char *key, size_t length)
{
	const size_t n = strlen(".kind");
	return length > n && strncmp(key + length - n, ".kind", n) == 0 ? length - n : length;
}

bool names_key(const char *text, size_t length, const char *key)
{
	const size_t n = key_name_length(text, length);
	return n == key_name_length(key, strlen(key)) && strncmp(text, key, n) == 0;
}

struct spelled key_spelled(const char *key)
{
	struct spelled name;
	snprintf(name.text, sizeof(name.text), "%.*s", (int)key_name_length(key, strlen(key)), key);
	return name;
}

#define QUANTITY_BYTES 64

/* False: the word is no number with a unit. */
static bool respell_quantity(char word[QUANTITY_BYTES])
{
	struct quantity quantity;
	int64_t whole;
	double real;
	if (!quantity_split(word, &quantity) || quantity.unit[0] == '\0') {
		return false;
	}
	if (quantity_duration(word, &whole) == QUANTITY_FINE) {
		duration_print(whole, word, QUANTITY_BYTES);
	} else if (quantity_bytes(word, &whole) == QUANTITY_FINE) {
		bytes_print(whole, word, QUANTITY_BYTES);
	} else if (quantity_bandwidth(word, &real) == QUANTITY_FINE) {
		bandwidth_print(real, word, QUANTITY_BYTES);
	} else if (quantity_rate(word, &real) == QUANTITY_FINE && real >= 1) { /* `1 /h` has no short form in seconds */
		rate_print(real, word, QUANTITY_BYTES);
	} else if (quantity_percent(word, &real) == QUANTITY_FINE) {
		real_print(real, word, QUANTITY_BYTES);
	} else {
		return false;
	}
	return true;
}

#define ENTRIES_MAX 64

/* An entry of a map, such as "batch: 8". */
struct entry {
	const char *text;
	size_t length;
};

/* The entry ends at a comma or a closing bracket of its own map. */
static struct entry entry_at(const char *text)
{
	size_t n = 0;
	for (int depth = 0; text[n] != '\0' && (depth > 0 || strchr(",}]", text[n]) == NULL); n++) {
		if (strchr("{[", text[n]) != NULL) {
			depth++;
		} else if (strchr("}]", text[n]) != NULL) {
			depth--;
		}
	}
	return (struct entry){text, n};
}

static int compare_entries(const void *a, const void *b)
{
	const char *x = ((const struct entry *)a)->text, *y = ((const struct entry *)b)->text;
	const int by_kind = ORDER(strncmp(x, "kind:", 5) != 0, strncmp(y, "kind:", 5) != 0);
	return by_kind != 0 ? by_kind : strcmp(x, y);
}

/* Orders the entries after a map's brace by their keys, with `kind` first. The text keeps its length. */
static void sort_entries(char *inside)
{
	char *copy = must(strndup(inside, entry_at(inside - 1).length));
	struct entry entries[ENTRIES_MAX] = {entry_at(copy)};
	const char *end = copy + entries[0].length;
	size_t n = 1;
	for (; n < ENTRIES_MAX && strncmp(end, ", ", 2) == 0; n++) {
		entries[n] = entry_at(end + 2);
		end += 2 + entries[n].length;
	}
	sort_stable(entries, n, sizeof(*entries), compare_entries);
	for (size_t i = 0; i < n; i++) {
		if (i > 0) {
			*inside++ = ',';
			*inside++ = ' ';
		}
		memcpy(inside, entries[i].text, entries[i].length);
		inside += entries[i].length;
	}
	free(copy);
}

char *value_spelled(const char *key, const char *value)
{
	if (strcmp(key, "case") == 0 || strpbrk(value, "\"'") != NULL) {
		return memory_copy_text(value);
	}
	char *spelled;
	size_t n_bytes;
	FILE *out = must(open_memstream(&spelled, &n_bytes));
	while (*value != '\0') {
		const size_t n_signs = strspn(value, "{}[]:, "), length = n_signs > 0 ? n_signs : strcspn(value, "{}[]:,");
		char word[QUANTITY_BYTES];
		snprintf(word, sizeof(word), "%.*s", (int)length, value);
		if (length < sizeof(word) && respell_quantity(word)) {
			fputs(word, out);
		} else {
			fwrite(value, 1, length, out);
		}
		value += length;
	}
	fclose(out);
	for (char *brace = strchr(spelled, '{'); brace != NULL; brace = strchr(brace + 1, '{')) {
		sort_entries(brace + 1);
	}
	return spelled;
}
