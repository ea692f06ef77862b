#include "base/claim_form.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* An unknown unit after a blank may be that of the workload's values. `unit` then points into `bound`. */
static bool read_parts(const char *name, size_t length, const char *sign, const char *bound, struct condition *out)
{
	char text[200], *end;
	if (length + strlen(bound) >= 190) {
		return false;
	}
	snprintf(text, sizeof(text), "%.*s%s%s", (int)length, name, sign, bound);
	if (condition_parse(text, out)) {
		return isfinite(out->bound);
	}
	const double number = strtod(bound + strspn(bound, "<>= "), &end);
	text[strlen(text) - strlen(end)] = '\0';
	const bool good = *end == ' ' && isfinite(number) && condition_parse(text, out);
	out->unit = end + strspn(end, " ");
	return good;
}

static bool read_comparison(struct claim_form *form, const char *that, bool has_than)
{
	static const char *const words[] = {"lower", "equal", "higher"};
	static const char *const verdicts[] = {"completed", "stalled", "unsafe", "limit", "overloaded", "unfinished",
		"halted", "starved", "training_diverged"};
	const size_t length = strcspn(that, " <>=");
	const char *rest = that + length + strspn(that + length, " ");
	for (int i = 0; i < 3 && has_than; i++) {
		if (strcmp(rest, words[i]) == 0) {
			form->direction = i - 1;
			return read_parts(that, length, "", "", &form->that);
		}
	}
	if (has_than) {
		return false;
	}
	for (size_t i = 0; i < sizeof(verdicts) / sizeof(verdicts[0]); i++) {
		rest = strcmp(that, verdicts[i]) == 0 ? "=1" : rest;
	}
	if (rest[0] == '=') {
		return read_parts(that, length, "<=", rest + 1, &form->that);
	}
	form->direction = rest[0] == '<' ? -1 : 1;
	return (rest[0] == '<' || rest[0] == '>') && read_parts(that, length, "", rest, &form->that);
}

/* The number of `2x`, `2×` or `2 times`. 0: the margin has another form. */
static double factor_of(const char *margin)
{
	char *end;
	const double factor = strtod(margin, &end);
	end += strspn(end, " ");
	return strcmp(end, "x") == 0 || strcmp(end, "×") == 0 || strcmp(end, "times") == 0 ? factor : 0;
}

const char *claim_form_read(
	struct claim_form *form, const char *that, const char *margin, const char *in, const char *over, bool has_than)
{
	const bool has_margin = margin[0] != '\0';
	*form = (struct claim_form){.margin.unit = "", .in_every_run = in[0] != '\0', .over_answered = over[0] != '\0'};
	if (!read_comparison(form, that, has_than)) {
		return has_than
			? "with `than`, a claim's `that` is a KPI and `lower`, `higher` or `equal`, such as `mae lower`; `margin: 2x` adds a ratio"
			: "without `than`, a claim's `that` is a verdict or a KPI with a bound, such as `latency_p99_s < 500 ms`";
	}
	if (form->in_every_run && strcmp(in, "every run") != 0) {
		return "a claim's `in` can only be `every run`; leave it out for a claim about means";
	}
	if (form->over_answered && strcmp(over, "answered items") != 0) {
		return "a claim's `over` can only be `answered items`; leave it out for a claim about all items";
	}
	form->factor = factor_of(margin);
	if (form->factor != 0 && !(has_than && form->factor > 1 && isfinite(form->factor))) {
		return "a ratio as a claim's `margin` needs `than`, and must be above 1: half as much is `lower` with `margin: 2x`";
	}
	if (has_margin && form->factor == 0 &&
		!(read_parts("m", 1, "<", margin, &form->margin) && form->margin.bound > 0)) {
		return "a claim's `margin` must be above 0, such as 0.01, 5 ms or 10 %, or a ratio such as 2x";
	}
	if (has_margin && !has_than && form->direction != 0) {
		return "a claim with < or > has no `margin`: change its bound instead";
	}
	if (form->direction == 0 && !has_margin && has_than && !form->in_every_run) {
		return "no test can show that two means are equal: add a `margin` such as 5 %, or `in: every run`";
	}
	form->in_every_run |= form->direction == 0 && !has_margin;
	form->allows_equal = form->direction == 0 || form->that.sign[1] == '=';
	return NULL;
}
