/* The name of a cell in a sentence: its values of the swept keys. */
#include "cell.h"

#include "runs/level_names.h"

/* Do all rows with this row's value of `a` have its value of `b`? */
static bool implies(const struct frame *frame, const struct factor *a, const struct factor *b, size_t row)
{
	size_t i = 0;
	while (i < frame->n_rows && (a->of_row[i] != a->of_row[row] || b->of_row[i] == b->of_row[row])) {
		i++;
	}
	return i == frame->n_rows;
}

void pivot_name(const struct pivot *pivot, uint64_t keys, size_t row, char *out, size_t size)
{
	const struct frame *frame = pivot->request.frame;
	const struct factor *first_zipped = NULL;
	const char *comma = "";
	for (size_t f = 0; f < frame->n_factors; f++) {
		const struct factor *factor = &frame->factors[f];
		if ((keys >> f & 1) == 0 || factor->n_levels < 2 ||
			(factor->zipped && first_zipped != NULL && implies(frame, first_zipped, factor, row))) {
			continue;
		}
		char label[CAVEATS_BYTES / 4] = "";
		if (factor->given == NULL && factor_name_form(factor, factor->of_row[row], LEVEL_NAMED) == NAME_NUMBERED) {
			factor_describe(factor, factor->of_row[row], label, sizeof(label));
		} else {
			factor_level_label(label, factor, factor->of_row[row]);
		}
		text_append(out, size, strcmp(label, "none") == 0 ? "%s%s %s" : "%s%.0s%s", comma, factor->bare, label);
		comma = ", ";
		first_zipped = first_zipped == NULL && factor->zipped ? factor : first_zipped;
	}
}
