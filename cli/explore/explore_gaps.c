#include "explore_gaps.h"

#include "base/for_python.h"
#include "base/json.h"
#include "base/text.h"
#include "protocols/questions.h"

#include <string.h>

#define LINE_WIDTH 120 /* no further name begins after it */

static const struct {
	const char *key, *missing, *complete;
} words[GAP_SORTS] = {
	[GAP_FIELD] = {"fields", "Message fields that no validator received with a forged value",
		"Every field that attackers can change was received with a forged value"},
	[GAP_MESSAGE] = {"messages", "Kinds of message that were never sent", "Every named kind of message was sent"},
	[GAP_TIMER] = {"timers", "Timers that never fired", "Every named timer fired"},
	[GAP_LINE] = {"lines", "Lines of the script that never ran", "Every line of the script was reached"},
	[GAP_REVIEW] = {"reviews", "Rules that never changed the members"},
	[GAP_UNDESCRIBED] = {"undescribed",
		"warning: attackers cannot forge these messages and fields until you describe them in `messages`\n  (message_fields.c in a copy)"},
};

/* Returns the number of characters. */
static int print_gap(const struct explore_gap *gap, const struct explore_gap *last, bool names_protocols)
{
	int n = printf("%s", last == NULL ? " " : ", ");
	if (gap->sort == GAP_LINE && last != NULL && strcmp(last->name, gap->name) == 0) {
		return n + printf("%u", gap->line);
	}
	n += printf("%s", excerpt(gap->name).text);
	if (gap->sort == GAP_LINE) {
		return n + printf(":%u", gap->line);
	}
	if (names_protocols) {
		n += printf(" in %s", excerpt(gap->protocol).text);
	}
	return n;
}

static void print_sort(const struct explore_result *result, enum explore_gap_sort sort, bool names_protocols)
{
	size_t n = 0;
	for (size_t i = 0; i < result->gaps.n; i++) {
		n += result->gaps.all[i].sort == sort;
	}
	if (n == 0) {
		if (words[sort].complete != NULL) {
			printf("  %s (%zu).\n", words[sort].complete, result->gaps.n_targets[sort]);
		}
		return;
	}
	int width = printf("  %s", words[sort].missing);
	if (sort == GAP_UNDESCRIBED) {
		width = printf(":");
	} else {
		width += printf(" (%zu of %zu):", n, result->gaps.n_targets[sort]);
	}
	const struct explore_gap *last = NULL;
	for (const struct explore_gap *gap = result->gaps.all; n > 0 && width < LINE_WIDTH; gap++) {
		if (gap->sort == sort) {
			width += print_gap(gap, last, names_protocols);
			last = gap;
			n--;
		}
	}
	puts(n == 0 ? "." : FOR_CALLER(", ...; `[[--json|json=True]]` lists all."));
}

/* The lists above it count only what the search can do. */
static void print_never_tried(const struct explore_request *request, const struct explore_result *result)
{
	bool are_scripts = true;
	for (size_t point = 0; point < scenario_n_points(request->file); point++) {
		are_scripts &= protocol_is_script((const void *)scenario_point(request->file, point)->protocol.plugin);
	}
	if (!request->beyond && result->n_faulty_max == 0) {
		return;
	}
	puts(
		"  Attackers in a search never send a message unlike any honest one, forge strings or real numbers, lengthen a list,\n"
		"  change the type of a value, use a field that the protocol does not declare, or craft a value to pass a check.");
	if (!are_scripts) {
		puts(
			"  Attackers never add an old certificate to a message that has none, except in protocols written in Lua.");
	}
	if (result->n_lies_tried == 0 || result->n_lies_tried < result->n_lies) {
		printf(
			"  The search has not tried all simple forgeries. It may therefore have missed attacks in which a validator\n"
			"  sends a message that only another validator, such as the leader, should send%s.\n",
			are_scripts ? ",\n  or adds an old certificate to a message that has none" : "");
	}
}

void gaps_print(const struct explore_request *request, const struct explore_result *result)
{
	const bool names_protocols = scenario_n_points(request->file) > 1;
	for (enum explore_gap_sort sort = 0; sort < GAP_SORTS; sort++) {
		if (result->gaps.n_targets[sort] > 0) {
			print_sort(result, sort, names_protocols);
		}
	}
	if (result->gaps.n_targets[GAP_LINE] > 0) {
		puts("  A one-line `if` is treated as covered once its condition is tested, even if its body never ran.");
	}
	if (result->gaps.are_partial) {
		puts("  These lists are incomplete, since a protocol declares no messages or is too large.");
	}
	print_never_tried(request, result);
}

static void print_untried(const struct explore_result *result, struct json *json)
{
	json_begin(json, "untried", '{');
	json_formatted(json, "complete", "%s", result->gaps.are_partial ? "false" : "true");
	for (enum explore_gap_sort sort = 0; sort < GAP_SORTS; sort++) {
		json_begin(json, words[sort].key, '[');
		for (size_t i = 0; i < result->gaps.n; i++) {
			const struct explore_gap *gap = &result->gaps.all[i];
			if (gap->sort != sort) {
				continue;
			}
			json_begin(json, NULL, '{');
			json_text(json, "protocol", gap->protocol);
			json_text(json, "name", gap->name);
			if (sort == GAP_LINE) {
				json_whole(json, "line", gap->line);
			}
			json_end(json, '}');
		}
		json_end(json, ']');
	}
	json_end(json, '}');
}

void gaps_print_json(const struct explore_request *request, const struct explore_result *result)
{
	struct json json = {.out = stdout};
	json_begin(&json, NULL, '{');
	json_whole(&json, "seed", (int64_t)request->seed);
	json_whole(&json, "runs", (int64_t)result->n_runs);
	json_whole(&json, "undecided", (int64_t)result->undecided.n);
	json_whole(&json, "at_known_limit", (int64_t)result->at_known_limit.n);
	json_begin(&json, "findings", '[');
	for (size_t i = 0; i < result->n_violations; i++) {
		const struct explore_violation *violation = &result->violations[i];
		json_begin(&json, NULL, '{');
		json_text(&json, "name", violation->name);
		json_text(&json, "invariant", violation->invariant);
		json_formatted(&json, "is_note", "%s", violation->is_note ? "true" : "false");
		json_text(&json, "reason", violation->reason);
		json_whole(&json, "first_run", (int64_t)violation->first_run);
		json_text(&json, "scenario", violation->scenario);
		json_end(&json, '}');
	}
	json_end(&json, ']');
	print_untried(result, &json);
	json_whole(&json, "longest_items", result->lengths.n_items_max);
	json_whole(&json, "late_runs", (int64_t)result->lengths.n_late_tried);
	json_end(&json, '}');
	putchar('\n');
}
