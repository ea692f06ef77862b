#include "base/cleanup.h"

#include "base/system.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* A signal handler reads both tables at any time, so they have a fixed size and no lock. */
#define GROUPS_MAX 65536 /* a leader's place is found by its number */
#define FOLDERS_MAX 16

static _Atomic pid_t groups[GROUPS_MAX];
static char folders[FOLDERS_MAX][TEMPORARY_PATH];
static atomic_int used[FOLDERS_MAX]; /* 0: free, 1: being filled in, 2: a folder or file */
static atomic_bool ending;
static atomic_int n_starting; /* processes that are not yet in the table */
static thread_local sigset_t mask;
static atomic_flag prepared = ATOMIC_FLAG_INIT;
static pid_t owner; /* a child that has not yet started its program inherits the handlers, but removes nothing */

static void remove_all(const char *path)
{
	if (unlink(path) != 0) { /* not a file */
		system_remove_folder(path);
	}
}

void cleanup_now(void)
{
	int error = errno;
	if (getpid() != owner) {
		return;
	}
	atomic_store(&ending, true);
	for (int i = 0; i < 1000 && atomic_load(&n_starting) > 0; i++) {
		poll(NULL, 0, 1);
	}
	for (size_t i = 0; i < GROUPS_MAX; i++) {
		pid_t leader = atomic_load_explicit(&groups[i], memory_order_relaxed) > 0 ? atomic_exchange(&groups[i], 0) : 0;
		if (leader > 0) {
			kill(-leader, SIGKILL);
			waitpid(leader, NULL, 0);
		}
	}
	for (size_t i = 0; i < FOLDERS_MAX; i++) {
		if (atomic_load(&used[i]) == 2) {
			remove_all(folders[i]);
		}
	}
	errno = error;
}

void cleanup_wait_for_end(void)
{
	while (atomic_load(&ending)) {
		pause();
	}
}

static void on_signal(int number)
{
	cleanup_now();
	signal(number, SIG_DFL);
	raise(number); /* delivered when the handler returns */
}

/* Keeps the handlers of others, and signals that are ignored, such as HUP under nohup. */
static void prepare(void)
{
	static const int ends[] = {SIGHUP, SIGINT, SIGQUIT, SIGPIPE, SIGTERM, SIGXCPU};
	if (atomic_flag_test_and_set(&prepared)) {
		return;
	}
	owner = getpid();
	atexit(cleanup_now);
	for (size_t i = 0; i < sizeof(ends) / sizeof(*ends); i++) {
		struct sigaction before, action = {.sa_handler = on_signal};
		if (sigaction(ends[i], NULL, &before) == 0 && before.sa_handler == SIG_DFL) {
			sigaction(ends[i], &action, NULL);
		}
	}
}

/* Replaces `from` in the place of this leader by `to`. */
static void replace(pid_t leader, pid_t from, pid_t to)
{
	for (size_t i = 0; i < GROUPS_MAX; i++) {
		pid_t expected = from;
		if (atomic_compare_exchange_strong(&groups[((size_t)leader + i) % GROUPS_MAX], &expected, to)) {
			return;
		}
	}
}

void cleanup_before_start(void)
{
	sigset_t all;
	prepare();
	cleanup_wait_for_end();
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &mask);
	atomic_fetch_add(&n_starting, 1);
}

void cleanup_after_start(pid_t leader)
{
	if (leader > 0) {
		replace(leader, 0, leader);
	}
	atomic_fetch_sub(&n_starting, 1);
	pthread_sigmask(SIG_SETMASK, &mask, NULL);
}

int cleanup_end_group(pid_t leader)
{
	int status = 0;
	cleanup_wait_for_end();
	kill(-leader, SIGKILL);
	replace(leader, leader, 0); /* its number may belong to another process after waitpid */
	while (waitpid(leader, &status, 0) < 0 && errno == EINTR) {
	}
	return status;
}

/* Returns a free place in the table, to be filled in, or FOLDERS_MAX. */
static size_t claim(void)
{
	size_t i = 0;
	int expected = 0;
	prepare();
	while (i < FOLDERS_MAX && !atomic_compare_exchange_strong(&used[i], &expected, 1)) {
		i++;
		expected = 0;
	}
	return i;
}

bool temporary_create(const char *name, char path[TEMPORARY_PATH])
{
	const char *parent = getenv("TMPDIR");
	size_t i = claim();
	if (i == FOLDERS_MAX) {
		errno = EMFILE;
		return false;
	}
	snprintf(path, TEMPORARY_PATH, "%.4000s/synod-%.60s-XXXXXX", parent == NULL || parent[0] == '\0' ? "/tmp" : parent,
		name);
	bool good = mkdtemp(path) != NULL;
	memcpy(folders[i], path, strlen(path) + 1);
	atomic_store(&used[i], good ? 2 : 0);
	return good;
}

bool temporary_has(const char *file)
{
	bool has = false;
	for (size_t i = 0; i < FOLDERS_MAX; i++) {
		has = has || (atomic_load(&used[i]) == 2 && strncmp(file, folders[i], strlen(folders[i])) == 0);
	}
	return has;
}

void temporary_add_file(const char *path)
{
	size_t i = strlen(path) < TEMPORARY_PATH ? claim() : FOLDERS_MAX;
	if (i < FOLDERS_MAX) {
		memcpy(folders[i], path, strlen(path) + 1);
		atomic_store(&used[i], 2);
	}
}

void temporary_keep(const char *path)
{
	for (size_t i = 0; i < FOLDERS_MAX; i++) {
		if (atomic_load(&used[i]) == 2 && strcmp(folders[i], path) == 0) {
			atomic_store(&used[i], 0);
			return;
		}
	}
}

void temporary_remove(const char *path)
{
	remove_all(path);
	temporary_keep(path);
}
