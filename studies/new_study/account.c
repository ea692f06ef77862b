/* What `synod new --data` writes for the user: how it has read the table, what it has guessed, and the scenario's text. */
#include "study.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/text.h"
#include "scenarios/scenario.h"
#include "scenarios/table_statement.h"

#include <string.h>

#define CLASSES_LISTED 40
#define SOURCES_LISTED 100

void study_print_reading(struct study *study, FILE *out)
{
	const struct readings_outline *outline = &study->outline;
	fputs(strchr(scenario_table_accounts(study->file), ' ') + 1, out); /* without the key */
	if (study->trains) {
		return;
	}
	if (outline->n_sources > 0) {
		fprintf(out, "These are %zu items with %zu reports of %u sources.\n", outline->n_items, outline->n_reports,
			outline->n_sources);
	} else {
		fprintf(out, "Of the used rows, %zu are for training and %zu are items, with %u features.\n",
			outline->n_training, outline->n_items, outline->n_features);
	}
	if (outline->n_classes > 0) {
		fprintf(out, "The values are %s%u classes", outline->has_votes ? "" : "probabilities of ", outline->n_classes);
		for (uint32_t i = 0; i < outline->n_classes && i < CLASSES_LISTED; i++) {
			fprintf(out, "%s%s", i == 0 ? ": " : ", ", excerpt(outline->classes[i]).text);
		}
		fputs(outline->n_classes > CLASSES_LISTED ? " and more.\n" : ".\n", out);
	} else {
		fprintf(out, "The values are numbers from %g to %g. An error above %g is a wrong decision (`max_error`).\n",
			outline->low, outline->high, outline->max_error);
	}
	if (outline->may_be_classes) {
		fputs(
			FOR_CALLER(
				"If these few whole numbers are classes, add [[--set workload.classes=on]], or `classes: on` to the workload.\n"),
			out);
	}
	if (study_may_be_probabilities(outline) && !outline->may_be_classes) {
		fputs(
			FOR_CALLER(
				"If these numbers are probabilities of one of two classes, add [[--set workload.probability_of=CLASS]].\n"),
			out);
	}
	study_tell_labels(study, out);
	if (!outline->has_truth && !study_has_labels(study)) {
		fputs("There is no truth (--truth): `shift` shows how far attacks move the decisions.\n", out);
	}
}

static bool is_guessed(struct study *study, enum data_option role)
{
	return study_has(study, role) && !draft_setting(&study->draft, study_roles[role].key)->by_user;
}

void study_mark_guess(struct study *study)
{
	for (enum data_option role = DATA_SOURCES; role <= DATA_TIME && !study->trains; role++) {
		if (is_guessed(study, role)) {
			draft_propose(&study->draft, "workload.guessed", "on",
				"delete this line once you have checked the roles of the columns");
		}
	}
}

void study_print_guess(struct study *study, FILE *out)
{
	bool has_begun = false;
	for (enum data_option role = DATA_SOURCES; role <= DATA_TARGET; role++) {
		const char *key = study_roles[role].key;
		const struct name_list sources = {study->outline.n_sources, study->outline.sources};
		const struct name_list names = role == DATA_SOURCES ? sources : study_names(study, key);
		if (!is_guessed(study, role) || names.n > SOURCES_LISTED) {
			continue;
		}
		if (!has_begun) {
			fputs("To correct the guessed roles, edit these options and add them to your command:\n    --force", out);
			has_begun = true;
		}
		const char *option = draft_format(&study->draft, " --%s ", key + strlen("workload."));
		for (size_t i = 0; i < names.n; i++) { /* a heading with a comma needs an option of its own */
			const bool joins = i > 0 && strchr(names.names[i - 1], ',') == NULL && strchr(names.names[i], ',') == NULL;
			fputs(joins ? "," : option, out);
			text_print_shell(out, names.names[i]);
		}
	}
	fputs(has_begun ? "\n" : "", out);
}

/* Prints words of a command, and then the scenario's name with another ending. */
static void print_with_name(struct study *study, const char *words, const char *ending, FILE *out)
{
	const char *dot = strrchr(study->path, '.');
	const int n = (int)(dot == NULL ? strlen(study->path) : (size_t)(dot - study->path));
	fputs(words, out);
	text_print_shell(out, draft_format(&study->draft, "%.*s%s", n, study->path, ending));
}

char *study_scenario_text(struct study *study)
{
	char *text;
	size_t size;
	FILE *out = must(open_memstream(&text, &size));
	if (study->like_consensus) {
		fputs(
			"# Attackers falsify their reports of these data. The validators decide alone (`none`), or first agree by Raft or PBFT.\n"
			"#     synod plot it.h5 -o it.png\n",
			out);
		draft_print(&study->draft, out);
		fputs(
			"# To add your defence as a case, repeat `synod new` with --set aggregator=FILE.lua or --set scorer=FILE.lua.\n",
			out);
		fclose(out);
		return text;
	}
	if (study->trains) {
		fputs("# Which aggregator learns these data when a node poisons its updates?\n", out);
	} else if (study_has_labels(study)) {
		fputs("# Which scorer finds the faulty readings in these data?\n", out);
	} else {
		fputs("# Which aggregator stays accurate on these data when attackers falsify their reports?\n", out);
	}
	fputs("#     synod plot it.h5 -o it-figures\n", out); /* `synod new` replaces "it" with the name */
	draft_print(&study->draft, out);
	if (study->outline.span_s > 0 && study->outline.n_classes == 0) {
		fputs("\n# The truth, the reports and the decisions over time:\n#     synod run ", out);
		text_print_shell(out, study->path);
		print_with_name(study, " --set 'record=[readings]' --set replications=1 -o ", "-time.h5", out);
		print_with_name(study, "\n#     synod plot ", "-time.h5", out);
		print_with_name(study, " --kind readings -o ", "-figures", out);
		fputs("\n", out);
	}
	fprintf(out, "\n# `synod list %s` describes the keys of the workload.\n", study->trains ? "fltrain" : "readings");
	fclose(out);
	return text;
}
