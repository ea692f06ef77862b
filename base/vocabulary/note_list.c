#include "base/format_into.h"
#include "base/note_list.h"

#include "base/memory.h"
#include "base/notice.h"
#include "base/related_kpis.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#define SEPARATOR " | "
#define FOREIGN_NOTES_MAX 24
#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789_"

const struct note_declaration *note_declared(const char *record)
{
	const size_t n = strcspn(record, " ");
	for (const struct note_declaration *declared = declared_notes; declared->code != NULL; declared++) {
		if (strncmp(declared->code, record, n) == 0 && declared->code[n] == '\0') {
			return declared;
		}
	}
	return NULL;
}

enum note_priority note_priority_of(const char *record)
{
	const struct note_declaration *declared = note_declared(record);
	return declared == NULL ? NOTE_NORMAL : declared->priority;
}

const char *note_priority_name(enum note_priority priority)
{
	static const char *const names[] = {[NOTE_LOW] = "low", [NOTE_NORMAL] = "normal", [NOTE_HIGH] = "high"};
	return names[priority];
}

struct note_phrase note_phrase(const char *format, ...)
{
	struct note_phrase phrase;
	FORMAT_INTO(phrase.text, sizeof(phrase.text), format);
	return phrase;
}

static void extend(char text[NOTE_BYTES], const char *more)
{
	const size_t length = strlen(text), n = strnlen(more, NOTE_BYTES - 1 - length);
	memcpy(text + length, more, n);
	text[length + n] = '\0';
}

struct note_record note_make(const char *kpis, const char *const *code_and_phrases)
{
	const struct note_declaration *declared = note_declared(code_and_phrases[0]);
	assert(declared != NULL);
	assert((kpis == NULL) != (declared->kpis == NULL));
	struct note_record note = {"", ""};
	const char *const *phrase = code_and_phrases + 1, *rest = declared->text;
	uint64_t variant = 0;
	for (const char *at = rest; (at = strchr(at, '{')) != NULL; at++) {
		const int n = (int)strspn(at + 1, NAME_CHARACTERS);
		if (at[n + 1] != '}') {
			continue; /* an example in YAML */
		}
		assert(*phrase != NULL);
		if (declared->variant != NULL && words_have(declared->variant, PHRASE("%.*s", n, at + 1))) {
			variant = XXH3_64bits_withSeed(*phrase, strlen(*phrase), variant);
		}
		extend(note.text, PHRASE("%.*s%s", (int)(at - rest), rest, *phrase++));
		rest = at + n + 2;
	}
	assert(*phrase == NULL);
	extend(note.text, rest);
	kpis = kpis == NULL ? declared->kpis : kpis;
	extend(note.words, PHRASE("%s%s%.900s", declared->code, kpis[0] == '\0' ? "" : " ", kpis));
	if (declared->variant != NULL) {
		extend(note.words, PHRASE(" variant=%08x", (unsigned)(uint32_t)variant));
	}
	return note;
}

static struct note_phrase record_of_remark(const char *text)
{
	struct note_phrase record = {"remark"};
	for (const char *at = text; (at = strchr(at, '`')) != NULL; at++) {
		const int n = (int)strspn(at + 1, NAME_CHARACTERS);
		if (n > 0 && at[n + 1] == '`') {
			extend(record.text, PHRASE(" %.*s", n, at + 1));
		}
	}
	return record;
}

/* A copy for one line of a result file. */
static char *copy_as_line(const char *text)
{
	char *copy = memory_copy_text(text);
	for (char *at = copy; (at = strchr(at, '\n')) != NULL;) {
		*at = ' ';
	}
	return copy;
}

static bool has_text(const struct note_list *list, const char *text)
{
	size_t i = 0;
	while (i < list->n && strcmp(list->all[i].text, text) != 0) {
		i++;
	}
	return i < list->n;
}

static void append(struct note_list *list, const char *record, const char *text)
{
	list->all = memory_grow(list->all, sizeof(*list->all), list->n + 1, &list->capacity);
	list->all[list->n++] = (struct listed_note){copy_as_line(record), copy_as_line(text)};
}

static void say_there_is_no_room(struct note_list *list)
{
	const struct note_record note = NOTE("dropped-notes",
		"the run has further notes, which were dropped because a result file can store only a limited number of "
		"notes for each run. Resolve the notes above to see the others");
	if (!has_text(list, note.text)) {
		append(list, note.words, note.text);
	}
}

void note_list_add(struct note_list *list, const char *record, const char *text)
{
	char *line = copy_as_line(text);
	if (line[0] != '\0' && !has_text(list, line)) {
		const bool has_code = record != NULL && record[0] != '\0';
		const bool is_foreign = !has_code || note_declared(record) == NULL;
		list->n_foreign += is_foreign;
		if (is_foreign && list->n_foreign > FOREIGN_NOTES_MAX) {
			say_there_is_no_room(list);
		} else {
			append(list, has_code ? record : record_of_remark(line).text, line);
		}
	}
	free(line);
}

void note_list_put(struct note_list *list, struct note_record note)
{
	note_list_add(list, note.words, note.text);
}

void note_list_remove(struct note_list *list, size_t at)
{
	assert(at < list->n);
	free(list->all[at].record);
	free(list->all[at].text);
	memmove(list->all + at, list->all + at + 1, (list->n - at - 1) * sizeof(*list->all));
	list->n--;
}

void note_list_drop(struct note_list *list)
{
	assert(list->n > 0);
	struct listed_note *least = list->all, *end = list->all + list->n;
	for (struct listed_note *note = list->all; note < end; note++) {
		least = note_priority_of(note->record) <= note_priority_of(least->record) ? note : least;
	}
	note_list_remove(list, (size_t)(least - list->all));
}

void note_list_finish(struct note_list *list)
{
	for (size_t i = 0; i < list->n; i++) {
		free(list->all[i].record);
		free(list->all[i].text);
	}
	free(list->all);
	*list = (struct note_list){0};
}

/* Appends an entry. A bar that begins a word gets a backslash, and so separates nothing. False: it does not fit. */
static bool append_entry(char *column, size_t size, const char *entry)
{
	size_t n = strlen(column);
	n += (size_t)snprintf(column + n, size - n, "%s", n == 0 ? "" : SEPARATOR);
	for (size_t i = 0; entry[i] != '\0' && i < NOTE_BYTES - 1; i++) {
		if (n + 2 >= size) {
			return false;
		}
		if (entry[i] == '|' && (i == 0 || entry[i - 1] == ' ')) {
			column[n++] = '\\';
		}
		column[n++] = entry[i];
	}
	column[n] = '\0';
	return true;
}

static bool take_entry(const char **column, char entry[NOTE_BYTES])
{
	const char *start = *column, *separator = strstr(start, SEPARATOR);
	const char *end = separator == NULL ? start + strlen(start) : separator;
	size_t n = 0;
	for (const char *at = start; at < end && n < NOTE_BYTES - 1; at++) {
		if (strncmp(at, "\\|", 2) != 0 || (at > start && at[-1] != ' ')) {
			entry[n++] = *at;
		}
	}
	entry[n] = '\0';
	*column = separator == NULL ? end : end + strlen(SEPARATOR);
	return *start != '\0';
}

void note_list_store(struct note_list *list, char texts[NOTE_LIST_BYTES], char records[NOTE_LIST_BYTES / 2])
{
	for (bool is_cut = false;; is_cut = true) {
		bool fits = true;
		texts[0] = records[0] = '\0';
		for (size_t i = 0; i < list->n && fits; i++) {
			fits = append_entry(texts, NOTE_LIST_BYTES, list->all[i].text) &&
				append_entry(records, NOTE_LIST_BYTES / 2, list->all[i].record);
		}
		if (fits) {
			return;
		}
		note_list_drop(list);
		if (!is_cut) {
			say_there_is_no_room(list);
		}
	}
}

bool note_record_next(const char **texts, const char **records, struct note_record *note)
{
	if (!take_entry(texts, note->text)) {
		return false;
	}
	if (!take_entry(records, note->words)) {
		snprintf(note->words, sizeof(note->words), "%s", record_of_remark(note->text).text);
	}
	return true;
}

char *note_list_lines(const struct note_list *list, bool of_records)
{
	char *lines;
	size_t n_bytes;
	FILE *out = must(open_memstream(&lines, &n_bytes));
	for (size_t i = 0; i < list->n; i++) {
		fprintf(out, "%s\n", of_records ? list->all[i].record : list->all[i].text);
	}
	fclose(out);
	return lines;
}

/* Copies the next line, which the caller frees. */
static char *take_line(const char **lines)
{
	const size_t n = strcspn(*lines, "\n");
	char *line = must(strndup(*lines, n));
	*lines += n + strspn(*lines + n, "\n");
	return line;
}

void note_list_read_lines(struct note_list *list, const char *texts, const char *records)
{
	records = records == NULL ? "" : records;
	while (*texts != '\0') {
		char *text = take_line(&texts), *record = take_line(&records);
		append(list, record[0] == '\0' ? record_of_remark(text).text : record, text);
		free(text);
		free(record);
	}
}

void note_list_print(struct note_list *list, FILE *out)
{
	for (size_t i = 0; i < list->n; i++) {
		fprintf(out, "\n%s%s\n", NOTICE_LABEL("note: ", NOTICE_NOTE, list->all[i].record), list->all[i].text);
	}
	note_list_finish(list);
}

bool note_concerns(const struct note_record *note, const char *kpi)
{
	return words_concern_kpi(note->words + strcspn(note->words, " "), kpi);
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
