/* Works through a file of small tables and requests, such as worked/statistics.txt. Of each answer, it compares all numbers,
 * the number of lines, and the words that carry a conclusion, so that a sentence can be reworded. If an answer differs, the test
 * prints it, and writes the file with the present answers to NAME.found.
 *
 *     table 3 4              begins a table of 3 points with 4 replications each
 *     scenario TEXT          adds a line to its scenario
 *     key NAME[:UNIT] A B C  a swept key, with a value for each point
 *     kpi NAME 1 2 - 4*9     a value for each run; `-` is NaN, `4*9` is nine times 4, and `/` is ignored
 *     verdict c unsafe x     for each run; `c` is completed, and `x` is a missing run
 *     seed 100               the seed of the first replication
 *     identical yes no       for each point, whether its replications have the same digest
 *     theory, error          for each point, the theoretical value and its standard error
 *     items                  the latencies of the next run's items, which arrive once a second
 *
 * A list that is too short is repeated. The requests are `stats KPI OPTION...` and
 * `plot KIND OPTION...`. The indented lines after a request are its answer. */
#include "sweep_file.h"

#include "base/text.h"
#include "runs/frame.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LISTS_MAX 24
#define WORDS_MAX 1200
#define FILES_KEPT 3

static const char conclusions[] =
	" no not none null only too few fewer more less lower higher lowest highest largest smallest upper above below equal equally"
	" identical different differ differs same opposite significantly undefined independent pairs rows runs values median mean"
	" difference corrected correlated averaged rounded validators clients left outside unclear contradict contradictory found"
	" never always partly beyond rises falls grew fell changed well rejects reject needs nothing cannot all any far hide short"
	" queue condition verdict completed unsafe stalled unanswered answered exclude biased together zip depends detectable tell"
	" random crash crashes others exponent slope factor intercept logarithms points point ms kg share percentage and or"
	" Holm Hodges Welch Wilcoxon Mann McNemar Fisher Friedman Cochran Kruskal ANOVA Tukey Wilson BCa Newcombe logit Student NaN"
	" averaged Points Dotted only Latencies Costs Runs With logscale protocol raft pbft paxos hotstuff honest lying case mae ";

struct list {
	const char *kind, *name, *unit;
	size_t n;
	const char *words[WORDS_MAX];
};

static struct {
	size_t n_points, n_replications, n_lists, n_files;
	char scenario[2000], paths[FILES_KEPT][256]; /* the newest file is the last */
	struct list lists[LISTS_MAX];
	bool is_written;
} table;

static double number_of(const char *word)
{
	return strcmp(word, "-") == 0 ? (double)NAN : strtod(word, NULL);
}

static const char *word_at(const struct list *list, size_t i)
{
	return list->words[i % list->n];
}

static const char *word_of(const char *kind, size_t i, const char *otherwise)
{
	for (const struct list *list = table.lists; list < table.lists + table.n_lists; list++) {
		otherwise = strcmp(list->kind, kind) == 0 ? word_at(list, i) : otherwise;
	}
	return otherwise;
}

/* Continues strtok. */
static void add_list(const char *kind)
{
	assert_true(table.n_lists < LISTS_MAX);
	struct list *list = &table.lists[table.n_lists++];
	*list = (struct list){.kind = kind, .unit = ""};
	if (kind[0] == 'k') {
		char *name = strtok(NULL, " "), *colon = strchr(name, ':');
		list->name = name;
		if (colon != NULL) {
			*colon = '\0';
			list->unit = colon + 1;
		}
	}
	for (char *word; (word = strtok(NULL, " ")) != NULL;) {
		char *star = strchr(word, '*');
		for (long n = star == NULL ? strcmp(word, "/") != 0 : strtol(star + 1, NULL, 10); n > 0; n--) {
			assert_true(list->n < WORDS_MAX);
			list->words[list->n++] = word;
		}
		word[strcspn(word, "*")] = '\0';
	}
}

/* The values of a key give its type, and the name of a KPI gives its unit. */
static struct column column_of(const struct list *list)
{
	struct column column = {list->name, COLUMN_REAL, list->unit, "", NULL, SORT_VALUE};
	if (strcmp(list->kind, "key") == 0) {
		column.type = list->unit[0] == '\0' ? COLUMN_INT : COLUMN_REAL;
		for (size_t i = 0; i < list->n; i++) {
			column.type = strchr(list->words[i], '.') != NULL ? COLUMN_REAL : column.type;
		}
		column.type = strspn(list->words[0], "-0123456789") == 0 ? COLUMN_STRING : column.type;
	} else if (strstr(list->name, "_per_s") != NULL) {
		column.unit = "1/s";
		column.more_is_better = true;
	} else if (strcmp(list->name + strlen(list->name) - 2, "_s") == 0) {
		column.unit = "s";
		column.sort = SORT_TIME;
	} else if (strstr(list->name, "_rate") != NULL) {
		column = (struct column){list->name, COLUMN_REAL, "share", "", NULL, SORT_SHARE, "items"};
	} else if (strstr("items unanswered anomalies attackers tolerated", list->name) != NULL) {
		column.sort = SORT_COUNT;
	}
	return column;
}

/* Writes the columns and the cells of a run, and returns their number. */
static size_t read_run(size_t run, struct column *columns, union cell *cells)
{
	const size_t point = run / table.n_replications, replication = run % table.n_replications;
	const size_t numbers[] = {run, point, replication, replication + strtoul(word_of("seed", run, "1"), NULL, 10)};
	size_t n = 0;
	for (; n < 4; n++) {
		columns[n] = (struct column){(const char *[]){"run", "point", "replication", "seed"}[n], COLUMN_INT, "", ""};
		cells[n].integer = (int64_t)numbers[n];
	}
	for (int is_key = 1; is_key >= 0; is_key--) {
		for (const struct list *list = table.lists; list < table.lists + table.n_lists; list++) {
			if (strcmp(list->kind, is_key ? "key" : "kpi") != 0) {
				continue;
			}
			const char *word = word_at(list, is_key ? point : run);
			columns[n] = column_of(list);
			cells[n] = columns[n].type == COLUMN_STRING ? (union cell){.string = word}
				: columns[n].type == COLUMN_INT         ? (union cell){.integer = strtol(word, NULL, 10)}
														: (union cell){.real = number_of(word)};
			n++;
		}
		for (int i = 0; i < 2 * is_key; i++, n++) {
			columns[n] = (struct column){i == 0 ? "verdict" : "verdict_reason", COLUMN_STRING, "", ""};
			const char *verdict = word_of("verdict", run, "c");
			cells[n].string = i > 0 ? "" : strcmp(verdict, "c") == 0 ? "completed" : verdict;
		}
	}
	columns[n] = (struct column){"digest", COLUMN_STRING, "", ""};
	cells[n].string = strcmp(word_of("identical", point, "no"), "yes") == 0 ? "same" : "";
	return n + 1;
}

static void add_items(size_t run, struct block *block, const struct table_schema *schema)
{
	for (size_t i = 0, n_seen = 0; i < table.n_lists; i++) {
		const struct list *list = &table.lists[i];
		const bool is_own = strcmp(list->kind, "items") == 0 && n_seen++ == run;
		for (size_t k = 0; is_own && k < list->n; k++) {
			block_append(block, schema,
				(union cell[]){
					{.integer = (int64_t)run}, {.real = (double)k}, {.real = (double)k + number_of(list->words[k])}});
		}
	}
}

static bool is_missing(size_t run)
{
	return strcmp(word_of("verdict", run, ""), "x") == 0;
}

static const char *table_path(void)
{
	static const struct column of_items[] = {
		{"run", COLUMN_INT, "", ""}, {"arrived_s", COLUMN_REAL, "s", ""}, {"decided_s", COLUMN_REAL, "s", ""}};
	char *path = table.paths[FILES_KEPT - 1];
	if (table.is_written) {
		return path;
	}
	memmove(table.paths[0], table.paths[1], (FILES_KEPT - 1) * sizeof(table.paths[0]));
	snprintf(path, sizeof(table.paths[0]), "%c.h5", (char)('A' + table.n_files++ % FILES_KEPT));
	unlink(path);
	struct column columns[LISTS_MAX + 7];
	union cell cells[LISTS_MAX + 7];
	struct table_schema schemas[TABLES_MAX] = {[TABLE_RUNS] = {read_run(0, columns, cells), columns}};
	schemas[TABLE_DECISIONS] = (struct table_schema){word_of("items", 0, NULL) == NULL ? 0 : 3, of_items};
	const struct results_header header = {
		.scenario = table.scenario, .synod_version = "0", .source = "test", .seed = 1};
	size_t n_runs = 0, n_places = table.n_points * table.n_replications;
	for (size_t run = 0; run < n_places; run++) {
		n_runs += !is_missing(run);
	}
	struct results_error error = {0};
	struct journal *journal = journal_open(path, &header, schemas, n_runs, false, &error);
	assert_non_null(journal);
	for (size_t run = 0, n = 0; run < n_places; run++) {
		struct run_blocks blocks = {0};
		if (!is_missing(run)) {
			read_run(run, columns, cells);
			cells[0].integer = (int64_t)n;
			block_append(&blocks.tables[TABLE_RUNS], &schemas[TABLE_RUNS], cells);
			add_items(run, &blocks.tables[TABLE_DECISIONS], &schemas[TABLE_DECISIONS]);
			assert_true(journal_append(journal, n++, &blocks, &error));
		}
		run_blocks_finish(&blocks);
	}
	assert_true(journal_complete(journal, &error));
	table.is_written = true;
	return path;
}

/* The table as a CSV file, in which the column `r` has the replication. */
static struct sheet sheet_of(const char *kpi)
{
	static const char *names[LISTS_MAX + 1] = {"r"}, *cells[4 * WORDS_MAX];
	static char replications[WORDS_MAX][24];
	static double values[WORDS_MAX];
	struct sheet sheet = {0, 1, names, cells, values};
	for (size_t run = 0, n = 0; run < table.n_points * table.n_replications; run++) {
		if (is_missing(run)) {
			continue;
		}
		assert_true(run < WORDS_MAX && n + LISTS_MAX < sizeof(cells) / sizeof(*cells));
		snprintf(replications[run], sizeof(replications[run]), "%zu", run % table.n_replications);
		cells[n++] = replications[run];
		sheet.n_columns = 1;
		for (const struct list *list = table.lists; list < table.lists + table.n_lists; list++) {
			if (list->name != NULL) {
				names[sheet.n_columns++] = list->name;
				cells[n++] = word_at(list, strcmp(list->kind, "key") == 0 ? run / table.n_replications : run);
				values[sheet.n_rows] = strcmp(list->name, kpi) == 0 ? number_of(cells[n - 1]) : values[sheet.n_rows];
			}
		}
		sheet.n_rows++;
	}
	return sheet;
}

static struct expected theory_of(void *context, int64_t point, const char *kpi)
{
	const double value = number_of(word_of("theory", (size_t)point, "-"));
	return (struct expected){value, number_of(word_of("error", (size_t)point, "0")),
		isnan(value)     ? "U"
			: value < 10 ? "V"
						 : "W"};
}

static const struct expecting theory = {theory_of, NULL};

/* The words of a request. */
struct options {
	const char *words[16];
	size_t n;
};

/* Writes the values of all options that begin with `prefix`, and returns their number. */
static size_t option(const struct options *options, const char *prefix, const char **values)
{
	size_t n = 0;
	for (size_t i = 1; i < options->n; i++) {
		if (strncmp(options->words[i], prefix, strlen(prefix)) == 0) {
			n++;
			if (values != NULL) {
				*values++ = options->words[i] + strlen(prefix);
			}
		}
	}
	return n;
}

static void answer_stats(const struct options *options, FILE *out)
{
	static const char *const formats[] = {"tables", "csv", "json", "words"};
	static const char *const others[] = {
		"compare", "line", "power", "survival", "steady", "theory", "limits", "influence"};
	const char *where[8], *n_files = "1", *paths[FILES_KEPT] = {table.paths[0], table.paths[1], table.paths[2]};
	struct compare_request request = {.kpi = strcmp(options->words[0], "-") == 0 ? NULL : options->words[0],
		.where = where,
		.n_where = option(options, "where=", where),
		.unpaired = option(options, "unpaired", NULL),
		.full = option(options, "full", NULL),
		.bootstrap = option(options, "bootstrap", NULL),
		.theory = &theory,
		.latex = option(options, "latex", NULL) ? out : NULL};
	request.n_by = option(options, "by=", request.by);
	option(options, "pair=", &request.pair);
	option(options, "against=", &request.against);
	option(options, "worst=", &request.worst_over);
	option(options, "files=", &n_files);
	for (unsigned i = 0; i < 8; i++) {
		request.format = i < 4 && option(options, formats[i], NULL) ? i : request.format;
		request.instead = option(options, others[i], NULL) ? i : request.instead;
	}
	struct sheet sheet;
	if (option(options, "sheet", NULL)) {
		sheet = sheet_of(request.kpi);
		request.sheet = &sheet;
	} else {
		table_path();
	}
	request.n_paths = strtoul(n_files, NULL, 10);
	request.paths = paths + FILES_KEPT - request.n_paths;
	struct results_error error = {0};
	const int status = compare_print(&request, out, &error);
	if (status != 0) {
		fprintf(out, "%d: %s", status, error.text);
	}
}

/* The texts, ranges, lines and data of a figure. gnuplot is out of reach, which saves its time. */
static void answer_plot(const struct options *options, FILE *out)
{
	static const char *const compared_lines[] = {"set xrange", "set yrange", "set logscale", "set arrow from first"};
	const char *where[8];
	struct figures_request *request = FIGURES(table_path(), ".", .name = "f", .where = where, .log = out,
		.kind = strcmp(options->words[0], "-") == 0 ? NULL : options->words[0],
		.theory = option(options, "theory", NULL) ? &theory : NULL);
	request->n_where = option(options, "where=", where);
	option(options, "kpi=", &request->kpi);
	option(options, "by=", &request->by);
	option(options, "x=", &request->x);
	unlink("f.gp");
	struct results_error error = {0};
	figures_plot(request, &error);
	char *script = file_text(".", "f.gp"), *data = file_text(".", "f.dat");
	if (script == NULL) {
		fputs(error.text, out);
	} else {
		char *caption = caption_of(".", "f.gp");
		fprintf(out, "%s\n", caption);
		free(caption);
		for (char *line = strtok(script, "\n"); line != NULL; line = strtok(NULL, "\n")) {
			for (size_t i = 0; i < sizeof(compared_lines) / sizeof(*compared_lines); i++) {
				if (strncmp(line, compared_lines[i], strlen(compared_lines[i])) == 0) {
					fprintf(out, "%.*s\n", (int)strcspn(line, ","), line);
				}
			}
			if (strstr(line, " with points ls") != NULL) {
				fprintf(out, "%s\n", line);
			}
		}
		for (char *line = strtok(data, "\n"); line != NULL; line = strtok(NULL, "\n")) {
			fprintf(out, line[0] == '#' ? "\n" : "%s ", line);
		}
	}
	free(script);
	free(data);
}

/* Continues strtok. The caller frees the answer. */
static char *answer_of(const char *command)
{
	struct options options = {.words = {""}};
	for (const char *word; (word = strtok(NULL, " ")) != NULL;) {
		options.words[options.n++] = word;
	}
	char *text;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	if (strcmp(command, "stats") == 0) {
		answer_stats(&options, out);
	} else {
		answer_plot(&options, out);
	}
	fclose(out);
	return text;
}

/* Writes the part of the text at `c` that is compared, or "", and returns its length. Numbers get six digits. */
static size_t read_token(const char *c, char before, char token[80])
{
	char *end, spaced[84];
	token[0] = '\0';
	if (isdigit((unsigned char)c[*c == '-'])) {
		const double number = strtod(c, &end);
		snprintf(token, 80, "%.6g", fabs(number) < 1e-13 ? 0 : number);
		return (size_t)(end - c);
	}
	size_t n = 0;
	while (isalnum((unsigned char)c[n]) || c[n] == '_') {
		n++;
	}
	snprintf(spaced, sizeof(spaced), " %.*s ", (int)n, c);
	if (n == 0) {
		const bool is_sign = strchr("<>*${\\", *c) != NULL || (*c == '=' && strchr("<>", before) != NULL);
		snprintf(token, 80, "%.*s", is_sign || (*c == '-' && before == ' ' && c[1] != 'n'), c);
	} else if (strncmp(c + n, "\":", 2) != 0 &&
		((n == 1 && *c != 'a') || strchr(spaced, '_') != NULL || strstr(conclusions, spaced) != NULL)) {
		snprintf(token, 80, "%.*s", (int)n, c);
	}
	return n + (n == 0);
}

/* Writes the compared parts of an answer as indented lines, with `|` for the end of each of its lines. */
static void condense(const char *text, FILE *out)
{
	size_t column = 0;
	for (const char *c = text; *c != '\0';) {
		char token[80] = "|";
		c += *c == '\n' ? strspn(c, "\n") : read_token(c, c > text ? c[-1] : '\n', token);
		if (token[0] != '\0') {
			const bool begins = column == 0 || column + strlen(token) > 150;
			fprintf(out, "%s%s", !begins ? " " : column == 0 ? "\t" : "\n\t", token);
			column = (begins ? 4 : column) + strlen(token) + 1;
		}
	}
	fputc('\n', out);
}

/* The last digit of a number may be rounded differently. */
static bool are_alike(const char *found, const char *wanted)
{
	while (*found != '\0' && *wanted != '\0') {
		char *found_end, *wanted_end;
		const double x = strtod(found, &found_end), y = strtod(wanted, &wanted_end);
		if (found_end > found && wanted_end > wanted && fabs(x - y) <= 1e-5 * fabs(y)) {
			found = found_end;
			wanted = wanted_end;
		} else if (*found++ != *wanted++) {
			return false;
		}
	}
	return *found == *wanted;
}

/* Does what the line says. `wanted` has the indented lines after it. */
static bool work_on(char *line, const char *wanted, FILE *found)
{
	char request[200];
	snprintf(request, sizeof(request), "%.190s", line);
	const char *command = strtok(line, " ");
	if (command == NULL || command[0] == '#') {
		return true;
	}
	if (strcmp(command, "table") == 0) {
		table.n_points = strtoul(strtok(NULL, " "), NULL, 10);
		table.n_replications = strtoul(strtok(NULL, " "), NULL, 10);
		table.n_lists = 0;
		table.scenario[0] = '\0';
		table.is_written = false;
	} else if (strcmp(command, "scenario") == 0) {
		text_append(table.scenario, sizeof(table.scenario), "%s\n", strtok(NULL, ""));
		table.is_written = false;
	} else if (strstr("stats plot", command) == NULL) {
		add_list(command);
		table.is_written = false;
	} else {
		char *answer = answer_of(command), *condensed;
		size_t size;
		FILE *out = open_memstream(&condensed, &size);
		condense(answer, out);
		fclose(out);
		fputs(condensed, found);
		const bool is_right = are_alike(condensed, wanted) && answer[0] != ',';
		if (!is_right) {
			fprintf(stderr, "`%s` should give\n%sbut gives\n%s%s\n", request, wanted, condensed, answer);
		}
		free(condensed);
		free(answer);
		return is_right;
	}
	return true;
}

TEST_WITH(answers_are_those_in_the_file, folder_setup, folder_teardown)
{
	const char *name = getenv("WORKED");
	char *text = file_text(WORKED_FOLDER, name), *present, before[4096], path[256];
	assert_non_null(text);
	assert_int_equal(setenv("COLUMNS", "999", 1), 0);
	size_t size, n_wrong = 0;
	FILE *found = open_memstream(&present, &size);
	assert_true(getcwd(before, sizeof(before)) != NULL && chdir(*state) == 0 && setenv("PATH", *state, 1) == 0);
	for (char *line = text, *next; *line != '\0'; line = next) {
		char *end = strchr(line, '\n');
		for (next = end + 1; *next == '\t';) {
			next = strchr(next, '\n') + 1;
		}
		char *wanted = strndup(end + 1, (size_t)(next - end - 1));
		*end = '\0';
		fprintf(found, "%s\n", line);
		n_wrong += !work_on(line, wanted, found);
		free(wanted);
	}
	fclose(found);
	assert_int_equal(chdir(before), 0);
	snprintf(path, sizeof(path), "%s.found", name);
	if (n_wrong > 0 && (found = fopen(path, "w")) != NULL) {
		fputs(present, found);
		fclose(found);
	}
	free(present);
	free(text);
	assert_int_equal(n_wrong, 0);
}
