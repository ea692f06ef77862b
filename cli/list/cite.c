/* synod cite: the references for a paper that uses a result. */
#include "command.h"
#include "base/notice.h"
#include "modules/modules.h"
#include "references.h"
#include "source_root.h"

#include "results/results.h"
#include "scenarios/scenario.h"

#include <string.h>
#include <unistd.h>

static const struct option_spec options[] = {{0}};

static bool is_used(const void *uses, const char *what)
{
	return scenario_uses(uses, what) || modules_copy(what);
}

/* Is `what`, such as "aggregator krum", about this name? */
static bool is_named(const void *name, const char *what)
{
	const char *blank = strrchr(what, ' ');
	return strcmp(blank == NULL ? what : blank + 1, name) == 0;
}

/* Prints the references of one protocol, rule or attack, which may be used without a result file, as by `synod eval`. False:
 * there are none. */
static bool print_named(const char *name)
{
	const char *entry;
	size_t n = 0;
	for (size_t i = 0; (entry = reference_entry(i)) != NULL; i++) {
		if (reference_any(entry, is_named, name)) {
			fputs(n++ > 0 ? "\n" : "", stdout);
			reference_print(entry, stdout);
		}
	}
	return n > 0;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	struct results_error error = {0};
	if (access(arguments[0], F_OK) != 0 && print_named(arguments[0])) {
		return EXIT_DONE;
	}
	struct results_file *results = results_open(arguments[0], &error);
	if (results == NULL) {
		complain("%s", error.text);
		return EXIT_ENVIRONMENT;
	}
	const struct results_header *header = results_header(results);
	printf("@misc{synod,\n  author = {{The synod authors}},\n  title = {{synod: a simulator of consensus protocols}},\n"
		   "  howpublished = {Version %s},\n",
		header->synod_version);
	if (strlen(SYNOD_ADDRESS) > 0) {
		printf("  url = {%s},\n", SYNOD_ADDRESS);
	}
	printf("  year = {2026}\n}\n");
	struct scenario_uses *uses = scenario_uses_read(header->scenario);
	const char *entry;
	for (size_t i = 0; (entry = reference_entry(i)) != NULL; i++) {
		if (reference_any(entry, is_used, uses)) {
			putchar('\n');
			reference_print(entry, stdout);
		}
	}
	scenario_uses_free(uses);
	modules_print_references();
	if (header->modules != NULL && modules_text() == NULL) {
		notice_note(
			"%s was made with modules; load them with " MODULE_OPTION
			" FILE.so for their references. Without them, a module's plugin gets the references of a built-in one of the same name",
			arguments[0]);
	}
	results_close(results);
	return EXIT_DONE;
}

const struct command command_cite = {
	COMMAND("cite", 1, 1),
	.summary = "print BibTeX entries for synod and for the protocols and methods that a result used",
	.usage = "FILE.h5 | NAME",
	.example = "  synod cite results/demo.h5 >demo.bib\n"
			   "  synod cite fltrust\n"
			   "      print the paper behind one protocol, aggregator or attack\n",
};
