/* The table that ranks sampled keys by their influence on a KPI. */
#include "tables.h"

#include "statistics/influence.h"
#include "json_writer.h"
#include "statistics/limit_frame.h"
#include "study_sentences.h"
#include "table_parts.h"

#include <string.h>

static void add_share(struct grid *rows, struct cell_names names, double share)
{
	char text[32];
	snprintf(text, sizeof(text), "%.1f %%", 100 * share);
	cell_show(grid_number(rows, CELL_NUMBER, names, share), text);
}

/* The limits of a search are no runs, and their own table has their troubles. */
static void add_troubles(const struct grouping *grouping, size_t part, struct grid *rows)
{
	if (strcmp(grouping->pivot.column->name, LIMIT_KPI) == 0) {
		return;
	}
	size_t first = 0;
	while (grouping->groups[first].part != part) {
		first++;
	}
	grid_group_troubles(rows, "troubles", &grouping->groups[first], grouping_part_size(grouping, first));
}

static void add_keys(const struct influence *influence, size_t part, const char *name, struct grid *rows)
{
	static const char *const trends[] = {"", "rises", "falls", "rises and falls"};
	const struct ranking *ranking = &influence->of_part[part];
	for (size_t i = 0; i < influence->n_keys && ranking->refused == NULL; i++) {
		const struct sobol_index *index = &ranking->indices.of_input[ranking->order[i]];
		const struct factor *factor = &influence->grouping.frame->factors[influence->keys[ranking->order[i]]];
		grid_row(rows);
		grid_text(rows, CELL_WORDS, NAMED(NULL, "part", "part"), name);
		cell_show(grid_text(rows, CELL_NAME, NAMED("key", "key", "key"), factor->key), factor->name);
		add_share(rows, NAMED("total", "total", "total"), index->total.mean);
		add_share(rows, NAMED("95 % low", "low", "low"), index->total.low);
		add_share(rows, NAMED("high", "high", "high"), index->total.high);
		add_share(rows, NAMED("alone", "alone", "alone"), index->alone.mean);
		add_share(rows, NAMED(NULL, "alone_low", "alone_low"), index->alone.low);
		add_share(rows, NAMED(NULL, "alone_high", "alone_high"), index->alone.high);
		grid_text(rows, CELL_WORDS, NAMED("trend", "trend", "trend"), factor->ascends ? trends[index->trend] : "");
		grid_number(rows, CELL_COUNT, NAMED(NULL, "points", "points"), (double)ranking->n_points);
		add_share(rows, NAMED(NULL, "unexplained", "unexplained"), ranking->indices.unexplained);
		add_troubles(&influence->grouping, part, rows);
	}
}

static void print_for_people(const struct kpi_data *data, const struct influence *influence, FILE *out)
{
	char doubts[1000] = "";
	fprintf(out, "influence on %s: the fraction of its variance that each key explains\n", data->kpi);
	for (size_t part = 0; part < influence->grouping.n_parts; part++) {
		const struct ranking *ranking = &influence->of_part[part];
		struct grid rows = {0};
		const struct part_name name = grouping_part_name(&influence->grouping, part);
		fprintf(out, "\n%s%s", name.text, name.text[0] == '\0' ? "" : "\n");
		if (ranking->refused != NULL) {
			fprintf(out, "no ranking: %s\n", ranking->refused);
			continue;
		}
		add_keys(influence, part, name.text, &rows);
		char title[sizeof(name.text) + 40];
		snprintf(title, sizeof(title), "shares of its variance%s%s", name.text[0] == '\0' ? "" : "; ", name.text);
		grid_print_kpi(&rows, data, title, out);
		fprintf(out, "%zu points; unexplained: %.1f %%\n", ranking->n_points, 100 * ranking->indices.unexplained);
	}
	influence_doubts(influence, doubts, sizeof(doubts));
	fprintf(out,
		"\nSobol indices of a fitted polynomial, for the sampled ranges. total: the key's main effect plus its pairwise interactions. trend: how the KPI changes as the key grows. The confidence intervals come from a bootstrap, and their upper ends include the unexplained variance.%s\n",
		doubts);
	print_caveats(data, &influence->grouping.pivot, CAVEATS_OF_RUNS | CAVEATS_OF_VALUES, out);
}

/* `within`: an open object that takes the ranking; NULL: the ranking is the whole output. */
int influence_print(const struct kpi_data *data, struct json *within, FILE *out, struct results_error *error)
{
	struct influence influence;
	if (!influence_init(&influence, &data->frame, data->kpi, error)) {
		return WRONG_REQUEST;
	}
	enum compare_format format = data->request->format;
	influence.grouping.as_written = format == COMPARE_JSON || format == COMPARE_CSV;
	struct grid rows = {0};
	for (size_t part = 0; part < influence.grouping.n_parts && influence.grouping.as_written; part++) {
		add_keys(&influence, part, grouping_part_name(&influence.grouping, part).text, &rows);
	}
	if (within != NULL) {
		grid_print_json(&rows, within, "influence");
	} else if (format == COMPARE_JSON) {
		struct json json = {out, false};
		json_begin(&json, NULL, '{');
		json_text(&json, "kpi", data->kpi);
		grid_print_json(&rows, &json, "influence");
		json_output_end(&json);
	} else if (format == COMPARE_CSV) {
		grid_print_csv(&rows, out);
	} else if (format == COMPARE_WORDS) {
		influence_sentences(&influence, data->kpi, out);
	} else {
		print_for_people(data, &influence, out);
	}
	influence_finish(&influence);
	return 0;
}

int limit_influence_print(const struct frame *runs, const struct compare_request *request, struct json *within,
	FILE *out, struct results_error *error)
{
	struct kpi_data data = {.kpi = LIMIT_KPI, .request = request};
	if (!limit_frame_open(&data.frame, runs, request->where, request->n_where, error)) {
		return WRONG_REQUEST;
	}
	int status = influence_print(&data, within, out, error);
	frame_close(&data.frame);
	return status;
}
