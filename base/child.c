#include "base/child.h"

#include "base/cleanup.h"
#include "base/clock.h"
#include "base/system.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

pid_t child_fork(void)
{
	fflush(NULL);
	return system_fork();
}

[[noreturn]] static void become(const struct child_program *program)
{
	sigset_t blocked;
	setpgid(0, 0);
	sigemptyset(&blocked);
	sigprocmask(SIG_SETMASK, &blocked, NULL);
	int none = open("/dev/null", O_RDWR);
	if (none < 0 || dup2(none, STDIN_FILENO) < 0 || (program->quiet && dup2(none, STDOUT_FILENO) < 0) ||
		!program->prepare(program->context) || chdir(program->folder) != 0) {
		_exit(CHILD_NOT_STARTED);
	}
	execvp(program->arguments[0], (char *const *)(uintptr_t)program->arguments);
	_exit(errno == ENOENT ? CHILD_NOT_FOUND : CHILD_NOT_STARTED);
}

pid_t child_start(const struct child_program *program)
{
	assert(program->arguments[0] != NULL);
	fflush(NULL); /* while signals can still end a blocked write */
	cleanup_before_start();
	pid_t process = child_fork();
	if (process == 0) {
		become(program);
	}
	if (process > 0) {
		setpgid(process, process); /* the child does the same: one of them is first */
	}
	cleanup_after_start(process);
	return process;
}

bool child_ends_before(pid_t process, double deadline_s)
{
	for (long pause_ns = 100000;; pause_ns = pause_ns < 5000000 ? 2 * pause_ns : pause_ns) {
		siginfo_t end = {0};
		if (waitid(P_PID, (id_t)process, &end, WEXITED | WNOWAIT | WNOHANG) != 0 ? errno != EINTR : end.si_pid != 0) {
			return true;
		}
		if (clock_s(CLOCK_MONOTONIC) >= deadline_s) {
			return false;
		}
		nanosleep(&(struct timespec){0, pause_ns}, NULL);
	}
}

bool child_send(int socket, const void *bytes, size_t n_bytes)
{
	for (const char *at = bytes; n_bytes > 0;) {
		ssize_t n = send(socket, at, n_bytes, MSG_NOSIGNAL);
		if (n < 0 && errno != EINTR) {
			return false;
		}
		at += n < 0 ? 0 : n;
		n_bytes -= n < 0 ? 0 : (size_t)n;
	}
	return true;
}

bool child_receive(int socket, void *bytes, size_t n_bytes)
{
	for (char *at = bytes; n_bytes > 0;) {
		ssize_t n = read(socket, at, n_bytes);
		if (n == 0 || (n < 0 && errno != EINTR)) {
			return false;
		}
		at += n < 0 ? 0 : n;
		n_bytes -= n < 0 ? 0 : (size_t)n;
	}
	return true;
}
