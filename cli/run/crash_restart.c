#include "crash_restart.h"

#include "base/cleanup.h"
#include "base/system.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define VARIABLE "SYNOD_DIED"
#define FOLDER_VARIABLE "SYNOD_DIED_IN"

/* Data for the signal handler, which receives no arguments. */
static char **kept_arguments;
static char **environment;
static char told[256];
static int kept_descriptor = -1, kept_output = -1;
static char kept_folder[TEMPORARY_PATH], moved_folder[TEMPORARY_PATH + 8];

void restart_keep(char **arguments)
{
	kept_arguments = arguments;
}

bool restart_is_pending(void)
{
	return getenv(VARIABLE) != NULL;
}

bool restart_found(struct restart *restart)
{
	const char *text = getenv(VARIABLE);
	unsigned long long run;
	int length = 0;
	if (text == NULL || sscanf(text, "%llu %d %n", &run, &restart->descriptor, &length) != 2 || length == 0) {
		return false;
	}
	restart->run = run;
	snprintf(restart->reason, sizeof(restart->reason), "%s", text + length);
	unsetenv(VARIABLE);
	return true;
}

void restart_keep_output(int descriptor)
{
	kept_output = descriptor;
}

void restart_keep_folder(const char *folder)
{
	const char *earlier = getenv(FOLDER_VARIABLE);
	if (restart_is_pending() && earlier != NULL) {
		rename(earlier, folder);
	}
	snprintf(kept_folder, sizeof(kept_folder), "%s", folder);
	snprintf(moved_folder, sizeof(moved_folder), "%s.kept", folder);
	setenv(FOLDER_VARIABLE, moved_folder, 1);
}

void restart_arm(int descriptor)
{
	extern char **environ;
	size_t n = 0;
	while (environ[n] != NULL) {
		n++;
	}
	free(environment); /* of an earlier sweep */
	environment = calloc(n + 2, sizeof(*environment));
	if (environment == NULL) {
		return;
	}
	memcpy(environment, environ, n * sizeof(*environment));
	environment[n] = told;
	kept_descriptor = descriptor;
}

void restart_now(uint64_t run, const char *reason)
{
	if (environment == NULL || kept_arguments == NULL) {
		return;
	}
	/* snprintf does not allocate memory for integers and strings. */
	snprintf(told, sizeof(told), VARIABLE "=%llu %d %s", (unsigned long long)run, kept_descriptor, reason);
	/* Unblocks the handler's signal for the new process. A second signal before that does no harm. */
	sigset_t none;
	sigemptyset(&none);
	pthread_sigmask(SIG_SETMASK, &none, NULL);
	if (kept_output >= 0) {
		dup2(kept_output, STDOUT_FILENO);
	}
	if (kept_folder[0] != '\0') {
		rename(kept_folder, moved_folder); /* cleanup_now removes only the old name */
	}
	cleanup_now();
	execve(system_program(), kept_arguments, environment);
}
