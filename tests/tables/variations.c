/* Seeded variations of a small table. A change to this file gives other tables, whose readings must be stored anew. */
#include "made_table.h"
#include "reading.h"

#include <assert.h>
#include <string.h>

static const char *const cells[] = {"", "", "", "0", "0", "1", "1", "2", "3", "4", "-1", "0.5", "1.0", "1.50", "10",
	"99", "-999", "1.234", "\"1,234\"", "\"1,5\"", "1,5", "1 234", "1e3", "1e12", "9007199254740992", "1700000000",
	"NA", "n/a", "none", "-", "inf", "a", "A", "b", "cat", "Cat", "yes", "no", "true", "v0", "v1", "5 ms", "2 s",
	"3 kg", "50%", "$5", "5a", "1.2M", "(3)", "2 stars", "ms", "s", "kg", "g", "°C", "NTU", "total", "mean", "#1",
	"#N/A", "\"a b\"", " 7 ", "−2", "2026-01-02", "01/02/2026", "10:30:00"};
static const char *const headings[] = {"", "x", "y", "v", "g", "id", "name", "index", "rank", "count", "n", "item",
	"task", "source", "sender", "worker", "value", "truth", "gold", "label", "class", "time", "date", "timestamp",
	"unit", "score", "sd", "variance", "stake", "age", "weight", "validator", "node", "delay", "rtt", "version",
	"jitter", "Unnamed: 0", "0", "1", "50%"};
static const char *const endings[] = {" (ms)", " (s)", "_s", "_kg", " (g)", " (kg)", " (%)", " (foo)", " ms", " kg",
	" °C", "%", ".0", ".5", "00", "k", "s"};
static const char *const rows[] = {"\n", "\n", "# a remark\n", "#remark\n", "#a,b\n", "# x,y\n", "Our survey\n",
	"runs,5\n", "total,9\n", "mean,2,3\n", "ms,ms\n", ",kg,kg\n", "-,-\n", ",,\n", "a,b\n", "a,b,c\n", "1,2\n",
	"1,2,3\n", "7\n"};
static const char *const ways[][2] = {{"table", "any gaps"}, {"table", "any gaps times"}, {"table", ""},
	{"table", "texts gaps"}, {"table", "rows"}, {"delays", ""}, {"power", ""}, {"arrivals", ""}, {"labels", ""},
	{"links", ""}, {"eval", "items"}, {"eval", "senders"}, {"stats", ""}, {"readings", ""}};

/* Puts the piece in the place of n bytes. */
static void replace(char *at, size_t n, const char *piece)
{
	const size_t n_new = strlen(piece);
	memmove(at + n_new, at + n, strlen(at + n) + 1);
	for (size_t i = 0; i < n_new; i++) {
		at[i] = piece[i];
	}
}

static size_t n_in_row(const char *row)
{
	return strcspn(row, "\n\f");
}

static char *next_row(char *row)
{
	row += n_in_row(row);
	return row + (*row != '\0');
}

static char *any_row(char *text)
{
	size_t n = 0;
	for (char *row = text; *row != '\0'; row = next_row(row)) {
		n++;
	}
	for (size_t i = n == 0 ? 0 : below(n); i > 0; i--) {
		text = next_row(text);
	}
	return text;
}

/* The cell in this column, or the last one of a shorter row. ends[0] is the separator. */
static char *cell_in(char *row, size_t column, const char *ends)
{
	for (size_t i = 0; i < column && row[strcspn(row, ends)] == ends[0]; i++) {
		row += strcspn(row, ends) + 1;
	}
	return row;
}

static void vary_character(char *text)
{
	static const char *const signs[] = {"", "", "", "0", "1", "2", "9", " ", ".", ",", ":", "-", "+", "/", "(", ")",
		"e", "s", "T", "a", "z", "M", "%", "'", "_", "\""};
	char *at = text + below(strlen(text) + 1);
	if (*at >= '0' && *at <= '9' && below(3) > 0) {
		*at = (char)('0' + (*at - '0' + (below(2) == 0 ? 1 : 9)) % 10);
	} else if ((unsigned char)*at < 0x80) {
		const size_t n = *at == '\0' ? 0 : below(2);
		replace(at, n, ANY(signs));
	}
}

static void vary_rows(char *text, char separator)
{
	char *row = any_row(text), piece[200];
	const size_t n = n_in_row(row) + (row[n_in_row(row)] == '\n'), kind = below(6);
	snprintf(piece, sizeof(piece), "%.*s\n", (int)n_in_row(row), row);
	if (kind < 3) { /* the row is removed, or it moves */
		replace(row, n, "");
	} else if (kind > 3) {
		snprintf(piece, sizeof(piece), "%s", ANY(rows));
		for (char *at = strchr(piece, ','); at != NULL; at = strchr(at + 1, ',')) {
			*at = separator;
		}
	}
	if (kind >= 2) {
		replace(below(4) == 0 ? text + strlen(text) : any_row(text), 0, piece);
	}
}

/* Removes the column, fills it, or gives its cells an ending. */
static void vary_column(char *text, size_t column, const char *ends)
{
	const size_t kind = below(3);
	const char *piece = kind == 1 ? ANY(cells) : ANY(endings);
	for (char *row = kind == 0 ? text : next_row(text); *row != '\0'; row = next_row(row)) {
		char *cell = cell_in(row, column, ends);
		const size_t n = strcspn(cell, ends);
		if (kind == 0) {
			replace(cell - (cell > row), n + (cell > row || cell[n] == ends[0]), "");
		} else {
			replace(kind == 1 ? cell : cell + n, kind == 1 ? n : 0, piece);
		}
	}
}

static void vary_table(char *text)
{
	const char *found = strpbrk(text, strchr(text, ';') != NULL ? ";" : ",\t|");
	const char ends[] = {found == NULL ? ',' : *found, '\n', '\f', '\0'}, separator = ";;\t| "[below(5)];
	const size_t column = below(4), kind = below(16);
	char *cell = cell_in(kind < 3 ? text : any_row(text), column, ends), piece[100];
	const size_t n = strcspn(cell, ends);
	if (kind < 2) {
		replace(cell, n, ANY(headings));
	} else if (kind < 4) {
		replace(cell + n, 0, ANY(endings));
	} else if (kind < 7) {
		replace(cell, n, ANY(cells));
	} else if (kind == 7) {
		const char *other = cell_in(any_row(text), column, ends);
		snprintf(piece, sizeof(piece), "%.*s", (int)strcspn(other, ends), other);
		replace(cell, n, piece);
	} else if (kind < 10) {
		vary_character(text);
	} else if (kind < 14) {
		vary_rows(text, ends[0]);
	} else if (kind == 14) {
		vary_column(text, column, ends);
	} else {
		for (char *at = strchr(text, ends[0]); at != NULL; at = strchr(at + 1, ends[0])) {
			*at = separator;
		}
	}
}

void sample_vary(struct sample *sample, uint64_t variation)
{
	const bool is_table = strcmp(sample->way, "cell") != 0 && strcmp(sample->way, "heading") != 0;
	if (strcmp(sample->way, "generated") == 0) {
		static struct made_table made;
		FILE *out = fmemopen(sample->text, sizeof(sample->text), "w");
		make_table(&made, variation);
		write_table(out, &made);
		fclose(out);
		sample->way = variation % 4 == 0 ? "readings" : "table";
		sample->arguments = variation % 4 == 0 ? "" : "any gaps";
		return;
	}
	assert(strlen(sample->text) < TABLE_BYTES / 4);
	uint64_t seed = variation;
	for (const char *at = sample->text; *at != '\0'; at++) {
		seed = 31 * seed + (unsigned char)*at;
	}
	draws_begin(seed);
	for (size_t n = variation == 0 ? 0 : 1 + below(is_table ? 3 : 2); n > 0; n--) {
		(is_table ? vary_table : vary_character)(sample->text);
	}
	if (is_table && variation > 0 && below(4) == 0) {
		const char *const *way = ANY(ways);
		sample->way = way[0];
		sample->arguments = way[1];
	}
}
