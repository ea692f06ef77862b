#include "list_brief.h"

#include "base/memory.h"
#include "base/text_wrap.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAMES_WIDTH_MAX 22 /* longer names shift their summaries */

struct brief_entry {
	char *name, *summary, *part;
	bool is_printed;
};

/* The first groups of each list. They only order it: all other names follow, including those of modules. */
static const struct group {
	const char *list, *heading, *names;
} groups[] = {
	{"protocols", "usual protocols", "raft pbft tendermint hotstuff"},
	{"protocols", "baselines without consensus", "none eventual central sampled"},
	{"protocols", "other protocols with a leader",
		"qbft chained-hotstuff jolteon monadbft streamlet simplex minimmit votor kudzu"},
	{"protocols", "DAG-based protocols", "mysticeti bullshark tusk sailfish mahi-mahi"},
	{"protocols", "protocols with competing chains", "nakamoto authority gasper"},
	{"protocols", "your own protocols", "lua external"},
	{"attacks", "usual attacks", "targeted random sign-flip alie adaptive silent equivocate twins"},
	{"aggregators", "usual aggregators", "mean median trimmed-mean majority krum"},
	{"aggregators", "aggregators for vectors and gradients",
		"multi-krum bulyan geometric-median centered-clipping mean-around-median mda dnc caf monna fltrust foolsgold"},
	{"aggregators", "aggregators of deployed networks", "chainlink pyth yuma allora"},
	{"aggregators", "your own aggregators", "lua external"},
	{"faults", "usual faults", "crash partition loss"},
	{"faults", "faults of validators", "pause churn slow-node slow-disk disk skew"},
	{"faults", "faults of the network", "cut flap isolate slow-link duplicate reorder corrupt stabilise asynchrony"},
	{"workloads", "usual workloads", "requests readings fltrain kv"},
	{"scorers", "usual scorers", "none learned mad z-score reputation"},
	{"predictors", "usual predictors", "linear logistic forest mlp"},
	{"kpis", "usual kpis",
		"latency_mean_s latency_p99_s throughput_per_s messages_per_item bytes_per_item decided unanswered "
		"outage_max_s safety_violations mae accuracy"},
	{"keys", "usual keys",
		"validators protocol workload aggregator attacks faults network.latency stop.items stop.time sweep "
		"replications.max seed record"},
	{"tables", "usual tables", "runs decisions series violations"},
	{"scenarios", "usual scenarios", "three-attacks consensus sensors compare-all crash robust-training rivals"},
};

void brief_add(struct brief_list *list, const char *name, const char *summary, const char *part)
{
	list->entries = memory_grow(list->entries, sizeof(*list->entries), list->n + 1, &list->room);
	list->entries[list->n++] = (struct brief_entry){
		.name = memory_copy_text(name), .summary = memory_copy_text(summary), .part = memory_copy_text(part)};
	const int width = (int)strnlen(name, NAMES_WIDTH_MAX);
	list->width = width > list->width ? width : list->width;
}

static void print_entry(const struct brief_list *list, struct brief_entry *entry)
{
	struct text_wrapping line;
	fprintf(text_wrap_begin(&line, stdout), "  %-*s  %s\n", list->width, entry->name, entry->summary);
	text_cut_end(&line, "");
	entry->is_printed = true;
}

static void print_group(struct brief_list *list, const struct group *group)
{
	printf("%s\n", group->heading);
	for (const char *name = group->names; *name != '\0'; name += strspn(name, " ")) {
		const size_t n = strcspn(name, " ");
		for (struct brief_entry *entry = list->entries; entry < list->entries + list->n; entry++) {
			if (strlen(entry->name) == n && strncmp(entry->name, name, n) == 0) {
				print_entry(list, entry);
			}
		}
		name += n;
	}
	printf("\n");
}

bool brief_is_usual(const char *list, const char *name)
{
	const struct group *group = groups, *end = groups + sizeof(groups) / sizeof(groups[0]);
	while (group < end && strcmp(group->list, list) != 0) {
		group++;
	}
	const size_t n = strlen(name);
	for (const char *word = group < end ? group->names : ""; *word != '\0'; word += strspn(word, " ")) {
		if (strcspn(word, " ") == n && strncmp(word, name, n) == 0) {
			return true;
		}
		word += strcspn(word, " ");
	}
	return false;
}

/* Prints the entries that remain of the part to which entry `first` belongs. */
static void print_part(struct brief_list *list, size_t first, bool follows_groups)
{
	const char *part = list->entries[first].part;
	if (part[0] != '\0') {
		printf("%s %s\n", list->name, part);
	} else {
		printf("%s%s\n", follows_groups ? "other " : "", list->name);
	}
	for (size_t i = first; i < list->n; i++) {
		if (!list->entries[i].is_printed && strcmp(list->entries[i].part, part) == 0) {
			print_entry(list, &list->entries[i]);
		}
	}
	printf("\n");
}

void brief_print(struct brief_list *list)
{
	bool has_groups = false;
	for (size_t i = 0; i < sizeof(groups) / sizeof(groups[0]); i++) {
		if (strcmp(groups[i].list, list->name) == 0) {
			print_group(list, &groups[i]);
			has_groups = true;
		}
	}
	for (size_t i = 0; i < list->n; i++) {
		if (!list->entries[i].is_printed) {
			print_part(list, i, has_groups);
		}
		free(list->entries[i].name);
		free(list->entries[i].summary);
		free(list->entries[i].part);
	}
	free(list->entries);
	printf("`synod list NAME` describes one entry, and `synod list %s --long` all.\n", list->name);
}

void brief_print_lines(const char *list, void (*print)(void))
{
	struct text_wrapping lines;
	stdout = text_wrap_begin(&lines, stdout);
	print();
	stdout = text_cut_end(&lines, "  ");
	printf("`synod list %s --long` prints the whole text of each entry.\n", list);
}
