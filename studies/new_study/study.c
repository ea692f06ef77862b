/* `synod new --data`: proposes roles for the columns of a table, and a comparison of aggregators under attack.
 *
 * The application `readings` reads each proposal as a scenario, and the next proposal follows from what it has found. */
#include "studies/new_study.h"

#include "base/memory.h"
#include "base/text.h"
#include "draft.h"
#include "scenarios/scenario.h"
#include "tables/known_words.h"
#include "tables/cells.h"
#include "tables/csv.h"
#include "tables/take_columns.h"
#include "workloads/readings_outline.h"

#include <assert.h>
#include <math.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

/* Limits that keep all runs together below half a minute of one core. */
#define MESSAGES_MAX 1e8
#define MESSAGES_PER_REPORT 8        /* what a report costs besides its messages */
#define MESSAGES_PER_SHARED_REPORT 3 /* the same if validators share a replica */
#define TRAINING_CELLS_MAX 2e5
#define VALIDATORS_MAX 1000 /* unless they share a replica */

#define FEATURE_NAMES_MAX 64 /* a column with more is no feature */
#define MODELS 7
#define ROWS_PER_WEIGHT 5 /* that each model needs */
#define REPLICATIONS_MIN 3
#define REPLICATIONS_MAX 10

static const struct {
	const char *key, *comment;
	const char *headings; /* the words of a heading that suggests the role */
} roles[DATA_OPTIONS] = {
	[DATA_SOURCES] = {"workload.sources", "each validator reports one"},
	[DATA_ITEM] = {"workload.item", "rows with the same name here are one item", WORDS_ROLE_ITEM},
	[DATA_SOURCE] = {"workload.source", "each name here is a validator", WORDS_ROLE_SOURCE},
	[DATA_VALUE] = {"workload.value", "what the source reports", WORDS_ROLE_VALUE},
	[DATA_TRUTH] = {"workload.truth", "errors are measured from it", WORDS_ROLE_TRUTH},
	[DATA_TRUTH_FILE] = {"workload.truth_file", "errors are measured from it"},
	[DATA_TARGET] = {"workload.target", "validators learn to predict it", WORDS_ROLE_TARGET},
	[DATA_FEATURES] = {"workload.features", "they learn from these"},
	[DATA_TIME] = {"workload.time", "items arrive at these times"},
	[DATA_TIME_FORMAT] = {"workload.time_format"},
	[DATA_MISSING] = {"workload.missing", "stands for an empty cell"},
	[DATA_UNIT] = {"workload.unit"},
};

/* A column such as `a_sd` accompanies the reports of column `a`, and is no source. */
static const struct companion {
	const char *key, *comment;
	const char *endings; /* of its heading */
} companions[] = {
	{"workload.sd", "the standard deviations that the reports claim", "sd|std|stdev|stddev"},
	{"workload.age", "the ages of the reports in seconds", "age"},
};

#define N_COMPANIONS (sizeof(companions) / sizeof(companions[0]))

struct study {
	bool shares_replica; /* the validators of the scenario do */
	struct scenario_draft draft;
	const char *path, *data; /* of the scenario and of the table */
	const struct csv_table *table;
	struct name_list missing;
	bool *used; /* by column: it has a role */
	/* The latest proposal that was accepted. */
	struct scenario_file *file;
	struct readings_outline outline;
	FILE *account, *messages;
	char *error;
};

__attribute__((format(printf, 2, 3))) static void refuse(struct study *study, const char *format, ...)
{
	assert(study->error == NULL);
	va_list arguments;
	va_start(arguments, format);
	int length = vasprintf(&study->error, format, arguments);
	va_end(arguments);
	must(length < 0 ? NULL : study->error);
}

static bool has_key(struct study *study, const char *key)
{
	const char *value = draft_setting(&study->draft, key)->value;
	return value != NULL && !cell_is_one_of(value, "none|[]");
}

static bool has(struct study *study, enum data_option role)
{
	return has_key(study, roles[role].key);
}

static void propose(struct study *study, enum data_option role, const char *value)
{
	draft_propose(&study->draft, roles[role].key, value, roles[role].comment);
}

/* --- What the user says --- */

static const char *last_given(const struct data_values *given)
{
	assert(given->n > 0);
	return given->values[given->n - 1];
}

/* A file's name as the scenario needs it, whose paths begin at its own folder. */
static const char *from_scenario(struct study *study, const char *file)
{
	char *whole = strchr(study->path, '/') == NULL ? NULL : realpath(file, NULL);
	const char *name = draft_name(&study->draft, whole == NULL ? file : whole);
	free(whole);
	return name;
}

/* Commas separate names, unless the whole text is the name of a column. */
static const char *listed(struct study *study, const struct data_values *given, bool columns)
{
	struct arena *arena = &study->draft.arena;
	struct name_index names = {0};
	for (size_t i = 0; i < given->n; i++) {
		bool whole = !columns;
		for (size_t k = 0; k < study->table->n_columns; k++) {
			whole = whole || strcmp(study->table->column_names[k], given->values[i]) == 0;
		}
		char *rest = arena_strdup(arena, given->values[i]);
		for (char *name; (name = strsep(&rest, whole ? "" : ",")) != NULL;) {
			name_index_add(&names, name + strspn(name, " "), arena);
		}
	}
	return draft_names(&study->draft, names.names, names.n);
}

static const char *option_as_yaml(struct study *study, enum data_option role, const struct data_values *given)
{
	if (role == DATA_SOURCES || role == DATA_FEATURES || role == DATA_TIME || role == DATA_MISSING) {
		return listed(study, given, role != DATA_MISSING);
	}
	const char *text = last_given(given);
	return role == DATA_TRUTH_FILE ? from_scenario(study, text) : draft_name(&study->draft, text);
}

/* Is it the workload's kind or file, or a part of the comparison? */
static bool is_fixed(const char *key)
{
	static const char *const fixed[] = {"workload.kind", "workload.data", "aggregator", "attacks", "sweep", "zip"};
	bool found = strcmp(key, "workload") == 0;
	for (size_t i = 0; i < sizeof(fixed) / sizeof(fixed[0]); i++) {
		found = found || strncmp(key, fixed[i], strlen(fixed[i])) == 0;
	}
	return found;
}

/* Does the user set a key that may need messages between validators? */
static bool wants_messages(const struct data_values *set)
{
	static const char *const keys[] = {"protocol", "network", "mempool", "faults", "attacks", "node"};
	bool wants = false;
	for (size_t i = 0; i < set->n; i++) {
		const char *key = set->values[i] + (strncmp(set->values[i], "sweep.", 6) == 0 ? 6 : 0);
		wants = wants || strncmp(key, "sweep=", 6) == 0;
		for (size_t k = 0; k < sizeof(keys) / sizeof(keys[0]); k++) {
			wants = wants || strncmp(key, keys[k], strlen(keys[k])) == 0;
		}
	}
	return wants;
}

static bool take_options(struct study *study, const struct data_values *values)
{
	struct scenario_draft *draft = &study->draft;
	const char *file = from_scenario(study, study->data), *slash = strrchr(study->data, '/');
	const char *title = draft_format(draft, "Aggregators under attack on %s", slash == NULL ? study->data : slash + 1);
	draft_propose(draft, "title", draft_name(draft, title), NULL);
	draft_propose(draft, "validators", NULL, NULL);
	study->shares_replica = !wants_messages(&values[DATA_SET]);
	draft_propose(draft, "protocol", study->shares_replica ? "{kind: none, replicas: one}" : "none",
		"the aggregators alone; pbft or raft adds agreement");
	draft_propose(draft, "workload.kind", "readings", NULL);
	const char *dot = strrchr(study->data, '.');
	draft_propose(draft, "workload.data",
		dot != NULL && strcmp(dot, ".csv") == 0 ? file : draft_format(draft, "{kind: file, file: %s}", file), NULL);
	for (enum data_option role = DATA_SOURCES; role < DATA_OPTIONS; role++) {
		propose(study, role, values[role].n == 0 ? NULL : option_as_yaml(study, role, &values[role]));
		draft_setting(draft, roles[role].key)->by_user = values[role].n > 0;
	}
	for (size_t i = 0; i < values[DATA_SET].n; i++) {
		char *value = arena_strdup(&draft->arena, values[DATA_SET].values[i]), *key = strsep(&value, "=");
		if (value == NULL || is_fixed(key)) {
			refuse(study, "--set %s: %s", excerpt(values[DATA_SET].values[i]).text,
				value == NULL ? "write KEY=VALUE, such as workload.truth=reference"
							  : "--data writes this key itself; change it in the scenario afterwards");
			return false;
		}
		*draft_setting(draft, key) = (struct draft_setting){key, value, .by_user = true};
	}
	return true;
}

/* --- Asking the application --- */

static char *draft_text(const struct study *study)
{
	char *text;
	size_t size;
	FILE *out = must(open_memstream(&text, &size));
	draft_print(&study->draft, out);
	fclose(out);
	return text;
}

enum telling { TELL_NOTHING, TELL_ERRORS, TELL_ALL };

/* Reads the draft as a scenario. Its keys are given as if by --set, since there is no file whose lines errors could
 * name. */
static bool accepted(struct study *study, enum telling telling)
{
	struct scenario_draft *draft = &study->draft;
	static const char empty[] = "workload: {kind: readings}\n";
	const char **sets = arena_array(&draft->arena, const char *, draft->n);
	size_t n = 0;
	for (const struct draft_setting *at = draft->settings; at < draft->settings + draft->n; at++) {
		if (at->value != NULL) {
			sets[n++] = draft_format(draft, "%s=%s", at->key, at->value);
		}
	}
	const char *slash = strrchr(study->path, '/');
	const char *folder = slash == NULL ? "." : draft_format(draft, "%.*s", (int)(slash + 1 - study->path), study->path);
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file;
	if (telling == TELL_ALL) {
		char *text = draft_text(study);
		file = scenario_parse(text, strlen(text), study->path, folder, NULL, 0, diagnostics);
		free(text);
	} else {
		file = scenario_parse(empty, strlen(empty), study->path, folder, sets, n, diagnostics);
	}
	if (telling == TELL_ALL || (telling == TELL_ERRORS && file == NULL)) {
		diagnostics_print(diagnostics, study->messages);
	}
	diagnostics_destroy(diagnostics);
	if (file != NULL) {
		scenario_close(study->file);
		study->file = file;
		study->outline = readings_outline(scenario_point(file, 0)->workload.settings);
	}
	return file != NULL;
}

/* --- Roles --- */

/* The names that a key's value lists. */
static struct name_list names_of(struct study *study, const char *key)
{
	struct name_index names = {0};
	if (!has_key(study, key)) {
		return (struct name_list){0};
	}
	char *rest = arena_strdup(&study->draft.arena, draft_setting(&study->draft, key)->value);
	const char *ends = *rest == '[' ? ",]" : "";
	rest += *rest == '[';
	while (rest != NULL && *(rest += strspn(rest, " ,]")) != '\0') {
		const char quote[2] = {*rest == '"' || *rest == '\'' ? *rest++ : '\0'};
		name_index_add(&names, strsep(&rest, *quote != '\0' ? quote : ends), &study->draft.arena);
	}
	return (struct name_list){.names = names.names, .n = names.n};
}

static void mark_key(struct study *study, const char *key)
{
	const struct name_list names = names_of(study, key);
	for (size_t i = 0; i < names.n; i++) {
		size_t column = column_called(study->table, names.names[i]);
		if (column != NO_COLUMN) {
			study->used[column] = true;
		}
	}
}

/* The end of a heading with its unit, " (K)" of "air (K)"; the empty end if it has none. */
static const char *bracket_of(const char *heading)
{
	const char *end = heading + strlen(heading);
	if (end == heading || strchr(")]", end[-1]) == NULL) {
		return end;
	}
	const char *open = strrchr(heading, end[-1] == ']' ? '[' : '(');
	return open == NULL || open == heading || open[-1] != ' ' ? end : open - 1;
}

static bool heading_suggests(const char *text, enum data_option role, const char *all)
{
	const struct heading heading = heading_read(text);
	return heading_has_word(&heading, roles[role].headings) && heading_has_only(&heading, all);
}

/* The only column without a role whose heading suggests this one; NO_COLUMN: none. */
static size_t suggested(struct study *study, enum data_option role)
{
	const char *all = draft_format(&study->draft, "%s|id|name|ground%s", roles[role].headings,
		role == DATA_TRUTH ? "|value|label|class|price" : "");
	size_t found = NO_COLUMN, n = 0;
	for (size_t i = 0; i < study->table->n_columns; i++) {
		const char *name = study->table->column_names[i];
		const char *bare = draft_format(&study->draft, "%.*s", (int)(bracket_of(name) - name), name);
		if (!study->used[i] && (heading_suggests(name, role, all) || heading_suggests(bare, role, all))) {
			found = i;
			n++;
		}
	}
	return n == 1 ? found : NO_COLUMN;
}

static void guess(struct study *study, enum data_option role)
{
	size_t column = draft_setting(&study->draft, roles[role].key)->by_user ? NO_COLUMN : suggested(study, role);
	if (column != NO_COLUMN) {
		propose(study, role, draft_name(&study->draft, study->table->column_names[column]));
		study->used[column] = true;
	}
}

static void guess_by_headings(struct study *study)
{
	bool may_have_rows = !has(study, DATA_TARGET) && !has(study, DATA_FEATURES) && !has(study, DATA_SOURCES);
	if (has(study, DATA_SOURCE) || has(study, DATA_VALUE) ||
		(may_have_rows && suggested(study, DATA_SOURCE) != NO_COLUMN && suggested(study, DATA_VALUE) != NO_COLUMN)) {
		guess(study, DATA_SOURCE);
		guess(study, DATA_VALUE);
		guess(study, DATA_ITEM);
	}
	if (!has(study, DATA_TARGET) && !has(study, DATA_FEATURES) && !has(study, DATA_TRUTH_FILE)) {
		guess(study, DATA_TRUTH);
	}
	if (!has(study, DATA_SOURCES) && !has(study, DATA_SOURCE) && !has(study, DATA_VALUE) && !has(study, DATA_TRUTH) &&
		!has(study, DATA_TRUTH_FILE)) {
		guess(study, DATA_TARGET);
	}
}

static void propose_time(struct study *study, const char *columns)
{
	propose(study, DATA_TIME, columns);
	/* Until the span is known, any span must fit the simulated clock. */
	draft_propose(&study->draft, "workload.speed", has(study, DATA_TIME) ? "1e9" : NULL, NULL);
}

/* Reads the table with the columns that seem to hold its times, or else without times. */
static bool read_with_times(struct study *study)
{
	const char **names = arena_array(&study->draft.arena, const char *, study->table->n_columns);
	size_t n = 0;
	for (size_t i = 0; i < study->table->n_columns && !has(study, DATA_TIME); i++) {
		names[n] = study->table->column_names[i];
		n += !study->used[i] && column_is_time(study->table, i);
	}
	const char *columns = n == 0 ? NULL : draft_names(&study->draft, names, n);
	propose_time(study, columns);
	bool needed = has(study, DATA_TIME_FORMAT) || (has(study, DATA_SOURCE) && !has(study, DATA_ITEM));
	if (n == 0 || needed) {
		return accepted(study, TELL_ERRORS);
	}
	if (accepted(study, TELL_NOTHING)) {
		return true;
	}
	propose_time(study, NULL);
	fprintf(
		study->account, "The times in %s are unsorted or unclear, and not used: --time shows the reason.\n", columns);
	return accepted(study, TELL_ERRORS);
}

static struct column_profile profile_of(const struct study *study, size_t column)
{
	return column_profile(study->table, column, &study->missing);
}

/* The column that this one accompanies; NO_COLUMN: none. */
static size_t accompanied(struct study *study, size_t column, const struct companion *companion)
{
	const char *heading = study->table->column_names[column], *bracket = bracket_of(heading);
	char *stem = arena_strdup(&study->draft.arena, heading), *ending = stem + (bracket - heading);
	*ending = '\0';
	while (ending > stem && strchr("_-. ", ending[-1]) == NULL) {
		ending--;
	}
	if (ending <= stem + 1 || !cell_is_one_of(ending, companion->endings)) {
		return NO_COLUMN;
	}
	const struct column_profile profile = profile_of(study, column);
	if (profile.content != CONTENT_NUMBERS || profile.low < 0) {
		return NO_COLUMN;
	}
	ending[-1] = '\0';
	const size_t with_unit = column_called(study->table, draft_format(&study->draft, "%s%s", stem, bracket));
	return with_unit != NO_COLUMN ? with_unit : column_called(study->table, stem);
}

static bool is_companion(struct study *study, size_t column)
{
	bool found = false;
	for (size_t i = 0; i < N_COMPANIONS; i++) {
		found = found || accompanied(study, column, &companions[i]) != NO_COLUMN;
	}
	return found;
}

/* Names the companions if each column of reports has one. */
static void choose_companions(struct study *study, const struct companion *companion)
{
	const struct csv_table *table = study->table;
	const struct name_list reports = names_of(study, roles[has(study, DATA_SOURCE) ? DATA_VALUE : DATA_SOURCES].key);
	const char **of_column = arena_array(&study->draft.arena, const char *, table->n_columns);
	const char **names = arena_array(&study->draft.arena, const char *, reports.n);
	for (size_t i = 0; i < table->n_columns; i++) {
		const size_t column = study->used[i] ? NO_COLUMN : accompanied(study, i, companion);
		if (column != NO_COLUMN) {
			of_column[column] = table->column_names[i];
		}
	}
	bool complete = reports.n > 0;
	for (size_t i = 0; i < reports.n && complete; i++) {
		const size_t column = column_called(table, reports.names[i]);
		names[i] = column == NO_COLUMN ? NULL : of_column[column];
		complete = names[i] != NULL;
	}
	if (complete) {
		draft_propose(&study->draft, companion->key, draft_names(&study->draft, names, reports.n), companion->comment);
	}
	mark_key(study, companion->key);
}

/* Names the sources that measure the same quantity. */
static bool choose_sources(struct study *study)
{
	const struct readings_outline *outline = &study->outline;
	struct arena *arena = &study->draft.arena;
	struct column_profile *profiles = arena_array(arena, struct column_profile, study->table->n_columns);
	size_t *columns = arena_array(arena, size_t, outline->n_sources), n_columns = 0, n = 0;
	const char **names = arena_array(arena, const char *, outline->n_sources);
	for (uint32_t i = 0; i < outline->n_sources; i++) {
		const size_t column = column_called(study->table, outline->sources[i]);
		if (column == NO_COLUMN) { /* the application has found rows of `source` and `value` */
			return true;
		}
		profiles[column] = profile_of(study, column);
		columns[n_columns] = column;
		n_columns += !is_companion(study, column);
	}
	const struct column_profile *typical = &profiles[n_columns > 0 ? profiles_middle(profiles, columns, n_columns) : 0];
	for (size_t i = 0; i < n_columns; i++) {
		names[n] = study->table->column_names[columns[i]];
		if (outline->n_classes > 0 || profiles_alike(&profiles[columns[i]], typical)) {
			n++;
		}
	}
	if (n < 2 || 2 * n <= n_columns) {
		refuse(study,
			"%s: the columns %s do not seem to be sources of one quantity. Name a column to predict with --target, "
			"or the sources with --sources, or --item, --source and --value if each row has one report. "
			"Name columns of claimed standard deviations with --set 'workload.sd=[...]'",
			study->data, draft_names(&study->draft, outline->sources, outline->n_sources));
		return false;
	}
	if (n < n_columns) {
		fputs("Columns on another scale are no sources, unless --sources names them.\n", study->account);
	}
	propose(study, DATA_SOURCES, draft_names(&study->draft, names, n));
	return true;
}

/* The number of values of a column that may be a feature; otherwise 0. */
static size_t n_feature_values(const struct study *study, size_t column)
{
	const struct column_profile profile = profile_of(study, column);
	bool is_label = column_is_label(study->table, column, &profile) ||
		(profile.content == CONTENT_NAMES &&
			column_n_different(study->table, column, &study->missing, FEATURE_NAMES_MAX) > FEATURE_NAMES_MAX);
	return study->used[column] || is_label ? 0 : profile.n_values;
}

/* Names the features, except those whose gaps would cost most rows. */
static void choose_features(struct study *study)
{
	const struct csv_table *table = study->table;
	size_t *n_values = arena_array(&study->draft.arena, size_t, table->n_columns), most = 0, n = 0;
	const char **names = arena_array(&study->draft.arena, const char *, table->n_columns);
	for (size_t i = 0; i < table->n_columns; i++) {
		n_values[i] = n_feature_values(study, i);
		most = n_values[i] > most ? n_values[i] : most;
	}
	for (size_t i = 0; i < table->n_columns; i++) {
		if (2 * n_values[i] > most) {
			names[n++] = table->column_names[i];
		} else if (n_values[i] > 0) {
			fprintf(study->account, "`%s` is no feature, since only %zu rows have a value.\n",
				excerpt(table->column_names[i]).text, n_values[i]);
		}
	}
	propose(study, DATA_FEATURES, draft_names(&study->draft, names, n));
}

static bool choose_roles(struct study *study)
{
	for (enum data_option role = DATA_SOURCES; role <= DATA_TIME; role++) {
		if (role != DATA_TRUTH_FILE) {
			mark_key(study, roles[role].key);
		}
	}
	guess_by_headings(study);
	study->missing = names_of(study, roles[DATA_MISSING].key);
	if (has(study, DATA_TARGET) && !has(study, DATA_FEATURES)) {
		choose_features(study);
	}
	bool has_sources = has(study, DATA_SOURCES) || has(study, DATA_SOURCE);
	if (!read_with_times(study) || (!has(study, DATA_TARGET) && !has_sources && !choose_sources(study))) {
		return false;
	}
	mark_key(study, roles[DATA_SOURCES].key);
	mark_key(study, roles[DATA_FEATURES].key);
	for (size_t i = 0; i < N_COMPANIONS; i++) {
		choose_companions(study, &companions[i]);
	}
	return accepted(study, TELL_ERRORS);
}

/* --- The comparison --- */

/* Leaves a second or more between items, so that the heartbeats of a protocol do not have to fill years. */
static void propose_speed(struct study *study)
{
	double speed = 1;
	while (10 * speed * (double)study->outline.n_items <= study->outline.span_s && speed < 1e15) {
		speed *= 10;
	}
	draft_propose(&study->draft, "workload.speed", speed == 1 ? NULL : draft_format(&study->draft, "%.0f", speed),
		"seconds of the table in a simulated second; latency weighs more by this factor");
}

static void propose_unit(struct study *study)
{
	if (*study->outline.unit != '\0' && study->outline.n_classes == 0) {
		propose(study, DATA_UNIT, draft_name(&study->draft, study->outline.unit));
	}
}

static uint32_t propose_validators(struct study *study)
{
	struct scenario_draft *draft = &study->draft;
	const struct readings_outline *outline = &study->outline;
	uint32_t n = (uint32_t)scenario_point(study->file, 0)->n_validators;
	if (draft_setting(draft, "validators")->by_user) {
		return n;
	}
	const char *comment = "one for each source";
	if (outline->n_sources == 0) {
		n = outline->n_training >= (size_t)MODELS * ROWS_PER_WEIGHT * (outline->n_features + 1) ? MODELS : n;
		comment = "each trains a model on its share of the training rows";
	} else if (n > VALIDATORS_MAX && !study->shares_replica) {
		n = VALIDATORS_MAX;
		comment = "only the first sources, to save time";
		fprintf(study->account, "To save time, only the first %u sources report.\n", n);
	}
	draft_propose(draft, "validators", draft_format(draft, "%u", n), comment);
	return n;
}

static void propose_training(struct study *study)
{
	const struct readings_outline *outline = &study->outline;
	const double n_rows = (double)(outline->n_training + outline->n_items);
	const double n_most = fmax(TRAINING_CELLS_MAX / outline->n_features, 20.0 * outline->n_features);
	const char *share = draft_format(&study->draft, "%.2g %%", fmin(50, 100 * n_most / n_rows));
	draft_propose(&study->draft, "workload.training", share, "the first rows; the others are the items");
	draft_propose(&study->draft, "predictor.kind", NULL, NULL);
	if (draft_setting(&study->draft, "predictor")->by_user || draft_setting(&study->draft, "predictor.kind")->by_user) {
		draft_propose(&study->draft, "skip_unfit", "on", "some predictors have no gradient");
	} else {
		draft_propose(&study->draft, "predictor.kind", scenario_point(study->file, 0)->predictor.plugin->name,
			"`synod list predictors` shows others");
	}
}

/* Returns the number of points. */
static unsigned propose_sweep(struct study *study, uint32_t n_validators)
{
	struct scenario_draft *draft = &study->draft;
	const bool classes = study->outline.n_classes > 0, models = study->outline.n_sources == 0;
	const uint32_t n_liars = n_validators < 4 ? 1 : (n_validators - 1) / 3;
	const char *lie = "}]  # send another class";
	if (classes) {
		draft_propose(draft, "scorer", "{kind: reputation, evidence: decision, threshold: 0}",
			"weights: agreement with earlier decisions");
	} else {
		const double offset = study->outline.max_error > 0 ? 5 * study->outline.max_error : 1;
		lie = draft_format(draft, ", offset: %g}]  # add this to their values", offset);
	}
	draft_propose(
		draft, "sweep.aggregator", classes ? "[majority, weighted-majority]" : "[mean, median, trimmed-mean]", NULL);
	const char *gradient = draft_format(draft,
		"\n    - [{kind: gradient, count: %u, epsilon: 1}]  # shift each feature by a standard deviation", n_liars);
	draft_propose(draft, "sweep.attacks",
		draft_format(draft,
			"\n    - []\n    - [{kind: random, count: %u}]  # send any value\n    - [{kind: targeted, count: %u%s%s",
			n_liars, n_liars, lie, models ? gradient : ""),
		NULL);
	fprintf(study->account, "In each attack, %u of the %u validators lie%s.\n", n_liars, n_validators,
		n_liars == 1 ? "s" : "");
	const size_t n_fewest = study->outline.n_fewest_reports, n_left_out = study->outline.n_sources - n_validators;
	if (!models && n_fewest < study->outline.n_sources && n_fewest <= 2 * (size_t)n_liars + n_left_out) {
		fputs("Sources have gaps, so the liars may send half or more of an item's reports.\n", study->account);
	}
	return (classes ? 2u : 3u) * (3u + models);
}

/* Chooses as many items and replications as the time allows. Each report is a message to every replica. */
static void propose_size(struct study *study, uint32_t n_validators, unsigned n_points)
{
	struct scenario_draft *draft = &study->draft;
	const struct readings_outline *outline = &study->outline;
	const double n_items = (double)outline->n_items;
	const double n_reports = outline->n_sources == 0 ? n_validators : (double)outline->n_reports / n_items;
	const double per_report = study->shares_replica ? MESSAGES_PER_SHARED_REPORT : n_validators + MESSAGES_PER_REPORT;
	const double per_item = (fmin(n_reports, n_validators) + 2) * (per_report + (double)outline->n_features / 4) +
		(study->shares_replica ? n_validators / 2.0 : 0);
	const double n_fitting = fmax(1, floor(MESSAGES_MAX / REPLICATIONS_MIN / n_points / per_item));
	if (n_fitting < n_items && !draft_setting(draft, "stop")->by_user && !draft_setting(draft, "stop.items")->by_user) {
		draft_propose(draft, "stop.items", draft_format(draft, "%.0f", n_fitting),
			"to save time; without `stop`, a run has all items");
		fprintf(study->account, "To save time, a run has only the first %.0f items (`stop`).\n", n_fitting);
	}
	const int n_replications = n_fitting >= REPLICATIONS_MAX * n_items ? REPLICATIONS_MAX : REPLICATIONS_MIN;
	draft_propose(draft, "replications", draft_format(draft, "%d", n_replications),
		"each has other liars but the same rows, so intervals hold only for this table");
}

static bool propose_comparison(struct study *study)
{
	if (study->outline.n_sources == 1) {
		refuse(study, "%s has one source, and aggregators need several: name them with --sources or --source",
			study->data);
		return false;
	}
	propose_speed(study);
	propose_unit(study);
	const uint32_t n_validators = propose_validators(study);
	if (study->outline.n_sources == 0) {
		propose_training(study);
	}
	draft_propose(&study->draft, "workload.quorum", "n", "a decision waits for all reports");
	if (study->outline.n_sources == 0 && !accepted(study, TELL_ERRORS)) {
		return false;
	}
	propose_size(study, n_validators, propose_sweep(study, n_validators));
	return accepted(study, TELL_ALL);
}

/* --- The account --- */

static void print_reading(struct study *study, FILE *out)
{
	const struct readings_outline *outline = &study->outline;
	fprintf(out, "%s has %zu rows: ", study->data, study->table->n_rows);
	if (outline->n_sources > 0) {
		fprintf(out, "%zu items with %zu reports of %u sources.\n", outline->n_items, outline->n_reports,
			outline->n_sources);
	} else {
		fprintf(out, "%zu for training and %zu items, with %u features.\n", outline->n_training, outline->n_items,
			outline->n_features);
	}
	for (size_t i = DATA_SOURCES; i < DATA_OPTIONS + N_COMPANIONS; i++) {
		const char *key = i < DATA_OPTIONS ? roles[i].key : companions[i - DATA_OPTIONS].key;
		const struct draft_setting *setting = draft_setting(&study->draft, key);
		if (setting->value != NULL) {
			fprintf(out, "  %-12s %s\n", strchr(setting->key, '.') + 1, setting->value);
		}
	}
	const char **others = arena_array(&study->draft.arena, const char *, study->table->n_columns);
	size_t n_others = 0;
	mark_key(study, roles[DATA_TIME].key);
	for (size_t i = 0; i < study->table->n_columns; i++) {
		others[n_others] = study->table->column_names[i];
		n_others += !study->used[i] && *others[n_others] != '\0';
	}
	if (n_others > 0) {
		fprintf(out, "  %-12s %s\n", "not used", draft_names(&study->draft, others, n_others));
	}
	if (outline->n_classes > 0) {
		fprintf(out, "The values are %u classes.\n", outline->n_classes);
	} else {
		fprintf(out, "The values are numbers from %g to %g. An error above %g is a wrong decision (`max_error`).\n",
			outline->low, outline->high, outline->max_error);
	}
	if (!outline->has_truth) {
		fputs("There is no truth (--truth): `shift` shows how far lies move the decisions.\n", out);
	}
}

/* Prints words of a command, and then the scenario's name with another ending. */
static void print_with_name(struct study *study, const char *words, const char *ending, FILE *out)
{
	const char *dot = strrchr(study->path, '.');
	const int n = (int)(dot == NULL ? strlen(study->path) : (size_t)(dot - study->path));
	fputs(words, out);
	text_print_shell(out, draft_format(&study->draft, "%.*s%s", n, study->path, ending));
}

static char *scenario_with_question(struct study *study)
{
	char *text;
	size_t size;
	FILE *out = must(open_memstream(&text, &size));
	fputs("# Which aggregator stays accurate on these data when some validators lie?\n", out);
	fputs("#     synod plot it.h5 -o it-figures\n", out); /* `synod new` replaces "it" with the name */
	draft_print(&study->draft, out);
	if (study->outline.span_s > 0 && study->outline.n_classes == 0) {
		fputs("\n# The truth, the reports and the decisions over time:\n#     synod run ", out);
		text_print_shell(out, study->path);
		print_with_name(study, " --set 'record=[readings]' --set replications=1 -o ", "-time.h5", out);
		print_with_name(study, "\n#     synod plot ", "-time.h5", out);
		print_with_name(study, " --kind readings -o ", "-figures", out);
		fputs("\n", out);
	}
	fputs("\n# `synod list readings` describes the keys of the workload.\n", out);
	fclose(out);
	return text;
}

struct new_study new_study_design(const struct data_values values[DATA_OPTIONS], const char *path, FILE *messages)
{
	struct study study = {.path = path, .data = last_given(&values[DATA_FILE]), .messages = messages};
	struct csv_notes notes = {0};
	char *choices;
	size_t n_choices, n_account;
	study.account = must(open_memstream(&choices, &n_choices));
	study.table = csv_read(
		&study.draft.arena, study.data, &(struct csv_request){CSV_TABLE, "*", .missing = true, .units = true}, &notes);
	if (study.table == NULL) {
		refuse(&study, "%s: %s", study.data, notes.error);
	} else {
		study.used = arena_array(&study.draft.arena, bool, study.table->n_columns);
	}
	bool good = study.table != NULL && take_options(&study, values) && choose_roles(&study) &&
		propose_comparison(&study);
	fclose(study.account);
	struct new_study result = {.error = study.error};
	if (good) {
		FILE *out = must(open_memstream(&result.account, &n_account));
		print_reading(&study, out);
		fputs(choices, out);
		fclose(out);
		result.scenario = scenario_with_question(&study);
	}
	free(choices);
	scenario_close(study.file);
	arena_finish(&study.draft.arena);
	return result;
}
