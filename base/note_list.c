#include "base/note_list.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define SEPARATOR " | "
#define NO_ROOM "the run has further notes, for which there is no room"

bool note_list_next(const char **list, char note[NOTE_BYTES])
{
	if (**list == '\0') {
		return false;
	}
	const char *end = strstr(*list, SEPARATOR);
	const size_t length = end == NULL ? strlen(*list) : (size_t)(end - *list);
	snprintf(note, NOTE_BYTES, "%.*s", (int)length, *list);
	*list += end == NULL ? length : length + strlen(SEPARATOR);
	return true;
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
