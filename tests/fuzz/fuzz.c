/* Selects the target, and confines it: an input that would start a process, or open a file outside the target's folder,
 * fails an assertion first. The code that loads modules is not linked. */
#include "fuzz.h"

#include "base/library.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/process.h"

#include <assert.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static bool (*target)(char *input, size_t n_bytes);
static char *folder;
static thread_local bool is_parsing;

static const char *confined(const char *path)
{
	const bool leads_up = strncmp(path, "../", 3) == 0 || strstr(path, "/../") != NULL;
	assert(!is_parsing || !leads_up);
	assert(!is_parsing || *path != '/' || strncmp(path, folder, strlen(folder)) == 0);
	return path;
}

WRAP(FILE *, fopen64, const char *path, const char *mode)
{
	return __real_fopen64(confined(path), mode);
}

WRAP(int, open64, const char *path, int flags, ...)
{
	return __real_open64(confined(path), flags, 0600);
}

WRAP(int, mkdir, const char *path, mode_t mode)
{
	return __real_mkdir(confined(path), mode);
}

WRAP(pid_t, fork, void)
{
	notice_abort("an input would start a process");
}

WRAP(int, posix_spawn, void)
{
	notice_abort("an input would start a program");
}

WRAP(enum library_outcome, library_load, const char *name, bool global, const struct library_symbol *wanted,
	const char **why)
{
	*why = "only archives need a library";
	return target == fuzz_archives ? __real_library_load(name, global, wanted, why) : LIBRARY_ABSENT;
}

/* Waiting for the disk would take most of the time. */
WRAP(int, fsync, int fd)
{
	return 0;
}

int LLVMFuzzerInitialize(int *argc, char ***argv)
{
	static const struct {
		const char *name;
		bool (*read)(char *input, size_t n_bytes);
	} all[] = {{"scenarios", fuzz_scenarios}, {"tables", fuzz_tables}, {"conditions", fuzz_conditions},
		{"journals", fuzz_journals}, {"archives", fuzz_archives}, {"lines", fuzz_lines}};
	const char *name = getenv("FUZZ_TARGET");
	for (size_t i = 0; i < sizeof(all) / sizeof(*all) && name != NULL; i++) {
		target = strcmp(all[i].name, name) == 0 ? all[i].read : target;
	}
	if (target == NULL) {
		fputs("FUZZ_TARGET names no target. Use ./dev fuzz TARGET, which also replays the findings.\n", stderr);
		exit(2);
	}
	folder = must(getcwd(NULL, 0));
	setenv("TMPDIR", folder, 1);
	setenv("SYNOD_IN_ARCHIVE", "1", 1); /* scenarios read only files below the current folder */
	if (target == fuzz_journals) {
		fuzz_prepare_journals();
	} else if (target == fuzz_lines) {
		programs_allow_command("false");
	}
	return 0;
}

bool fuzz_one(const uint8_t *bytes, size_t n_bytes)
{
	char *input = memcpy(memory_zeroed(n_bytes + 1, 1), bytes, n_bytes);
	is_parsing = true;
	const bool is_accepted = target(input, n_bytes);
	is_parsing = false;
	free(input);
	return is_accepted;
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t n_bytes)
{
	fuzz_one(bytes, n_bytes);
	return 0;
}
