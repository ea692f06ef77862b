#include "base/abort_guard.h"
#include "base/cleanup.h"
#include "base/system.h"
#include "control_groups.h"
#include "test.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define PATIENCE_NS INT64_C(20000000000) /* only a failing test waits this long */

static char folder[TEMPORARY_PATH];
static const char *own_name;

static int create_folder(void **state)
{
	return !temporary_create("system", folder);
}

static int remove_folder(void **state)
{
	temporary_remove(folder);
	return 0;
}

static const char *inside(const char *name)
{
	static char path[TEMPORARY_PATH + 100];
	snprintf(path, sizeof(path), "%s/%s", folder, name);
	return path;
}

/* Also creates the folders above the file. */
static void put(const char *name, const char *text)
{
	char *path = strdup(inside(name));
	for (char *slash = path + strlen(folder); (slash = strchr(slash + 1, '/')) != NULL; *slash = '/') {
		*slash = '\0';
		mkdir(path, 0700);
	}
	FILE *file = fopen(path, "w");
	assert_non_null(file);
	fputs(text, file);
	fclose(file);
	free(path);
}

static uint64_t limit_with(const char *groups)
{
	put("list", groups);
	return control_groups_memory(inside("list"), folder);
}

TEST_WITH(the_lowest_limit_above_the_own_group_counts, create_folder, remove_folder)
{
	assert_true(control_groups_memory(inside("list"), folder) == UINT64_MAX);
	put("slurm/memory.max", "9000\n");
	put("slurm/job_7/memory.max", "4000\n");
	put("slurm/job_7/step_0/memory.max", "max\n");
	put("slurm/job_70/memory.max", "1000\n");
	assert_int_equal(limit_with("0::/slurm/job_7/step_0\n"), 4000);
	assert_int_equal(limit_with("0::/slurm/job_70\n"), 1000);
	assert_int_equal(limit_with("0::/slurm/job_700\n"), 9000);
	assert_true(limit_with("0::/\n") == UINT64_MAX);

	put("memory/jobs/a:b/memory.limit_in_bytes", "3000\n");
	put("memory/other/memory.limit_in_bytes", "2000\n");
	assert_int_equal(limit_with("5:cpu,cpuacct:/other\n4:hugetlb,memory:/jobs/a:b\n0::/\nnonsense\n"), 3000);

	put("memory.max", "500\n"); /* a container has its own group as the root */
	assert_int_equal(limit_with("0::/docker/abc\n"), 500);
}

TEST_WITH(a_folder_is_removed_without_following_links, create_folder, remove_folder)
{
	put("kept/file", "");
	for (int i = 0; i < 60; i++) {
		char name[60];
		snprintf(name, sizeof(name), "gone/a b/-c/file-with-a-long-name-%d", i);
		put(name, "");
	}
	assert_int_equal(symlink("../kept", inside("gone/link")), 0);
	system_remove_folder(inside("gone"));
	assert_int_not_equal(access(inside("gone"), F_OK), 0);
	assert_int_equal(access(inside("kept/file"), F_OK), 0);
}

static void leave(void *context)
{
	close(STDERR_FILENO);
	exit(0);
}

TEST(a_module_that_exits_reports_no_success)
{
	int status;
	char cause[ABORT_CAUSE];
	fflush(NULL);
	pid_t child = fork();
	if (child == 0) {
		abort_guards_enable();
		abort_guard_call(leave, NULL, cause);
		_exit(0);
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_int_equal(WEXITSTATUS(status), 3);
}

TEST(exec_closes_new_descriptors)
{
	int ends[5] = {[4] = system_nameless_file()};
	assert_true(system_pipe(ends));
	assert_true(system_socket_pair(ends + 2));
	for (int i = 0; i < 5; i++) {
		assert_int_equal(fcntl(ends[i], F_GETFD), FD_CLOEXEC);
		close(ends[i]);
	}
}

TEST(a_closed_pipe_raises_no_signal)
{
	int ends[2];
	signal(SIGPIPE, SIG_DFL);
	assert_true(system_pipe(ends));
	close(ends[0]);
	assert_int_equal(system_write_quietly(ends[1], &(struct iovec){(char[]){"x"}, 1}, 1), -1);
	assert_int_equal(errno, EPIPE);
	close(ends[1]);
}

/* The pipe ends when the copy does, which alone has its writing end by then. */
TEST(a_copy_ends_with_its_killed_parent_even_after_exec)
{
	int ends[2];
	char byte;
	assert_true(system_pipe(ends));
	pid_t parent = fork();
	if (parent == 0) {
		if (system_fork() == 0) {
			dup2(ends[1], STDOUT_FILENO);
			execl("/bin/sh", "sh", "-c", "echo; exec sleep 60", (char *)NULL);
		}
		pause();
		_exit(1);
	}
	close(ends[1]);
	assert_int_equal(read(ends[0], &byte, 1), 1);
	kill(parent, SIGKILL);
	waitpid(parent, NULL, 0);
	assert_int_equal(system_poll(&(struct pollfd){.fd = ends[0], .events = POLLIN}, 1, PATIENCE_NS), 1);
	assert_int_equal(read(ends[0], &byte, 1), 0);
	close(ends[0]);
}

TEST(a_process_that_waits_for_input_is_idle)
{
	int to[2], from[2];
	char byte;
	assert_true(system_pipe(to));
	assert_true(system_pipe(from));
	pid_t process = system_fork();
	if (process == 0) {
		close(to[1]);
		while (read(to[0], &byte, 1) == 1 && write(from[1], &byte, 1) == 1) {
		}
		_exit(0);
	}
	assert_int_equal(write(to[1], "x", 1), 1);
	assert_int_equal(system_poll(&(struct pollfd){.fd = from[0], .events = POLLIN}, 1, PATIENCE_NS), 1);
	assert_false(system_is_idle(process, to[1], from[0])); /* its answer is unread */
	assert_int_equal(read(from[0], &byte, 1), 1);
	for (int i = 0; i < 20000 && !system_is_idle(process, to[1], from[0]); i++) {
		poll(NULL, 0, 1);
	}
	assert_true(system_is_idle(process, to[1], from[0]));
	for (int i = 0; i < 2; i++) {
		close(to[i]);
		close(from[i]);
	}
	int status;
	uint64_t peak_bytes;
	assert_int_equal(system_wait(process, &status, &peak_bytes), process);
	assert_int_equal(status, 0);
	assert_in_range(peak_bytes, 100000, system_memory());
}

TEST(pages_keep_their_bytes_when_they_grow)
{
	const size_t bytes = (size_t)1 << 20;
	char *pages = system_map(bytes);
	assert_non_null(pages);
	memset(pages, 7, bytes);
	pages = system_map_more(pages, bytes, 4 * bytes);
	assert_non_null(pages);
	assert_int_equal(pages[0] + pages[bytes - 1], 14);
	assert_int_equal(pages[bytes] + pages[4 * bytes - 1], 0);
	assert_in_range(system_resident(), bytes, system_memory());
	munmap(pages, 4 * bytes);
}

static volatile sig_atomic_t n_ticks;

static void tick(int number)
{
	n_ticks++;
}

TEST(a_timer_counts_work_but_not_sleep)
{
	sigaction(SIGVTALRM, &(struct sigaction){.sa_handler = tick}, NULL);
	struct system_timer *timer = system_timer_start(SIGVTALRM, 30000000);
	assert_non_null(timer);
	poll(NULL, 0, 100);
	assert_int_equal(n_ticks, 0);
	for (uint64_t i = 0; n_ticks < 2 && i < UINT64_C(10000000000); i++) {
	}
	system_timer_stop(timer);
	assert_true(n_ticks >= 2);
}

TEST(the_program_is_found)
{
	char expected[PATH_MAX], found[PATH_MAX];
	assert_non_null(realpath(own_name, expected));
	assert_non_null(realpath(system_program(), found));
	assert_string_equal(found, expected);
	*strrchr(expected, '/') = '\0';
	system_program_folder(found);
	assert_string_equal(found, expected);
}

int main(int argc, char **argv)
{
	own_name = argv[0];
	return tests_run();
}
