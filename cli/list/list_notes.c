#include "list_notes.h"

#include <string.h>

static void print_declaration(const struct note_declaration *note)
{
	printf("  %-24s %s\n  %-24s %s priority", note->code, note->text, "", note_priority_name(note->priority));
	if (note->kpis == NULL) {
		printf("; the KPIs that it concerns depend on the case");
	} else if (note->kpis[0] != '\0') {
		printf("; concerns `%s`", note->kpis);
	}
	printf("\n");
}

void list_notes(void)
{
	for (int is_on_sweep = 0; is_on_sweep <= 1; is_on_sweep++) {
		printf("notes on %s\n\n", is_on_sweep ? "a sweep" : "a run");
		for (const struct note_declaration *note = declared_notes; note->code != NULL; note++) {
			if (note->is_on_sweep == (bool)is_on_sweep) {
				print_declaration(note);
			}
		}
		printf("\n");
	}
}

bool list_note(const char *code)
{
	const struct note_declaration *note = strchr(code, ' ') == NULL ? note_declared(code) : NULL;
	if (note != NULL) {
		printf("notes\n\n");
		print_declaration(note);
		printf("\n");
	}
	return note != NULL;
}

void note_json_members(struct json *json, const char *code, const char *words)
{
	json_text(json, "priority", note_priority_name(note_priority_of(code)));
	json_begin(json, "kpis", '[');
	for (words += strspn(words, " "); *words != '\0'; words += strspn(words, " ")) {
		const size_t n = strcspn(words, " ");
		if (memchr(words, '=', n) == NULL) {
			json_text(json, NULL, PHRASE("%.*s", (int)n, words));
		}
		words += n;
	}
	json_end(json, ']');
}

void notes_print_json(const struct note_list *notes)
{
	struct json json = {.out = stdout};
	json_begin(&json, NULL, '[');
	for (size_t i = 0; i < notes->n; i++) {
		const char *record = notes->all[i].record;
		const size_t n = strcspn(record, " ");
		json_begin(&json, NULL, '{');
		json_text(&json, "code", PHRASE("%.*s", (int)n, record));
		note_json_members(&json, record, record + n);
		json_text(&json, "text", notes->all[i].text);
		json_end(&json, '}');
	}
	json_end(&json, ']');
	putchar('\n');
}
