#include "archive_program.h"

#include "command.h"
#include "shipped_scenarios.h"

#include <assert.h>
#include <string.h>

static_assert(
	(int)ARCHIVE_DIFFERS == EXIT_NO && (int)ARCHIVE_REFUSED == EXIT_USAGE && (int)ARCHIVE_FAILED == EXIT_ENVIRONMENT,
	"an outcome is an exit status");

/* Scripts may come from strangers, so options that write files or load code are invalid. */
static bool is_harmless(const char *text)
{
	static const char *const others[] = {"--output", "--format", "--list", "--force"};
	size_t n = strcspn(text, "=");
	bool known = false;
	for (const struct option_spec *option = command_plot.options; option->name != NULL; option++) {
		bool complete = (option->value != NULL) == (text[n] == '='); /* else it takes the next argument */
		known = known || (complete && strlen(option->name) == n && strncmp(option->name, text, n) == 0);
	}
	for (size_t i = 0; i < sizeof(others) / sizeof(*others); i++) {
		known = known && (strlen(others[i]) != n || strncmp(others[i], text, n) != 0);
	}
	return known;
}

const struct archive_program this_program = {complain, data_folder, shipped_input, is_harmless, SYNOD_VERSION};
