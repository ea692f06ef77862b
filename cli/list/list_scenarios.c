#include "shipped_scenarios.h"

#include "list_brief.h"

#include "base/list_search.h"
#include "protocols/protocol.h"
#include "scenarios/scenario.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The first question in the comment at the beginning of the text. */
static const char *question_of(const char *text, struct arena *arena)
{
	char *question = arena_alloc(arena, strlen(text) + 1);
	size_t n = 0;
	for (const char *line = text; line[0] == '#'; line += strcspn(line, "\n"), line += *line != '\0') {
		for (const char *at = line + 1; *at != '\n' && *at != '\0'; at++) {
			if (n > 0 || *at != ' ') {
				question[n++] = *at;
			}
			if (*at == '?') {
				const char *start = question + n;
				while (start > question && strncmp(start, ". ", 2) != 0) {
					start--;
				}
				return start == question ? start : start + 2;
			}
		}
	}
	return "";
}

static void add_protocol(struct shipped *shipped, const char *name)
{
	const size_t i = texts_find(shipped->protocols, shipped->n_protocols, name);
	if (i == shipped->n_protocols && i < SHIPPED_PROTOCOLS_MAX) {
		shipped->protocols[shipped->n_protocols++] = name;
	}
}

struct shipped shipped_describe(const char *name, struct arena *arena)
{
	struct shipped shipped = {.question = "", .seconds = shipped_seconds(name)};
	char *text = shipped_text(name), *path = shipped_path(name);
	struct diagnostics *diagnostics = diagnostics_create();
	static const char *const without_links[] = {"network.topology=full"}; /* drawing them takes long */
	struct scenario_file *file = path == NULL ? NULL : scenario_read(path, without_links, 1, diagnostics);
	if (file == NULL && path != NULL) {
		file = scenario_read(path, NULL, 0, diagnostics);
	}
	for (size_t i = 0; file != NULL && i < scenario_n_points(file); i++) {
		const struct scenario *point = scenario_point(file, i);
		add_protocol(&shipped, point->protocol.plugin->name);
		shipped.seconds = shipped_seconds(name) * (double)point->replications;
	}
	if (text != NULL) {
		shipped.question = question_of(text, arena);
	}
	scenario_close(file);
	diagnostics_destroy(diagnostics);
	free(path);
	free(text);
	return shipped;
}

/* Prints a time with one or two digits, since machines differ. */
static void print_time(double seconds)
{
	if (isnan(seconds)) {
		printf("unknown");
	} else if (seconds < 60) {
		printf("%.0f s", seconds < 10 ? ceil(seconds) : 5 * ceil(seconds / 5));
	} else {
		printf("%.0f min", ceil(seconds / 60));
	}
}

static void print_scenario(const char *name, struct arena *arena)
{
	struct shipped shipped = shipped_describe(name, arena);
	printf("  %-30s  %s (protocol%s: ", name, shipped.question, shipped.n_protocols == 1 ? "" : "s");
	for (size_t k = 0; k < shipped.n_protocols; k++) {
		printf("%s%s", k == 0 ? "" : ", ", shipped.protocols[k]);
	}
	printf("; CPU time: ");
	print_time(shipped.seconds);
	printf(")\n");
}

void list_scenarios(void)
{
	struct arena arena = {0};
	const char *names[SHIPPED_MAX];
	size_t n = shipped_scenarios(names, &arena);
	printf("scenarios that come with synod\n\n");
	for (size_t i = 0; i < n; i++) {
		print_scenario(names[i], &arena);
	}
	char *machine = shipped_machine();
	if (n == 0) {
		printf("  They are missing from the installation: install synod again.\n\n");
	} else {
		printf(
			"\n`synod run NAME` runs one, `synod check NAME` prints its settings, and `synod new FILE --like NAME` writes a "
			"small one for you to change. Times are CPU times on %s; several cores share the runs.\n\n",
			machine);
	}
	free(machine);
	arena_finish(&arena);
}

void list_scenarios_briefly(void)
{
	struct arena arena = {0};
	const char *names[SHIPPED_MAX];
	struct brief_list list = {.name = "scenarios"};
	const size_t n = shipped_scenarios(names, &arena);
	for (size_t i = 0; i < n; i++) {
		char *text = shipped_text(names[i]), name[256], part[256] = "";
		const char *slash = strrchr(names[i], '/');
		snprintf(name, sizeof(name), "%.*s", (int)strcspn(names[i], "."), names[i]);
		if (slash != NULL) {
			snprintf(part, sizeof(part), "in %.*s/", (int)(slash - names[i]), names[i]);
		}
		brief_add(&list, name, text == NULL ? "" : question_of(text, &arena), part);
		free(text);
	}
	arena_finish(&arena);
	if (n == 0) {
		list_scenarios(); /* says that they are missing */
		return;
	}
	brief_print(&list);
	printf("`synod run NAME` runs a scenario.\n");
}

bool list_scenario(const char *name)
{
	struct arena arena = {0};
	char *path = shipped_path(name);
	if (path != NULL) {
		printf("scenarios\n\n");
		print_scenario(name, &arena);
		printf("\n");
	}
	free(path);
	arena_finish(&arena);
	return path != NULL;
}
