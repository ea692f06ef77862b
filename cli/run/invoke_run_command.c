#include "invoke_run_command.h"

#include "command.h"
#include "crash_restart.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static struct run_file current;

const struct run_file *run_file_request(void)
{
	return &current;
}

static void give(struct option_values *all, const char *name, const char *value)
{
	size_t i = 0;
	while (strcmp(command_run.options[i].name, name) != 0) {
		i++;
	}
	all[i].values[all[i].n++] = value;
}

int run_file(const struct run_file *request)
{
	static struct option_values all[32];
	memset(all, 0, sizeof(all));
	give(all, "--output", request->output);
	if (request->quiet) {
		give(all, "--quiet", NULL);
	}
	if (request->force) {
		give(all, "--force", NULL);
	}
	if (request->shard != NULL) {
		give(all, "--shard", request->shard);
	}
	if (request->jobs != NULL) {
		give(all, "--jobs", request->jobs);
	}
	fflush(stdout);
	int kept = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0), none = open("/dev/null", O_WRONLY | O_CLOEXEC);
	dup2(none, STDOUT_FILENO);
	scenario_notes_hidden = true;
	restart_keep_output(kept);
	current = *request;
	int status = command_run.run(all, &request->scenario, 1);
	current = (struct run_file){0};
	scenario_notes_hidden = false;
	fflush(stdout);
	dup2(kept, STDOUT_FILENO);
	restart_keep_output(-1);
	close(kept);
	close(none);
	return status;
}
