#include "craft_gaps.h"

#include "call_craft.h"

static bool has_number(const bool *gaps, uint32_t k)
{
	return gaps == NULL || !gaps[k];
}

/* Copies number k of those of the n rows that have it, and returns their number. */
static uint32_t pack_column(
	const double *rows, const bool *const *gaps, uint32_t n, uint32_t dims, uint32_t k, double *column)
{
	uint32_t n_packed = 0;
	for (uint32_t i = 0; i < n; i++) {
		if (has_number(gaps[i], k)) {
			column[n_packed++] = rows[(size_t)i * dims + k];
		}
	}
	return n_packed;
}

void craft_around_gaps(const struct plugin_value *attack, const struct craft_view *view, const bool *const *honest_gaps,
	const bool *const *own_gaps, double *out)
{
	assert(view->own != NULL);
	struct arena scratch = {0};
	double *honest = arena_array(&scratch, double, view->n_honest),
		   *own = arena_array(&scratch, double, view->n_faulty);
	double *lies = arena_array(&scratch, double, view->n_faulty);
	for (uint32_t k = 0; k < view->dims; k++) {
		struct craft_view column = {.honest = honest,
			.n_honest = pack_column(view->honest, honest_gaps, view->n_honest, view->dims, k, honest),
			.own = own,
			.n_faulty = pack_column(view->own, own_gaps, view->n_faulty, view->dims, k, own),
			.dims = 1,
			.decision = view->decision == NULL ? NULL : &view->decision[k],
			.stream = view->stream,
			.works = view->works,
			.memory = view->memory,
			.item = view->item,
			.first = k};
		const uint32_t n_missing = view->n_honest - column.n_honest + view->n_faulty - column.n_faulty;
		if (n_missing == 0 || column.n_faulty == 0) {
			continue;
		}
		column.n = view->n - n_missing;
		if (column.n_honest > 0) {
			call_craft(attack, &column, lies);
		}
		const double *sent = column.n_honest > 0 ? lies : own; /* as for an item without honest reports */
		for (uint32_t i = 0; i < view->n_faulty; i++) {
			if (has_number(own_gaps[i], k)) {
				out[(size_t)i * view->dims + k] = *sent++;
			}
		}
	}
	arena_finish(&scratch);
}
