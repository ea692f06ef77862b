/* The words of titles and captions about a layout (factor_layout.h). */
#include "factor_layout.h"

#include "base/memory.h"
#include "runs/study_keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define UNANSWERED_BYTES 140 /* of this sentence in a caption: three lines of a column */

void key_prose(char out[LABEL_MAX], const struct factor *factor)
{
	snprintf(out, LABEL_MAX, "%s", factor->label);
	char *bracket = strstr(out, " (");
	if (bracket != NULL) {
		*bracket = '\0';
	}
	if (factor->renamed) {
		return;
	}
	if (strcmp(out, "attack from") == 0) {
		strcpy(out, "start of the attack");
	} else if (strchr(factor->key, '.') != NULL && (strcmp(out, "attacks") == 0 || strcmp(out, "faults") == 0)) {
		out[strlen(out) - 1] = '\0'; /* one element of the list */
	}
}

const char *rate_words(double per_s, char out[LABEL_MAX])
{
	char digits[32];
	snprintf(digits, sizeof(digits), per_s >= 1000 && per_s < 1e15 ? "%.0f" : "%.4g", per_s);
	size_t n = strspn(digits, "0123456789");
	out[0] = '\0';
	for (size_t i = 0; i < n; i++) {
		text_append(out, LABEL_MAX, "%s%c", i > 0 && (n - i) % 3 == 0 ? "," : "", digits[i]);
	}
	text_append(out, LABEL_MAX, "%s/s", digits + n);
	return out;
}

static void describe(const char *subject, const char *start, const char *rest, const char *end, char *out, size_t size)
{
	char sentence[600];
	snprintf(sentence, sizeof(sentence), " %s%s%s%s%s.", subject == NULL ? "" : subject, subject == NULL ? "" : ": ",
		start, rest, end);
	if (subject == NULL && sentence[1] >= 'a' && sentence[1] <= 'z') {
		sentence[1] = (char)(sentence[1] - 'a' + 'A');
	}
	text_append(out, size, "%s", sentence);
}

void layout_describe(const struct layout *layout, const char *subject, char *out, size_t size)
{
	size_t n = layout_n_unassigned(layout), i = 0;
	if (n > 0) {
		char averaged[256] = "", word[LABEL_MAX];
		for (size_t f = 0; f < layout->frame->n_factors; f++) {
			if (layout->unassigned[f]) {
				key_prose(word, &layout->frame->factors[f]);
				list_append(averaged, sizeof(averaged), word, i++, n);
			}
		}
		describe(subject, "averaged over ", averaged, " within each replication", out, size);
	}
	if (layout->unshared[0] != '\0') {
		describe(subject, "runs with ", layout->unshared, " are left out, since some points have none", out, size);
	}
	if (layout->unlike) {
		describe(subject, "the points are means over different settings", "", ", and cannot be compared", out, size);
	}
	if (layout->fixed[0] != '\0') {
		describe(subject, "only runs with ", layout->fixed, "", out, size);
	}
	if (layout->inert[0] != '\0') {
		describe(subject, "these values do not depend on ", layout->inert, "", out, size);
	}
	if (layout->aliased[0] != '\0') {
		describe(NULL, "varied together: ", layout->aliased, "", out, size);
	}
	if (layout->equal[0] != '\0') {
		describe(NULL, "equal panels are drawn once: ", layout->equal, "", out, size);
	}
}

/* Do the names of a key's values leave open what they are? "7 validators" and "fast path on" do not. */
static bool values_omit_key(const struct factor *factor)
{
	if (factor_is_number(factor)) {
		return false;
	}
	bool omit = false;
	for (size_t level = 0; level < factor->n_levels && !omit; level++) {
		char name[LABEL_MAX];
		factor_level_label(name, factor, level);
		omit = strstr(name, factor->bare) == NULL;
	}
	return omit;
}

/* Keys at the top of a scenario are nouns: `protocol`, `attacks.0.kind`. Others may be any word: `workload.verify`. */
static bool is_noun(const struct factor *factor)
{
	const char *rest = factor->key + strcspn(factor->key, ".");
	rest += strspn(rest, ".0123456789");
	return *rest == '\0' || strcmp(rest, "kind") == 0;
}

void axis_set_heading(struct axis *axis, const struct frame *frame)
{
	char keys[LABEL_MAX] = "";
	bool needed = false;
	for (size_t k = 0; k < axis->n_factors; k++) {
		const struct factor *factor = &frame->factors[axis->factors[k]];
		text_append(keys, sizeof(keys), "%s%s", k > 0 ? ", " : "", factor->bare);
		needed |= !is_noun(factor) && values_omit_key(factor);
	}
	if (needed) {
		text_append(axis->heading, sizeof(axis->heading), "%s: ", keys);
	}
}

void layout_title(const struct layout *layout, const char *subject, char *out, size_t size)
{
	static const enum axis_id order[] = {AXIS_PANEL, AXIS_COLOUR, AXIS_X, AXIS_TINT};
	const struct factor *named[FACTORS_MAX];
	size_t n = 0;
	for (size_t a = 0; a < AXIS_N; a++) {
		const struct axis *axis = &layout->axes[order[a]];
		for (size_t k = 0; k < axis->n_factors; k++) {
			named[n] = &layout->frame->factors[axis->factors[k]];
			n += is_noun(named[n]) && values_omit_key(named[n]);
		}
	}
	snprintf(out, size, "%s%s", subject, n > 0 ? " for each " : "");
	for (size_t i = 0; i < n; i++) {
		char word[LABEL_MAX], noun[LABEL_MAX + 8];
		key_prose(word, named[i]);
		snprintf(noun, sizeof(noun), "%s%s", word_is_plural(word) ? "set of " : "", word);
		list_append(out, size, noun, i, n);
	}
}

/* The sentence about unanswered items, for the place along x at which each colour has the largest share. A share of all
 * places together would be in no table. */
static void describe_worst_places(const struct layout *layout, char out[UNANSWERED_BYTES])
{
	const struct frame *frame = layout->frame;
	const struct axis *x = &layout->axes[AXIS_X], *colours = &layout->axes[AXIS_COLOUR];
	const struct factor *factor = &frame->factors[x->factors[0]];
	double *unanswered = memory_zeroed(2 * frame->n_rows, sizeof(*unanswered)), *items = unanswered + frame->n_rows;
	struct cell {
		double unanswered, items;
		size_t level;
	} *cells = memory_zeroed(colours->n * x->n, sizeof(*cells));
	size_t *worst = memory_zeroed(colours->n, sizeof(*worst));
	char **names = memory_zeroed(colours->n, sizeof(*names));
	bool *used = memory_zeroed(frame->n_rows, sizeof(*used));
	frame_values(frame, "unanswered", unanswered);
	frame_values(frame, "items", items);
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (layout->used[row] && items[row] > 0) {
			struct cell *cell = &cells[colours->of_row[row] * x->n + x->of_row[row]];
			*cell = (struct cell){cell->unanswered + unanswered[row], cell->items + items[row], factor->of_row[row]};
		}
	}
	for (size_t c = 0; c < colours->n; c++) {
		const struct cell *own = &cells[c * x->n];
		double most = 0;
		for (size_t i = 0; i < x->n; i++) {
			if (own[i].items > 0 && own[i].unanswered / own[i].items >= most) {
				most = own[i].unanswered / own[i].items;
				worst[c] = i;
			}
		}
		char place[LABEL_MAX], name[3 * LABEL_MAX];
		factor_level_label(place, factor, own[worst[c]].level);
		if (factor->ascends && factor->unit != NULL && strcmp(factor->unit, "1/s") == 0) {
			rate_words(strtod(factor->levels[own[worst[c]].level], NULL), place);
		}
		snprintf(name, sizeof(name), colours->n > 1 ? "%.150s (%s)" : "%s(%s)", colours->names[c], place);
		names[c] = memory_copy_text(name);
	}
	for (size_t row = 0; row < frame->n_rows; row++) {
		used[row] = layout->used[row] && x->of_row[row] == worst[colours->of_row[row]];
	}
	frame_unanswered(frame, used, colours->of_row, names, colours->n, out, UNANSWERED_BYTES);
	if (colours->n == 1 && out[0] != '\0') { /* the sentence does not name a single group */
		out[strlen(out) - 1] = ' ';
		text_append(out, UNANSWERED_BYTES, "%s.", names[0]);
	}
	for (size_t c = 0; c < colours->n; c++) {
		free(names[c]);
	}
	free(used);
	free(names);
	free(worst);
	free(cells);
	free(unanswered);
}

void layout_describe_runs(const struct layout *layout, char *out, size_t size)
{
	const struct axis *groups = &layout->axes[AXIS_COLOUR];
	if (groups->n < 2 && layout->axes[AXIS_X].n > 1) {
		groups = &layout->axes[AXIS_X];
	}
	char runs[400], repetitions[120], unanswered[UNANSWERED_BYTES];
	frame_rounded_shares(layout->frame, layout->used, runs, sizeof(runs));
	text_append(out, size, "%s%s", runs[0] != '\0' ? " " : "", runs);
	frame_repetitions(layout->frame, layout->used, repetitions, sizeof(repetitions));
	text_append(out, size, "%s%s", repetitions[0] != '\0' ? " " : "", repetitions);
	frame_verdicts(layout->frame, layout->used, runs, sizeof(runs));
	char *const *names = groups->whole != NULL ? groups->whole : groups->names;
	const struct axis *x = &layout->axes[AXIS_X];
	if (x->n > 1 && (layout->axes[AXIS_COLOUR].n > 1 || layout->frame->factors[x->factors[0]].ascends)) {
		describe_worst_places(layout, unanswered);
	} else {
		frame_unanswered(layout->frame, layout->used, groups->of_row, names, groups->n, unanswered, sizeof(unanswered));
	}
	text_append(out, size, "%s%s%s%s%s", runs[0] != '\0' ? " " : "", runs,
		layout->without_unsafe ? " Costs, latencies and outages exclude unsafe runs." : "",
		unanswered[0] != '\0' ? " " : "", unanswered);
}
