#include "base/note_list.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SEPARATOR " | "
#define NO_ROOM "the run has further notes, for which there is no room"

static bool take_next(const char **list, char *out, size_t size)
{
	if (**list == '\0') {
		return false;
	}
	const char *end = strstr(*list, SEPARATOR);
	const size_t length = end == NULL ? strlen(*list) : (size_t)(end - *list);
	snprintf(out, size, "%.*s", (int)length, *list);
	*list += end == NULL ? length : length + strlen(SEPARATOR);
	return true;
}

bool note_list_next(const char **list, char note[NOTE_BYTES])
{
	return take_next(list, note, NOTE_BYTES);
}

bool note_list_has(const char *list, const char *note)
{
	char known[NOTE_BYTES];
	while (note_list_next(&list, known)) {
		if (strcmp(known, note) == 0) {
			return true;
		}
	}
	return false;
}

void note_list_add(char *list, size_t size, const char *more)
{
	const size_t reserve = sizeof(SEPARATOR SEPARATOR NO_ROOM);
	assert(size >= NOTE_BYTES + reserve);
	char note[NOTE_BYTES];
	while (note_list_next(&more, note) && !note_list_has(list, NO_ROOM)) {
		const size_t length = strlen(list);
		if (note[0] != '\0' && !note_list_has(list, note)) {
			const bool fits = length + strlen(note) + reserve <= size;
			snprintf(list + length, size - length, "%s%s", length > 0 ? SEPARATOR : "", fits ? note : NO_ROOM);
		}
	}
}

bool note_record_next(const char **list, const char **records, struct note_record *note)
{
	if (!note_list_next(list, note->text)) {
		return false;
	}
	if (take_next(records, note->words, sizeof(note->words))) {
		return true;
	}
	char *end = stpcpy(note->words, "remark");
	for (const char *at = note->text; (at = strchr(at, '`')) != NULL; at++) {
		const int n = (int)strspn(at + 1, "abcdefghijklmnopqrstuvwxyz0123456789_");
		if (n > 0 && at[n + 1] == '`') {
			end += snprintf(end, (size_t)n + 2, " %.*s", n, at + 1);
		}
	}
	return true;
}

void note_records_add(char *records, size_t size, const char *words)
{
	const size_t length = strlen(records);
	assert(length < size);
	snprintf(records + length, size - length, "%s%s", length > 0 ? SEPARATOR : "", words);
}

bool note_concerns(const struct note_record *note, const char *kpi)
{
	return words_have(note->words + strcspn(note->words, " "), kpi);
}

bool notes_are_alike(const struct note_record *a, const struct note_record *b)
{
	const char *example = strstr(a->words, " example=");
	return strncmp(a->text, b->text, example == NULL ? NOTE_BYTES : strtoul(strchr(example, '=') + 1, NULL, 10)) == 0;
}

bool words_have(const char *words, const char *word)
{
	const size_t n = strlen(word);
	for (const char *at = words; n > 0 && (at = strstr(at, word)) != NULL; at++) {
		if ((at == words || at[-1] == ' ') && (at[n] == '\0' || at[n] == ' ' || at[n] == '=')) {
			return true;
		}
	}
	return false;
}
