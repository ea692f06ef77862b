/* Checks the form of `claims`, which change nothing in a run. analysis/claims/ tests them against the results. */
#include "scenario_file.h"

#include "base/claim_form.h"
#include "scenarios/as_data.h"

#include <assert.h>
#include <string.h>

#define SENTENCE_MAX 500 /* bytes */
#define EXAMPLE \
	"write claims: [{says: Raft is faster., that: latency_mean_s lower, where: [protocol=raft], than: [protocol=pbft]}]"

static const char *text_of(const struct tree *claim, const char *key)
{
	const struct tree *value = tree_get(claim, key);
	return value == NULL ? "" : value->text;
}

static bool is_condition(const struct tree *value)
{
	return value->kind == TREE_SCALAR && selector_of(value->text).sign[0] != '\0';
}

/* Returns NULL, or the end of a sentence about the key. */
static const char *mistake_of(const char *key, const struct tree *value)
{
	if (is_one_of(key, "says|that|margin|in|over")) {
		const bool good = value->kind == TREE_SCALAR && value->text[0] != '\0' && strlen(value->text) <= SENTENCE_MAX;
		return good ? NULL : "must be one text of at most 500 bytes";
	}
	if (!is_one_of(key, "where|than")) {
		return "is unknown: a claim has says, that, where, than, margin, in and over. Put a sentence with a comma in quotes";
	}
	bool good = value->kind == TREE_LIST && value->n > 0 && value->n <= CLAIM_CONDITIONS_MAX;
	for (size_t i = 0; good && i < value->n; i++) {
		good = is_condition(value->values[i]);
	}
	return good || is_condition(value) ? NULL : "must be a list of 1 to 16 conditions such as KEY=VALUE or KEY<=2";
}

static bool check_claim(const struct tree *claim, struct diagnostics *diagnostics)
{
	for (size_t i = 0; claim->kind == TREE_MAP && i < claim->n; i++) {
		const char *key = claim->keys[i]->text, *mistake = mistake_of(key, claim->values[i]);
		if (mistake != NULL) {
			diagnostics_error(diagnostics, claim->keys[i]->place, "a claim's `%s` %s", excerpt(key).text, mistake);
			return false;
		}
	}
	struct claim_form form;
	const char *mistake = "a claim needs a sentence under `says`, and a comparison under `that`";
	if (claim->kind == TREE_MAP && tree_get(claim, "says") != NULL && tree_get(claim, "that") != NULL) {
		mistake = claim_form_read(&form, text_of(claim, "that"), text_of(claim, "margin"), text_of(claim, "in"),
			text_of(claim, "over"), tree_get(claim, "than") != NULL);
	}
	if (mistake != NULL) {
		diagnostics_error(diagnostics, claim->place, "%s", mistake);
	}
	return mistake == NULL;
}

void claims_check_form(const struct tree *claims, struct diagnostics *diagnostics)
{
	if (section_is_empty(claims)) {
		return;
	}
	bool good = claims->kind == TREE_LIST && claims->n <= CLAIMS_MAX;
	const size_t n = good ? claims->n : 0;
	if (!good) {
		diagnostics_error(diagnostics, claims->place, "`claims` must be a list of at most %d claims", CLAIMS_MAX);
	}
	for (size_t i = 0; i < n; i++) {
		good &= check_claim(claims->values[i], diagnostics);
	}
	if (!good) {
		diagnostics_note(diagnostics, EXAMPLE);
	}
}

bool scenario_expects_unsafe(const struct scenario_file *file)
{
	const struct tree *claims = tree_get(file->root, "claims");
	bool expects = false;
	for (size_t i = 0; !section_is_empty(claims) && i < claims->n; i++) {
		struct claim_form form;
		expects |= claim_form_read(&form, text_of(claims->values[i], "that"), "", "", "", false) == NULL &&
			strcmp(form.that.name, "unsafe") == 0 && form.direction >= 0 && form.that.bound > 0;
	}
	return expects;
}

bool scenario_has_claims(const struct scenario_file *file)
{
	return !section_is_empty(tree_get(file->root, "claims"));
}

void scenario_tell_misfit(
	const struct scenario_file *file, size_t claim, const char *why, bool is_strict, struct diagnostics *diagnostics)
{
	const struct tree *claims = tree_get(file->root, "claims");
	assert(claim < claims->n);
	if (is_strict && strstr(file->text, "# " CHANGES_BEGIN) == NULL) {
		diagnostics_error(diagnostics, claims->values[claim]->place, "this claim cannot be tested: %s", why);
	} else {
		diagnostics_warning(diagnostics, claims->values[claim]->place, "this claim cannot be tested: %s", why);
	}
}
