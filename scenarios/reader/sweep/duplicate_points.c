#include "duplicate_points.h"
#include "point.h"
#include "intern.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/param_kind.h"
#include "workloads/items.h"
#include "workloads/quorums.h"
#include "workloads/rules.h"

#include <stdlib.h>
#include <string.h>

struct text_sink {
	struct content_sink sink;
	struct text *out;
};

static void add_to_text(struct content_sink *sink, const void *bytes, size_t n)
{
	text_add_n(((struct text_sink *)sink)->out, bytes, n);
}

/* Under `membership`, an `auto` differs from its number if it has another value for fewer members. */
static void add_member_sizes(const struct scenario *point, struct text_sink *sink)
{
	const struct workload_common *workload = point->workload.settings;
	const struct param *param = param_find(scenario_params, "protocol");
	for (int64_t m = 1; m <= point->n_validators; m++) {
		struct plugin_value protocol = point->protocol;
		protocol.settings = point->member_sizes[m].settings;
		if (protocol.settings != NULL) {
			param_content(param, &protocol, &sink->sink);
		}
	}
	text_add(sink->out, workload->auto_quorum ? "quorum of members" : "");
	text_add(sink->out, workload->auto_faulty ? "faulty of members" : "");
}

void point_content(const struct scenario *point, struct text *out)
{
	struct text_sink sink = {
		{add_to_text, .tables_by_address = true}, out}; /* csv_file in values.c reads each file only once */
	for (const struct param *param = scenario_params; param->name; param++) {
		/* Lists of names (sweep, record) are the same at all points. */
		if (param->kind != PARAM_NAMES) {
			param_content(param, (const char *)point + param->offset, &sink.sink);
		}
	}
	/* `quorum: auto` differs from its number if it waits for more, or follows the members. */
	const struct workload_common *workload = point->workload.settings;
	if (workload == NULL) {
		return;
	}
	if (point->member_sizes != NULL) {
		add_member_sizes(point, &sink);
	}
	const unsigned awaits = quorum_awaits(workload, &point->scorer, &point->aggregator, &point->rewards);
	if (workload->has_grace || (workload->auto_quorum && awaits != 0) || quorum_follows_members(point)) {
		text_add(out, "auto");
	}
	if (point->client_silence_ns > 0) {
		text_add(out, "auto timeout"); /* an explicit `client_timeout` is not shorter during a silence */
	}
	/* `aggregator.faulty: auto` differs from its number if it follows the peers or the sources that report, or if the
	 * rule then needs fewer reports. */
	const struct items_app *items = items_of((const void *)point->workload.plugin);
	const bool has_gaps = items != NULL && items->data != NULL && items->data->has_gaps;
	if (faulty_follows_peers(point) ||
		(workload->auto_faulty && (has_gaps || aggregator_runs_on_majority(&point->aggregator)))) {
		text_add(out, "auto faulty");
	}
}

/* Reports that point `b` of the product equals the earlier point `a`. The message only names keys with
 * different spellings, so it is the same for all values of the other keys and is printed once. */
static void refuse_point(const struct sweep *sweep, size_t a, size_t b, struct diagnostics *diagnostics)
{
	bool *differs = memory_zeroed(sweep->n_keys, sizeof(*differs));
	struct place first = {0}, second = {0};
	bool are_cases = false;
	for (size_t k = sweep->n_keys; k-- > 0;) {
		const struct sweep_key *key = &sweep->keys[k];
		const struct tree *left = key->cells[sweep_index(sweep, a, k)].tree;
		const struct tree *right = key->cells[sweep_index(sweep, b, k)].tree;
		differs[k] = sweep_index(sweep, a, k) != sweep_index(sweep, b, k);
		if (differs[k]) {
			are_cases |= strcmp(key->path, "case") == 0;
			first = left->place;
			second = right->place;
		}
	}
	struct text left = {0}, right = {0};
	sweep_describe(sweep, a, differs, " ", &left);
	sweep_describe(sweep, b, differs, " ", &right);
	char where[48] = "";
	if (first.source && first.source->has_lines) {
		snprintf(where, sizeof(where), " (line %u, column %u)", first.line + 1, first.column + 1);
	}
	diagnostics_error(diagnostics, second, "%s is the same setting as %s%s", right.bytes, left.bytes, where);
	diagnostics_note(diagnostics,
		are_cases
			? FOR_CALLER(
				  "cases must differ, and [[--set]] gives a key one value in all of them. `synod new --like consensus --data TABLE --set aggregator=FILE.lua` writes a study with your defence as a further case")
			: "equal points are not independent runs: remove one of them, and use `replications` for more runs");
	text_free(&left);
	text_free(&right);
	free(differs);
}

struct entry {
	uint64_t hash;
	size_t point; /* the point's number plus 1; 0: free */
};

void refuse_duplicate_points(const struct sweep *sweep, const size_t *origins, const struct scenario *points,
	size_t n_points, struct diagnostics *diagnostics)
{
	size_t capacity = 16;
	while (capacity < 2 * n_points) {
		capacity *= 2;
	}
	struct entry *entries = memory_zeroed(capacity, sizeof(*entries));
	struct text own = {0}, other = {0};
	for (size_t i = 0; n_points > 1 && i < n_points && !diagnostics_full(diagnostics); i++) {
		own.n = 0;
		point_content(&points[i], &own);
		uint64_t hash = intern_hash(own.bytes, own.n);
		size_t at = hash & (capacity - 1);
		bool again = false;
		for (; entries[at].point && !again; at = (at + 1) & (capacity - 1)) {
			if (entries[at].hash != hash) {
				continue;
			}
			size_t earlier = entries[at].point - 1;
			if (points[earlier].counts_of_f != points[i].counts_of_f) {
				continue; /* a sweep that compares f with a number may include the size at which they meet */
			}
			other.n = 0;
			point_content(&points[earlier], &other);
			again = own.n == other.n && !memcmp(own.bytes, other.bytes, own.n);
			if (again) {
				refuse_point(sweep, origins[earlier], origins[i], diagnostics);
			}
		}
		if (!again) {
			entries[at] = (struct entry){hash, i + 1};
		}
	}
	text_free(&own);
	text_free(&other);
	free(entries);
}
