/* A path is gone after the listener's call, so the story copies the steps of its item, and sums those of all others. */
#include "why_latency.h"

#include "base/memory.h"
#include "lab/bottleneck.h"
#include "lab/run.h"
#include "scenarios/machines.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* The sum of all steps of one part that timers with the same main key have ended. */
struct keyed_wait {
	enum path_part part;
	const char *key;
	sim_time sum_ns;
};

static int main_key_length(const char *key)
{
	return (int)strcspn(key, " ");
}

static bool have_same_main_key(const char *a, const char *b)
{
	return main_key_length(a) == main_key_length(b) && strncmp(a, b, (size_t)main_key_length(a)) == 0;
}

static void add_wait(struct latency_story *story, const struct path_step *step)
{
	size_t i = 0;
	while (i < story->n_waits &&
		(story->waits[i].part != step->part || !have_same_main_key(story->waits[i].key, step->timer->key))) {
		i++;
	}
	if (i == story->n_waits) {
		story->waits = memory_grow(story->waits, sizeof(*story->waits), i + 1, &story->waits_capacity);
		story->waits[story->n_waits++] = (struct keyed_wait){.part = step->part, .key = step->timer->key};
	}
	story->waits[i].sum_ns += step->until_ns - step->from_ns;
}

static sim_time latency_ns(const struct path *path)
{
	return path->accepted_ns - path->arrived_ns;
}

void latency_story_hear(void *context, const struct path *path)
{
	struct latency_story *story = context;
	latency_parts_add(&story->parts, path);
	for (size_t i = 0; i < path->n_steps; i++) {
		if (path->steps[i].timer != NULL && path->steps[i].timer->key != NULL) {
			add_wait(story, &path->steps[i]);
		}
	}
	const bool is_slowest = !story->found || latency_ns(path) > latency_ns(&story->kept);
	if (story->item >= 0 ? path->item == story->item : is_slowest) {
		story->steps = memory_grow(story->steps, sizeof(*story->steps), path->n_steps, &story->steps_capacity);
		for (size_t i = 0; i < path->n_steps; i++) {
			story->steps[i] = path->steps[i];
		}
		story->kept = *path;
		story->kept.steps = story->steps;
		story->found = true;
	}
}

static double ms(sim_time ns)
{
	return (double)ns / 1e6;
}

static void print_what(const struct path_step *step)
{
	static const char *const waits[PATH_PARTS] = {[PATH_CLIENT] = "the request is not sent yet",
		[PATH_BATCHING] = "waits for the next proposal",
		[PATH_LEADER] = "has the request, but does not lead yet",
		[PATH_ORDER] = "waits for other instances or the workload"};
	const bool has_name = step->what != NULL && step->what[0] != '\0';
	if (has_name) {
		fputs(step->what, stdout);
	} else if (waits[step->part] != NULL) {
		fputs(waits[step->part], stdout);
	}
	if (step->timer == NULL) {
		return;
	}
	if (!has_name) {
		printf("; ended by: %s", step->timer->name);
	}
	const char *before = " (";
	for (const char *key = step->timer->key; key != NULL && *key != '\0'; key += strspn(key, " ")) {
		printf("%s`%.*s`", before, main_key_length(key), key);
		key += main_key_length(key);
		before = ", ";
	}
	fputs(step->timer->key == NULL ? " (no key)" : ")", stdout);
}

static void print_steps(const struct latency_story *story, const struct trace_run *run, struct run_events *events)
{
	const struct path *path = &story->kept;
	printf("item %" PRIu32 "%s took %.6f ms, from %.6f to %.6f ms\n\n", path->item,
		story->item < 0 ? ", the slowest," : "", ms(latency_ns(path)), ms(path->arrived_ns), ms(path->accepted_ns));
	printf("  %14s %14s  %-12s %-12s %s\n", "start (ms)", "duration (ms)", "nodes", "category", "message or reason");
	for (size_t i = 0; i < path->n_steps; i++) {
		const struct path_step *step = &path->steps[i];
		run_events_print(events, run, path->arrived_ns, step->from_ns);
		char node[TRACE_NODE_NAME], peer[TRACE_NODE_NAME] = "", where[2 * TRACE_NODE_NAME + 4];
		trace_node_name(run, step->node, node);
		if (step->peer != NODE_NONE) {
			trace_node_name(run, step->peer, peer);
		}
		snprintf(where, sizeof(where), "%s%s%s", peer, step->peer != NODE_NONE ? " -> " : "", node);
		printf("  %14.6f %14.6f  %-12s %-12s ", ms(step->from_ns), ms(step->until_ns - step->from_ns), where,
			path_words[step->part]);
		print_what(step);
		putchar('\n');
	}
	run_events_print(events, run, path->arrived_ns, path->accepted_ns);
}

/* Names the machine and the vote of each validator on the path, in the order of their first steps. */
static void print_roles(const struct latency_story *story, const struct trace_run *run)
{
	const uint32_t n_validators = (uint32_t)story->scenario->n_validators;
	bool *is_named = memory_zeroed(n_validators, sizeof(*is_named));
	const char *gap = "\n";
	for (size_t i = 0; i < 2 * story->kept.n_steps; i++) {
		const uint32_t node = i % 2 == 0 ? story->steps[i / 2].peer : story->steps[i / 2].node;
		if (node >= n_validators || is_named[node]) {
			continue;
		}
		is_named[node] = true;
		const struct note_phrase role = scenario_role_of(story->scenario, node);
		if (role.text[0] != '\0') {
			char name[TRACE_NODE_NAME];
			trace_node_name(run, node, name);
			printf("%s  %s is %s\n", gap, name, role.text);
			gap = "";
		}
	}
	free(is_named);
}

static void print_keys(const struct latency_story *story, enum path_part part)
{
	const struct latency_parts *parts = &story->parts;
	for (size_t i = 0; i < story->n_waits; i++) {
		const struct keyed_wait *wait = &story->waits[i];
		if (wait->part == part) {
			assert(wait->sum_ns <= parts->sums_ns[part]);
			printf("  %14s    %7s  %-12s of which %.6f ms were spent waiting for the timer `%.*s`\n", "", "", "",
				ms(wait->sum_ns) / (double)parts->n_items, main_key_length(wait->key), wait->key);
		}
	}
}

void latency_story_print(
	const struct latency_story *story, const struct trace_run *run, struct run_events *events, uint64_t bundle)
{
	assert(story->found);
	const struct latency_parts *parts = &story->parts;
	print_steps(story, run, events);
	print_roles(story, run);
	printf("\ncomposition of the mean latency over %" PRIu64 " items, %.6f ms:\n\n", bundle * parts->n_items,
		latency_mean_ms(parts));
	for (enum path_part part = 0; part < PATH_PARTS; part++) {
		if (parts->sums_ns[part] > 0) {
			printf("  %14.6f ms %5.1f %%  %-12s %s\n", latency_part_mean_ms(parts, part),
				latency_part_percent(parts, part), path_words[part], path_help[part]);
			print_keys(story, part);
		}
	}
}

void latency_story_print_limit(const struct latency_story *story, const struct run_summary *summary)
{
	struct run_summary needed = *summary;
	run_take_needed_load(&needed, summary->note_records);
	const enum bottleneck limit = run_bottleneck(story->scenario, &needed);
	if (limit != BOTTLENECK_PROCESSOR && limit != BOTTLENECK_CARD) {
		return;
	}
	const bool is_cpu = limit == BOTTLENECK_PROCESSOR;
	const uint32_t validator = (uint32_t)kpi_of(&needed, "busiest_validator");
	const struct note_phrase role = scenario_role_of(story->scenario, validator);
	printf("\nthe %s of validator %" PRIu32 "%s limits the throughput: it is %.0f %% busy\n",
		is_cpu ? "CPU" : "network interface", validator, role.text[0] != '\0' ? PHRASE(", %s,", role.text) : "",
		100 * kpi_of(&needed, is_cpu ? "processor_busy" : "card_busy"));
}

void latency_story_finish(struct latency_story *story)
{
	free(story->steps);
	free(story->waits);
}
