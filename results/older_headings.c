/* See older_headings.h. */
#include "older_headings.h"

#include "base/memory.h"
#include "base/note_list.h"
#include "base/other_names.h"
#include "base/text_ends.h"

#include <stdio.h>
#include <string.h>

/* The terms are the retired headings in the form that is_term reads. The last member is the heading of release 2.0. */
static const struct retired_heading {
	const char *terms, *kpi, *heading;
} headings[] = {{"attackersseat", "seats_of_attackers", "peak bad seats %"}, {"lost", "blocks_lost", "blocks lost"},
	{"givenup", "views_given_up", "views given up"}, {"leader", "leader_changes", "leader changes"},
	{"intime|servedintime", "served_in_time", "time with none late"},
	{"liesaccepted", "false_accept_rate", "attacks accepted"},
	{"falsealarm", "false_alarms_per_1000", "false alarms/1000 items"}};
#define HEADINGS (sizeof(headings) / sizeof(*headings))

#define QUOTES "\"'"
#define NUMBERS_OF_LOOKS 7 /* before the heading in a setting `summary.looks`; see kpi_stored_looks */

/* A module's KPI may be called `lost`, and a name takes precedence over a heading. */
unsigned older_headings_of(const struct table_schema *runs)
{
	unsigned retired = 0;
	for (size_t i = 0; runs != nullptr && i < HEADINGS; i++) {
		bool is_name = false;
		for (size_t k = 0; k < runs->n_columns; k++) {
			const char *name = runs->columns[k].name;
			is_name |= strcmp(name, headings[i].kpi) != 0 && is_term(name, headings[i].terms);
		}
		if (!is_name && schema_find(runs, headings[i].kpi) >= 0) {
			retired |= 1U << i;
		}
	}
	return retired;
}

static bool begins_key(const char *text, const char *at)
{
	while (at > text && strchr(" " QUOTES, at[-1]) != nullptr) {
		at--;
	}
	return at == text || strchr("{,-.\n", at[-1]) != nullptr;
}

/* Returns the value if a key `kpi` or the option --y begins at this place, and otherwise nullptr. */
static const char *value_of_kpi(const char *text, const char *at)
{
	const char *rest = at == text ? text_after(at, "--y") : nullptr;
	if (rest == nullptr && text_begins(at, "kpi") && begins_key(text, at)) {
		rest = at + strlen("kpi");
		rest += strspn(rest, " " QUOTES);
	}
	if (rest == nullptr || *rest == '\0' || strchr(":=\t", *rest) == nullptr) {
		return nullptr;
	}
	return rest + 1 + strspn(rest + 1, " " QUOTES);
}

/* Returns the heading if the setting with the looks of this KPI begins at this place, and otherwise nullptr. */
static const char *heading_in_looks(const char *at, const char *kpi)
{
	const char *rest = text_after(at, "\nsummary.looks.");
	rest = rest == nullptr ? nullptr : text_after(rest, PHRASE("%s\t", kpi));
	for (int i = 0; rest != nullptr && i < NUMBERS_OF_LOOKS; i++) {
		rest = text_after(rest + strcspn(rest, " \t\n"), " ");
	}
	return rest;
}

/* The length of the value without its closing quote, if it is this heading. Otherwise 0. */
static size_t match(const char *value, const struct retired_heading *heading)
{
	size_t n = value == nullptr ? 0 : strcspn(value, "[]{},#\t\r\n");
	while (n > 0 && strchr(" " QUOTES, value[n - 1]) != nullptr) {
		n--;
	}
	return n > 0 && is_term(PHRASE("%.*s", (int)n, value), heading->terms) ? n : 0;
}

/* Copies the text from `at` up to the end of a heading, if a key with one begins there. Returns the bytes that it has read. */
static size_t copy_replaced(const char *text, const char *at, const struct retired_heading *heading, FILE *out)
{
	const char *stored = heading_in_looks(at, heading->kpi);
	const char *value = stored != nullptr ? stored : value_of_kpi(text, at);
	const size_t n = match(value, heading);
	if (n == 0) {
		return 0;
	}
	fprintf(out, "%.*s%s", (int)(value - at), at, stored != nullptr ? heading->heading : heading->kpi);
	return (size_t)(value - at) + n;
}

char *older_headings_replace(unsigned retired, const char *text)
{
	char *copy = nullptr;
	size_t n_bytes;
	FILE *out = must(open_memstream(&copy, &n_bytes));
	for (const char *at = text; *at != '\0';) {
		size_t n_read = 0;
		for (size_t i = 0; i < HEADINGS && n_read == 0; i++) {
			n_read = (retired >> i & 1) != 0 ? copy_replaced(text, at, &headings[i], out) : 0;
		}
		if (n_read == 0) {
			n_read = 1 + strcspn(at + 1, "k\n"); /* up to the next possible key */
			fwrite(at, 1, n_read, out);
		}
		at += n_read;
	}
	fclose(out);
	return must(copy);
}
