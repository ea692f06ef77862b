/* The row of a run in /runs. */
#include "lab/run.h"

#include "base/memory.h"
#include "sim/random.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

double kpi_of(const struct run_summary *summary, const char *name)
{
	int at = kpi_find(&summary->schemas->kpis, name);
	assert(at >= 0);
	return summary->kpis[at];
}

bool kpi_has_sure_gap(const struct kpi_list *list, const struct run_summary *summary, size_t kpi)
{
	const struct kpi *declared = list->kpis[kpi];
	const struct kpi_meaning meaning = kpi_meaning_of(declared);
	const struct run_outcome outcome = {.verdict = summary->verdict,
		.overloaded = summary->kpis[kpi_find(list, "overloaded")] == 1,
		.left = summary->left,
		.items = summary->kpis[kpi_find(list, "items")],
		.unanswered = summary->kpis[kpi_find(list, "unanswered")],
		.missing = summary->missing,
		.note_records = summary->note_records};
	return outcome_has_sure_gap(&outcome, declared->name, &meaning);
}

uint64_t run_index(const struct run_request *request)
{
	return request->point * (uint64_t)scenario_point(request->file, request->point)->replications +
		request->replication;
}

/* The seed has 63 bits, so that it is the same number in signed and unsigned columns. */
uint64_t run_seed(const struct run_request *request)
{
	uint64_t seed = scenario_point(request->file, request->point)->seed;
	return random_replication_seed(seed, request->replication) >> 1;
}

size_t run_row_begin(const struct run_request *request, union cell *cells)
{
	size_t at = 0;
	cells[at++].integer = (int64_t)run_index(request);
	cells[at++].integer = (int64_t)request->point;
	cells[at++].integer = (int64_t)request->replication;
	cells[at++].integer = (int64_t)run_seed(request);
	for (size_t i = 0; i < request->schemas->n_swept; i++) {
		struct swept_value value = scenario_swept_value(request->file, request->point, i);
		switch (request->schemas->tables[TABLE_RUNS].columns[at].type) {
		case COLUMN_INT:
			cells[at++].integer = value.integer;
			break;
		case COLUMN_REAL:
			cells[at++].real = value.is_int ? (double)value.integer : value.real;
			break;
		case COLUMN_STRING:
			cells[at++].string = value.text;
			break;
		}
	}
	return at;
}

void run_row(const struct run_request *request, const struct run_summary *summary, union cell *cells)
{
	const struct kpi_list *list = &request->schemas->kpis;
	size_t at = run_row_begin(request, cells);
	cells[at++].string = verdict_name(summary->verdict);
	cells[at++].string = summary->verdict_reason;
	for (size_t i = 0; i < list->n; i++) {
		if (list->kpis[i]->sort == SORT_COUNT) {
			cells[at++].integer = isnan(summary->kpis[i]) ? RUN_FAILED_COUNT : (int64_t)summary->kpis[i];
		} else if (kpi_is_stored(list->kpis[i])) {
			cells[at++].real = summary->kpis[i];
		}
	}
	cells[at++].string = cause_name(summary->left.cause);
	cells[at++].string = evidence_name(summary->left.evidence);
	cells[at++].string = summary->missing;
	cells[at++].string = summary->idle_parts;
	cells[at++].string = summary->idle_causes;
	cells[at++].string = summary->acted_keys;
	cells[at++].string = summary->notes;
	cells[at++].string = summary->note_records;
	cells[at++].string = summary->digest;
	assert(at == request->schemas->tables[TABLE_RUNS].n_columns);
}

void run_failed(
	const struct run_request *request, const char *reason, struct run_blocks *blocks, struct run_summary *summary)
{
	const struct table_schema *schema = &request->schemas->tables[TABLE_RUNS];
	union cell *cells = memory_zeroed(schema->n_columns, sizeof(*cells));
	*summary = (struct run_summary){
		.schemas = request->schemas,
		.run = run_index(request),
		.point = request->point,
		.replication = request->replication,
		.seed = run_seed(request),
		.verdict = VERDICT_FAILED,
	};
	snprintf(summary->verdict_reason, sizeof(summary->verdict_reason), "%s", reason);
	for (size_t i = 0; i < request->schemas->kpis.n; i++) {
		summary->kpis[i] = NAN;
	}
	run_row(request, summary, cells);
	block_append(&blocks->tables[TABLE_RUNS], schema, cells);
	free(cells);
}
