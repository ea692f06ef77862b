/* The output of `diff --json` and `verify --json`: one object on one line. `text` and `passed` are its last members, so that
 * the check of an archive can add its figures to them. */
#include "verify_changes.h"

#include "base/memory.h"
#include "base/text.h"
#include "first_difference.h"

#include <stdlib.h>

#define OBJECT_BEGIN "{\"origins\": "
#define TEXT_END "\", \"passed\": "

static const char *const side_names[2] = {"a", "b"};

static const char *truth(bool value)
{
	return value ? "true" : "false";
}

static void write_text_or_null(struct json *json, const char *name, const char *text)
{
	if (text == NULL) {
		json_formatted(json, name, "null");
	} else {
		json_text(json, name, text);
	}
}

static void write_texts(struct json *json, const char *name, const struct diff_texts *texts)
{
	json_texts(json, name, (const char *const *)texts->all, texts->n);
}

static void write_causes(struct json *json, const struct diff *diff)
{
	json_begin(json, "origins", '[');
	for (size_t i = 0; i < diff->n_origins; i++) {
		json_begin(json, NULL, '{');
		json_text(json, "key", diff->origins[i].key);
		write_text_or_null(json, "a", diff->origins[i].values[0]);
		write_text_or_null(json, "b", diff->origins[i].values[1]);
		json_end(json, '}');
	}
	json_end(json, ']');
	write_texts(json, "inputs", &diff->inputs);
	json_begin(json, "settings", '[');
	for (size_t i = 0; i < diff->n_settings; i++) {
		json_begin(json, NULL, '{');
		json_text(json, "key", diff->settings[i].key);
		write_texts(json, "a", &diff->settings[i].values[0]);
		write_texts(json, "b", &diff->settings[i].values[1]);
		json_formatted(json, "stated", "%s", truth(diff->settings[i].is_stated));
		json_end(json, '}');
	}
	json_end(json, ']');
}

static void write_runs(struct json *json, const struct diff *diff)
{
	json_begin(json, "runs", '{');
	json_numbers(json, {"common", diff->n_pairs}, {"differing", diff->n_differing}, {"tolerated", diff->n_tolerated},
		{"failed", diff_n_failed(diff)}, {"only_a", diff->sides[0].runs->n_rows - diff->n_pairs},
		{"only_b", diff->sides[1].runs->n_rows - diff->n_pairs});
	json_end(json, '}');
	json_begin(json, "verdicts", '[');
	for (enum verdict a = 0; a < VERDICTS; a++) {
		for (enum verdict b = 0; b < VERDICTS; b++) {
			if (a != b && diff->n_verdicts[a][b] > 0) {
				json_begin(json, NULL, '{');
				json_text(json, "a", verdict_name(a));
				json_text(json, "b", verdict_name(b));
				json_whole(json, "runs", (int64_t)diff->n_verdicts[a][b]);
				json_end(json, '}');
			}
		}
	}
	json_end(json, ']');
}

static void write_kpis(struct json *json, const struct changes *changes)
{
	json_begin(json, "kpis", '[');
	for (size_t i = 0; i < changes->diff.n_kpis; i++) {
		const struct diff_kpi *kpi = &changes->diff.kpis[i];
		const struct diff_mean *mean = changes_main_mean(kpi);
		json_begin(json, NULL, '{');
		json_text(json, "kpi", kpi->name);
		json_numbers(json, {"runs", kpi->n_runs}, {"largest", kpi->largest}, {"point", mean->point->number},
			{"mean_a", mean->values[0]}, {"mean_b", mean->values[1]}, {"p", mean->p});
		json_end(json, '}');
	}
	json_end(json, ']');
	if (changes->diff.has_other_seeds) {
		json_begin(json, "noise", '{');
		json_numbers(json, {"tests", changes->chance.n_tests}, {"beyond", changes->chance.n_beyond});
		json_end(json, '}');
	} else {
		json_formatted(json, "noise", "null");
	}
}

static void write_tables(struct json *json, const struct diff *diff)
{
	json_begin(json, "tables", '[');
	for (const struct diff_table *table = diff->tables; table < diff->tables + diff->n_tables; table++) {
		json_begin(json, NULL, '{');
		json_text(json, "table", table->name);
		json_numbers(
			json, {"runs", table->n_runs}, {"run_a", table->runs[0]}, {"run_b", table->runs[1]}, {"row", table->row});
		write_text_or_null(json, "column", table->column);
		for (size_t s = 0; s < 2; s++) {
			if (table->types[s] == COLUMN_STRING) {
				json_text(json, side_names[s], table->cells[s].string);
			} else if (table->types[s] == COLUMN_INT) {
				json_whole(json, side_names[s], table->cells[s].integer);
			} else {
				json_number(json, side_names[s], table->cells[s].real);
			}
		}
		json_numbers(json, {"item", table->item < 0 ? (double)NAN : (double)table->item},
			{"node", table->node < 0 ? (double)NAN : (double)table->node});
		json_end(json, '}');
	}
	json_end(json, ']');
	json_begin(json, "uncompared", '{');
	write_texts(json, "a", &diff->sides[0].uncompared);
	write_texts(json, "b", &diff->sides[1].uncompared);
	json_end(json, '}');
}

static void write_claims(struct json *json, const struct claims claims[2])
{
	json_begin(json, "claims", '[');
	for (size_t i = 0; i < claims[0].n; i++) {
		json_begin(json, NULL, '{');
		json_text(json, "says", claims[0].list[i].says);
		json_text(json, "a", claim_result_name(claims[0].list[i].result));
		json_text(json, "b", claim_result_name(claims[1].list[i].result));
		json_end(json, '}');
	}
	json_end(json, ']');
}

static const char *without_last_newline(char *text)
{
	const size_t n = strlen(text);
	if (n > 0 && text[n - 1] == '\n') {
		text[n - 1] = '\0';
	}
	return text;
}

void changes_json_begin(struct collected_output *output)
{
	output->before = stdout;
	stdout = must(open_memstream(&output->text, &output->n_bytes));
}

static void end_collecting(struct collected_output *output)
{
	FILE *collected = stdout;
	stdout = output->before;
	fclose(collected);
}

void changes_json_end(struct collected_output *output, const struct changes *changes, bool passed)
{
	static const char *const determinisms[] = {
		[DETERMINISM_UNTESTED] = "null", [DETERMINISM_HOLDS] = "true", [DETERMINISM_FAILS] = "false"};
	end_collecting(output);
	struct json json = {stdout};
	json_begin(&json, NULL, '{');
	write_causes(&json, &changes->diff);
	write_runs(&json, &changes->diff);
	write_kpis(&json, changes);
	write_tables(&json, &changes->diff);
	write_claims(&json, changes->claims);
	if (changes->diff.rules.is_repetition) {
		json_formatted(&json, "deterministic", "%s", determinisms[changes->determinism]);
	}
	if (changes->first != NULL) {
		first_difference_write(changes->first, &json);
	}
	json_text(&json, "text", without_last_newline(output->text));
	json_formatted(&json, "passed", "%s", truth(passed));
	json_end(&json, '}');
	putchar('\n');
	free(output->text);
}

/* Quotes within a JSON string have a backslash, so no text of a user contains TEXT_END. */
void changes_json_extend(char *output, bool passed)
{
	char *object = strstr(output, OBJECT_BEGIN);
	char *end = object == NULL ? NULL : strstr(object, TEXT_END);
	if (end == NULL) {
		return;
	}
	struct collected_output quoted;
	changes_json_begin(&quoted);
	text_print_json(stdout, without_last_newline(end + strcspn(end, "\n")));
	end_collecting(&quoted);
	*end = '\0';
	printf("%s%.*s" TEXT_END "%s}\n", object, (int)quoted.n_bytes - 2, quoted.text + 1, truth(passed));
	free(quoted.text);
}
