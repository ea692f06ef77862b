/* Failures of rules, which reach the run of the calling thread. */
#include "state.h"

#include <stddef.h>

static thread_local struct script_listener listener;
static thread_local struct script_trial *trial;

struct script_listener script_report_to(struct script_listener next)
{
	struct script_listener before = listener;
	listener = next;
	return before;
}

void script_try(struct script_trial *next)
{
	trial = next;
}

struct script_trial *script_present_trial(void)
{
	return trial;
}

void script_fail(const char *why)
{
	if (trial != NULL) {
		trial->has_failed = true;
	} else if (listener.failed != NULL) {
		listener.failed(listener.context, why);
	}
}

static thread_local const struct script_reader *reader;

void script_report_libraries(const struct script_reader *next)
{
	reader = next;
}

void script_tell_libraries(const struct script_file *file)
{
	for (const struct script_library *library = file->libraries; reader != NULL && library != NULL;
		 library = library->next) {
		if (library->is_beside) {
			reader->requires(reader->context, library->name);
		}
	}
}
