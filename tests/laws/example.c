#include "example.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "base/param_kind.h"
#include "workloads/items.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

/* --- Dice --- */

static uint64_t dice_throw(struct dice *dice)
{
	dice->n_thrown++;
	return XXH3_64bits_withSeed(&dice->n_thrown, sizeof(dice->n_thrown), dice->seed);
}

size_t dice_below(struct dice *dice, size_t n)
{
	assert(n > 0);
	return dice_throw(dice) % n;
}

double dice_between(struct dice *dice, double low, double high)
{
	return low + (high - low) * (double)(dice_throw(dice) >> 11) * 0x1p-53;
}

bool dice_chance(struct dice *dice, double probability)
{
	return dice_between(dice, 0, 1) < probability;
}

void dice_shuffle(struct dice *dice, size_t *order, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		const size_t other = dice_below(dice, i + 1);
		order[i] = i;
		order[i] = order[other];
		order[other] = i;
	}
}

/* --- Plugins and their settings --- */

/* Would `check` refuse the plugin for a need that the example's table cannot meet? This only saves time. */
static bool is_hopeless(const struct example *example, const struct part *part)
{
	static const struct {
		const char *need;
		unsigned forms;
	} offers[] = {
		{"needs vectors", FORM_VECTORS | FORM_BUILT_IN},
		{"needs single values", FORM_ANY & ~FORM_VECTORS},
		{"needs numbers", FORM_ANY & ~(FORM_CLASSES | FORM_LEARNED_CLASSES)},
	};
	const unsigned form = example->has_probabilities ? FORM_VECTORS : example->form;
	struct fact fact;
	for (const char *text = part->plugin->facts; fact_next(&text, NULL, &fact);) {
		for (size_t i = 0; i < sizeof(offers) / sizeof(offers[0]); i++) {
			if (*fact.condition == '\0' && strcmp(fact.phrase, offers[i].need) == 0 && (offers[i].forms & form) == 0) {
				return true;
			}
		}
	}
	if (strcmp(part->kind, "attacks") != 0 || example->form == FORM_BUILT_IN) {
		return false;
	}
	const struct attack *attack = (const void *)part->plugin;
	return attack->misconduct ||
		((attack->uses_model || attack->poison != NULL) && (example->form & FORM_SOURCES) != 0);
}

const struct part *example_draw_part(
	const struct example *example, struct dice *dice, const char *kind, const char *fact)
{
	size_t n = 0, n_of_kind = 0;
	const struct part *parts = parts_all(&n), *of_kind[PARTS_MAX], *part = NULL;
	for (part = parts; part < parts + n; part++) {
		if (strcmp(part->kind, kind) == 0 && !part_needs_program(part)) {
			of_kind[n_of_kind++] = part;
		}
	}
	for (size_t i = 0; i < 20 * n_of_kind; i++) {
		part = of_kind[dice_below(dice, n_of_kind)];
		if (!is_hopeless(example, part) &&
			(fact == NULL || plugin_declares(&(struct plugin_value){part->plugin, NULL}, fact))) {
			break;
		}
	}
	return part;
}

static bool is_in_unit_of_values(const struct param *param)
{
	static const char *const phrases[] = {"predictions' unit", "workload's unit", "unit of the values"};
	for (size_t i = 0; i < sizeof(phrases) / sizeof(phrases[0]); i++) {
		if (param->kind == PARAM_REAL && param->help != NULL && strstr(param->help, phrases[i]) != NULL) {
			return true;
		}
	}
	return false;
}

void example_put_scaled(struct example *example, const char *path, double value)
{
	assert(example->n_scaled < SCALED_MAX);
	path_join(example->scaled[example->n_scaled].path, "", path);
	example->scaled[example->n_scaled++].value = value;
}

static void put_choice(struct draft *draft, struct dice *dice, const char *key, const char *choices)
{
	const char *word = choices;
	size_t n_seen = 1;
	for (const char *bar = strchr(choices, '|'); bar != NULL; bar = strchr(bar + 1, '|')) {
		word = dice_below(dice, ++n_seen) == 0 ? bar + 1 : word;
	}
	draft_put(draft, key, "%.*s", (int)strcspn(word, "|"), word);
}

/* Gives a parameter a random value near its default, or leaves it alone. */
static void vary_param(struct example *example, struct dice *dice, const struct param *param, const char *key)
{
	const bool varies = dice_chance(dice, 0.25);
	char *end = NULL;
	double value = strtod(param->fallback != NULL ? param->fallback : "", &end);
	const bool is_number = param->fallback != NULL && end != param->fallback && *end == '\0';
	if (varies && param->kind == PARAM_REAL && fabs(value) < 1e6) {
		const double other = value == 0 ? dice_between(dice, 0, 0.2) : value * dice_between(dice, 0.3, 3);
		value = other >= param->min && (other <= param->max || param->max <= param->min) ? other : value;
	}
	if (is_in_unit_of_values(param)) {
		if ((is_number || varies) && fabs(value) < 1e100) { /* larger numbers mean "no limit" */
			example_put_scaled(example, key, value);
		}
	} else if (varies && param->kind == PARAM_REAL && is_number) {
		draft_put(&example->draft, key, "%.3g", value);
	} else if (varies && param->kind == PARAM_CHOICE) {
		put_choice(&example->draft, dice, key, param->choices);
	} else if (varies && param->kind == PARAM_BOOL) {
		put_choice(&example->draft, dice, key, "off|on");
	}
}

void example_remove(struct example *example, const char *path)
{
	draft_remove(&example->draft, path);
	size_t n_kept = 0;
	for (size_t i = 0; i < example->n_scaled; i++) {
		if (strncmp(example->scaled[i].path, path, strlen(path)) != 0) {
			example->scaled[n_kept++] = example->scaled[i];
		}
	}
	example->n_scaled = n_kept;
}

void example_put(struct example *example, struct dice *dice, const struct part *part, char path[DRAFT_PATH])
{
	const struct slot *slot = part->slots;
	assert(slot->owner == NULL);
	if (slot->param->kind == PARAM_PLUGIN) {
		example_remove(example, slot->param->name);
	}
	const bool fits = part_put_at(&example->draft, part, 0, path);
	assert(fits);
	for (const struct param *param = part->plugin->params; param != NULL && param->name != NULL; param++) {
		char key[DRAFT_PATH];
		path_join(key, path, param->name);
		/* Some settings of protocols are unsafe on purpose, so protocols keep their defaults. */
		if (draft_find(&example->draft, "", key) == NULL && strcmp(slot->param->name, "protocol") != 0) {
			vary_param(example, dice, param, key);
		}
	}
}

void example_put_attack(struct example *example, struct dice *dice, const struct part *attack)
{
	char path[DRAFT_PATH];
	example_remove(example, "attacks");
	example_put(example, dice, attack, path);
	draft_remove(&example->draft, "attacks.0.count");
	if (example_has_classes(example) && param_find(attack->plugin->params, "source") != NULL &&
		dice_chance(dice, 0.5)) {
		draft_put_all(&example->draft, "attacks.0.source=%s; attacks.0.target=%s", example->class_names[0],
			example->class_names[1]);
	}
	draft_put(&example->draft, "attacks.0.nodes", "[]"); /* example_write names the liars */
}

static void put_some(struct example *example, struct dice *dice, const char *kind, double probability)
{
	char path[DRAFT_PATH];
	if (dice_chance(dice, probability)) {
		example_put(example, dice, example_draw_part(example, dice, kind, NULL), path);
	}
}

/* --- The table --- */

bool example_has_classes(const struct example *example)
{
	return (example->form & (FORM_CLASSES | FORM_LEARNED_CLASSES)) != 0;
}

bool example_has_votes(const struct example *example)
{
	return example_has_classes(example) && !example->has_probabilities;
}

static bool is_learned(const struct example *example)
{
	return (example->form & (FORM_LEARNED_NUMBERS | FORM_LEARNED_CLASSES)) != 0;
}

static void draw_rows(struct example *example, struct dice *dice)
{
	static const double longest_gaps_s[] = {1, 1, 20, 5000};
	const double longest_gap_s = longest_gaps_s[dice_below(dice, 4)];
	const double level = dice_between(dice, example->form == FORM_VECTORS ? 10 : -20, 100);
	for (size_t row = 0; row < example->n_rows; row++) {
		double *features = example->features[row];
		example->truths[row] = level + dice_between(dice, -3, 3);
		features[0] = example->truths[row] + dice_between(dice, -1, 1);
		if (example_has_classes(example)) { /* each class is the truth of some row */
			example->truths[row] = (double)(row < CLASSES ? row : dice_below(dice, CLASSES));
			features[0] = example->truths[row] + dice_between(dice, -1, 1);
		}
		features[1] = dice_between(dice, 0, 5);
		if (row > 0) {
			example->times_s[row] = example->times_s[row - 1] +
				round(dice_between(dice, 300, 1000) * longest_gap_s) / 1000;
		}
	}
}

static void draw_source(struct example *example, struct dice *dice, size_t i, double gaps)
{
	struct source *source = &example->sources[i];
	snprintf(source->name, sizeof(source->name), "s%c", (char)('a' + i));
	source->sd = dice_between(dice, 0.1, dice_chance(dice, 0.2) ? 9 : 1);
	source->stake = dice_between(dice, 1, dice_chance(dice, 0.3) ? 100 : 10);
	source->lies = dice_chance(dice, 0.25);
	for (size_t row = 0; row < example->n_rows; row++) {
		double *report = &source->reports[row];
		*report = example->truths[row];
		if (!example_has_classes(example)) {
			*report += source->sd * dice_between(dice, -1, 1);
		} else if (dice_chance(dice, 0.4)) {
			*report = (double)dice_below(dice, CLASSES);
		}
		/* Each source reports in the first row, and each row has some report. */
		if (row > 0 && row % example->n_sources != i && dice_chance(dice, gaps)) {
			*report = NAN;
		}
	}
}

/* Coarse sensors, of which the last one repeats the first. */
static void round_reports(struct example *example)
{
	for (size_t row = 0; row < example->n_rows; row++) {
		for (size_t i = 0; i < example->n_sources; i++) {
			example->sources[i].reports[row] = round(4 * example->sources[i].reports[row]) / 4;
		}
		if (!isnan(example->sources[0].reports[row])) {
			example->sources[example->n_sources - 1].reports[row] = example->sources[0].reports[row];
		}
	}
}

static void draw_table(struct example *example, struct dice *dice, unsigned variety)
{
	example->n_rows = is_learned(example) ? 6 * example->n_sources + 4 : 2 * (2 + dice_below(dice, 3));
	example->has_times = (example->form & (FORM_NUMBERS | FORM_CLASSES)) != 0 && dice_chance(dice, 0.5);
	example->has_sds = example->form == FORM_NUMBERS && dice_chance(dice, 0.3);
	memcpy(example->class_names, (char[CLASSES][NAME_MAX_BYTES]){"ant", "bee", "cat", "dog"},
		sizeof(example->class_names));
	draw_rows(example, dice);
	const double gaps = (variety & WITH_GAPS) != 0 && dice_chance(dice, 0.3) ? 0.2 : 0;
	for (size_t i = 0; i < example->n_sources; i++) {
		draw_source(example, dice, i, gaps);
	}
	example->is_rounded = !example_has_classes(example) && dice->seed % 3 == 0;
	if (example->is_rounded) {
		round_reports(example);
	}
	example->sources[dice_below(dice, example->n_sources)].lies = true;
}

static void write_value(const struct example *example, double value, FILE *out)
{
	if (isnan(value)) {
		fputs(",", out);
	} else if (example_has_classes(example)) {
		fprintf(out, ",%s", example->class_names[(size_t)value]);
	} else {
		fprintf(out, ",%.17g", value * example->unit);
	}
}

/* The probabilities of a report follow from its class and its source's `sd`, so that laws can move them. */
static void write_report(const struct example *example, const struct source *source, size_t row, FILE *out)
{
	double weights[CLASSES], sum = 0;
	if (!example->has_probabilities) {
		write_value(example, source->reports[row], out);
		return;
	}
	for (size_t c = 0; c < CLASSES; c++) {
		weights[c] = 1.1 + sin(1e3 * source->sd * (1 + CLASSES * source->reports[row] + (double)c)) +
			2 * (source->reports[row] == (double)c);
		sum += weights[c];
	}
	for (size_t c = 0; c < CLASSES; c++) {
		fprintf(out, isnan(source->reports[row]) ? "," : ",%.17g", weights[c] / sum);
	}
}

static void write_heading(const struct example *example, const char *name, FILE *out)
{
	for (size_t c = 0; c < (example->has_probabilities ? CLASSES : 1); c++) {
		fprintf(out, example->has_probabilities ? ",%s_%s" : ",%s", name, example->class_names[c]);
	}
}

/* The columns `when` and `truth`, with which each table begins. */
static void begin_row(const struct example *example, size_t row, FILE *out)
{
	fprintf(out, "\n%.3f", example->times_s[row]);
	write_value(example, example->truths[row], out);
}

static void write_learned(const struct example *example, struct draft *draft, FILE *out)
{
	draft_put_all(draft, "workload.target=y; workload.features=[u, v]; workload.training=0.85");
	fputs("when,y,u,v", out);
	for (size_t row = 0; row < example->n_rows; row++) {
		begin_row(example, row, out);
		fprintf(out, ",%.6f,%.6f", example->features[row][0], example->features[row][1]);
	}
}

static void write_long(const struct example *example, struct draft *draft, FILE *out)
{
	draft_put_all(draft, "workload.item=id; workload.source=who; workload.value=what");
	if (example->has_sds) {
		draft_put(draft, "workload.sd", "[claim]");
	}
	fputs("when,truth,id,who", out);
	write_heading(example, "what", out);
	fputs(",claim", out);
	for (size_t row = 0; row < example->n_rows; row++) {
		for (const struct source *source = example->sources; source < example->sources + example->n_sources; source++) {
			if (!isnan(source->reports[row])) {
				begin_row(example, row, out);
				fprintf(out, ",%zu,%s", row, source->name);
				write_report(example, source, row, out);
				fprintf(out, ",%.17g", source->sd * example->unit);
			}
		}
	}
}

static void write_wide(const struct example *example, FILE *out)
{
	const struct source *end = example->sources + example->n_sources;
	fputs("when,truth", out);
	for (const struct source *source = example->sources; source < end; source++) {
		write_heading(example, source->name, out);
		if (example->has_sds) {
			fprintf(out, ",%s_sd", source->name);
		}
	}
	for (size_t row = 0; row < example->n_rows; row++) {
		begin_row(example, row, out);
		for (const struct source *source = example->sources; source < end; source++) {
			write_report(example, source, row, out);
			if (example->has_sds) {
				write_value(example,
					source->sd * (example->sds_vary ? 1.5 + sin(1e3 * source->sd * example->truths[row]) : 1), out);
			}
		}
	}
}

/* --- The scenario --- */

enum list { LIST_NAMES, LIST_SDS, LIST_STAKES, LIST_LIARS };

static void put_list(const struct example *example, struct draft *draft, const char *path, enum list list)
{
	char text[DRAFT_VALUE] = "";
	FILE *out = fmemopen(text, sizeof(text), "w");
	assert(out != NULL);
	for (size_t i = 0; i < example->n_sources; i++) {
		const struct source *source = &example->sources[i];
		if (list == LIST_STAKES) {
			fprintf(out, ", %.17g", source->stake);
		} else if (list != LIST_LIARS) {
			fprintf(out, ", %s%s", source->name, list == LIST_SDS ? "_sd" : "");
		} else if (source->lies) {
			fprintf(out, ", %zu", i);
		}
	}
	fclose(out);
	draft_put(draft, path, "[%s]", text + strspn(text, ", "));
}

static void write_table(const struct example *example, struct draft *draft, const char *path)
{
	FILE *out = fopen(path, "w");
	assert(out != NULL);
	draft_put(draft, "workload.data", "%s", path);
	if (example->has_times) {
		draft_put(draft, "workload.time", "when");
	}
	if (is_learned(example)) {
		write_learned(example, draft, out);
	} else {
		put_list(example, draft, "workload.sources", LIST_NAMES);
		if (example->has_probabilities) {
			draft_put(draft, "workload.probability_of", "[%s, %s, %s, %s]", example->class_names[0],
				example->class_names[1], example->class_names[2], example->class_names[3]);
		}
		if (example->has_sds) {
			put_list(example, draft, "workload.sd", LIST_SDS);
		}
		if (example->is_long) {
			write_long(example, draft, out);
		} else {
			write_wide(example, out);
		}
	}
	fputs("\n", out);
	fclose(out);
}

void example_write(const struct example *example, const char *table_path, char text[DRAFT_TEXT])
{
	struct draft draft = example->draft;
	if (example->form != FORM_BUILT_IN) {
		write_table(example, &draft, table_path);
	}
	if (example->has_stakes) {
		put_list(example, &draft, "stakes", LIST_STAKES);
	}
	if (draft_find(&draft, "attacks.0", "nodes") != NULL) {
		put_list(example, &draft, "attacks.0.nodes", LIST_LIARS);
	}
	for (size_t i = 0; i < example->n_scaled; i++) {
		draft_put(&draft, example->scaled[i].path, "%.17g", example->scaled[i].value * example->unit);
	}
	draft_text(&draft, text);
}

static enum form draw_form(struct dice *dice, unsigned forms)
{
	/* Models take longer, and therefore come less often. */
	static const enum form lots[] = {FORM_NUMBERS, FORM_NUMBERS, FORM_NUMBERS, FORM_NUMBERS, FORM_NUMBERS, FORM_CLASSES,
		FORM_CLASSES, FORM_CLASSES, FORM_CLASSES, FORM_VECTORS, FORM_VECTORS, FORM_LEARNED_NUMBERS,
		FORM_LEARNED_CLASSES, FORM_BUILT_IN, FORM_BUILT_IN, FORM_BUILT_IN};
	enum form form = 0;
	while ((form & forms) == 0) {
		form = lots[dice_below(dice, sizeof(lots) / sizeof(lots[0]))];
	}
	return form;
}

/* Returns whether the application has predictions, and therefore rules. */
static bool draw_application(struct example *example, struct dice *dice)
{
	struct draft *draft = &example->draft;
	if (example->form == FORM_BUILT_IN) {
		char path[DRAFT_PATH];
		const struct part *part = example_draw_part(example, dice, "workloads", NULL);
		const struct app *app = (const void *)part->plugin;
		part_put(draft, part, 0, path);
		draft_put_all(draft, "stop.items=6; stop.time=20 s");
		if (items_of(app) != NULL && items_of(app)->say == NULL) { /* validators train models */
			draft_put(draft, "predictor.train", "30");
		}
		if (draft_find(draft, path, "rounds") != NULL) { /* the default data of a training are large */
			draft_put_all(draft, "workload.data=features.csv; workload.label=label");
			if (dice_chance(dice, 0.3)) {
				draft_put(draft, "workload.precision", "single");
			}
			if (dice_chance(dice, 0.4)) {
				draft_put_all(draft, "workload.population=20; workload.cohort=7");
				if (dice_chance(dice, 0.5)) {
					draft_put_all(draft,
						"workload.answers.dropout=0.2; workload.answers.time.kind=exponential; workload.answers.time.mean=500 ms; workload.patience=2");
				}
			} else if (dice_chance(dice, 0.4)) {
				draft_put_all(draft, "workload.committee.kind=%s; workload.committee.attackers=collude",
					dice_chance(dice, 0.5) ? "elected" : "random");
			}
		}
		return !app->has_clients;
	}
	draft_put_all(draft, "workload.kind=readings; workload.unit=kg; workload.classes=%s",
		example_has_classes(example) ? "on" : "off");
	if (example_has_classes(example) && dice_chance(dice, 0.3)) {
		example->has_probabilities = true;
		draft_put(draft, "workload.probabilities", "on");
	}
	if (example->form == FORM_VECTORS) {
		draft_put(draft, "workload.vector", "2");
	}
	if (example->form == FORM_NUMBERS && example->has_times && dice_chance(dice, 0.2)) {
		draft_put_all(draft, "workload.publish.deviation=2 %%; workload.publish.every=1.7005 s");
	}
	if (dice_chance(dice, 0.1)) {
		draft_put(draft, "workload.reports", "sealed");
	}
	if (dice_chance(dice, 0.5)) {
		draft_put(draft, "workload.quorum", "n");
	}
	put_some(example, dice, "predictors", is_learned(example));
	return true;
}

void example_draw(struct example *example, struct dice *dice, unsigned forms, unsigned variety)
{
	*example = (struct example){.form = draw_form(dice, forms), .unit = 1};
	example->n_sources = 4 + dice_below(dice, SOURCES_MAX - 3);
	example->has_stakes = dice_chance(dice, 0.5);
	draw_table(example, dice, variety);
	struct draft *draft = &example->draft;
	char path[DRAFT_PATH];
	draft_put_all(draft, "seed=%zu; validators=%zu; stop.events=20000; record=[decisions, predictions, rewards]",
		dice_below(dice, 1000000), example->n_sources);
	put_choice(draft, dice, "protocol.kind", "central|pbft|none");
	const bool has_rules = draw_application(example, dice);
	if (example_has_votes(example)) {
		example_put(example, dice, example_draw_part(example, dice, "aggregators", "takes classes"), path);
	} else {
		put_some(example, dice, "aggregators", has_rules);
	}
	put_some(example, dice, "scorers", 0.4 * has_rules);
	put_some(example, dice, "monitors", 0.15 * has_rules);
	if ((variety & WITH_ATTACKS) != 0 && dice_chance(dice, 0.6)) {
		example_put_attack(example, dice, example_draw_part(example, dice, "attacks", NULL));
	}
	put_some(example, dice, "faults", (variety & WITH_FAULTS) != 0 ? 0.3 : 0);
	put_some(example, dice, "rewards", (variety & WITH_REWARDS) != 0 ? 0.15 : 0);
	if ((variety & WITH_NETWORKS) != 0) {
		put_some(example, dice, "protocols", 0.4);
		put_some(example, dice, "latencies", 0.4);
	}
	if ((variety & WITH_AUDITS) != 0 && dice_chance(dice, 0.3)) {
		draft_put_all(draft, "audit.share=0.7; audit.delay=0 s");
	}
}
