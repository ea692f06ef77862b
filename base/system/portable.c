/* The forms of base/system.h for systems other than Linux. They use POSIX alone, apart from three questions that macOS
 * answers in its own way. */
#include "base/system.h"

#include "base/memory.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#ifdef __APPLE__
#include <mach-o/dyld.h>
#include <mach/mach.h>
#endif

#define SECOND_NS 1000000000
#define MILLISECOND_NS 1000000

/* --- This program --- */

static char program[PATH_MAX];

/* Finds the file that a shell would start for this name. */
static bool find_program(const char *name)
{
	if (strchr(name, '/') != NULL) {
		return realpath(name, program) != NULL;
	}
	for (const char *at = getenv("PATH"); at != NULL;) {
		char path[PATH_MAX];
		struct stat status;
		int n = (int)strcspn(at, ":");
		int length = snprintf(path, sizeof(path), "%.*s%s/%s", n, at, n == 0 ? "." : "", name);
		if (length < PATH_MAX && stat(path, &status) == 0 && S_ISREG(status.st_mode) && access(path, X_OK) == 0) {
			return realpath(path, program) != NULL;
		}
		at = at[n] == '\0' ? NULL : at + n + 1;
	}
	return false;
}

void system_begin(const char *name)
{
#ifdef __APPLE__
	char path[PATH_MAX];
	name = _NSGetExecutablePath(path, &(uint32_t){sizeof(path)}) == 0 ? path : name;
#endif
	if (name == NULL || !find_program(name)) {
		program[0] = '\0';
	}
}

const char *system_program(void)
{
	return program;
}

void system_program_folder(char folder[PATH_MAX])
{
	memcpy(folder, program, PATH_MAX);
	char *slash = strrchr(folder, '/');
	*(slash == NULL ? folder : slash) = '\0';
}

/* --- Descriptors --- */

/* POSIX needs one call to create a descriptor, and another to have exec close it. No process is started between them. */
static pthread_mutex_t creating = PTHREAD_MUTEX_INITIALIZER;

/* Ends the creation of `n` descriptors, if it has succeeded, and keeps errno. */
static bool end_creation(bool created, const int *descriptors, int n)
{
	int cause = errno;
	for (int i = 0; created && i < n; i++) {
		fcntl(descriptors[i], F_SETFD, FD_CLOEXEC);
	}
	pthread_mutex_unlock(&creating);
	errno = cause;
	return created;
}

bool system_pipe(int ends[2])
{
	pthread_mutex_lock(&creating);
	return end_creation(pipe(ends) == 0, ends, 2);
}

bool system_socket_pair(int ends[2])
{
	pthread_mutex_lock(&creating);
	return end_creation(socketpair(AF_UNIX, SOCK_STREAM, 0, ends) == 0, ends, 2);
}

/* Users of such a file do not expect to need $TMPDIR, so /tmp stands in for it. */
int system_nameless_file(void)
{
	const char *const folders[] = {getenv("TMPDIR"), "/tmp"};
	int fd = -1;
	pthread_mutex_lock(&creating);
	for (size_t i = 0; i < sizeof(folders) / sizeof(*folders) && fd < 0; i++) {
		char path[PATH_MAX];
		if (folders[i] != NULL && folders[i][0] != '\0' &&
			snprintf(path, sizeof(path), "%s/synod-XXXXXX", folders[i]) < PATH_MAX && (fd = mkstemp(path)) >= 0) {
			unlink(path);
		}
	}
	end_creation(fd >= 0, &fd, 1);
	return fd;
}

int system_poll(struct pollfd *ends, nfds_t n_ends, int64_t wait_ns)
{
	assert(wait_ns >= 0);
	int64_t wait_ms = wait_ns / MILLISECOND_NS + (wait_ns % MILLISECOND_NS != 0);
	return poll(ends, n_ends, wait_ms > INT_MAX ? INT_MAX : (int)wait_ms);
}

ssize_t system_write_at(int fd, const struct iovec *parts, int n_parts, off_t offset)
{
	assert(n_parts > 0);
	return pwrite(fd, parts[0].iov_base, parts[0].iov_len, offset);
}

/* Reading a folder allocates memory, which a signal handler must not do. Another program therefore does the work. */
void system_remove_folder(const char *path)
{
	char *const arguments[] = {"rm", "-rf", "--", (char *)(uintptr_t)path, NULL}, *const environment[] = {NULL};
	pid_t process;
	if (rmdir(path) != 0 && errno != ENOENT &&
		posix_spawn(&process, "/bin/rm", NULL, NULL, arguments, environment) == 0) {
		while (waitpid(process, NULL, 0) < 0 && errno == EINTR) {
		}
	}
}

/* --- Other processes --- */

/* Only this process has the writing end of this pipe, and it never writes. The other end so learns when it ends. */
static int lifeline[2] = {-1, -1};

#define WATCH_MS 100
#define DESCRIPTORS_MAX 4096 /* a watcher keeps higher ones open until it ends */

/* The life of a watcher, which is a child of the process that it watches. */
static _Noreturn void watch(pid_t watched)
{
	sigset_t all;
	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, NULL);
	setpgid(0, 0); /* it must survive a signal to the group */
	for (int fd = 0; fd < DESCRIPTORS_MAX; fd++) {
		if (fd != lifeline[0]) {
			close(fd);
		}
	}
	bool cut = false;
	while (getppid() == watched) {
		if (cut) {
			kill(watched, SIGKILL);
			break;
		}
		cut = poll(&(struct pollfd){.fd = lifeline[0], .events = POLLIN}, 1, WATCH_MS) > 0;
	}
	_exit(0);
}

/* A thread would not survive exec, so a further process watches the copy. */
pid_t system_fork(void)
{
	pthread_mutex_lock(&creating);
	if (lifeline[0] < 0 && pipe(lifeline) != 0) {
		end_creation(false, NULL, 0);
		return -1;
	}
	fcntl(lifeline[0], F_SETFD, FD_CLOEXEC);
	fcntl(lifeline[1], F_SETFD, FD_CLOEXEC);
	pid_t process = fork();
	end_creation(false, NULL, 0);
	if (process == 0) {
		pid_t copy = getpid();
		close(lifeline[1]);
		if (fork() == 0) {
			watch(copy);
		}
		close(lifeline[0]);
		lifeline[0] = lifeline[1] = -1;
	}
	return process;
}

int system_spawn(pid_t *process, const char *path, const posix_spawn_file_actions_t *actions,
	const posix_spawnattr_t *attributes, const char *const *arguments, const char *const *environment)
{
	pthread_mutex_lock(&creating);
	int status = posix_spawn(
		process, path, actions, attributes, (char *const *)(uintptr_t)arguments, (char *const *)(uintptr_t)environment);
	pthread_mutex_unlock(&creating);
	return status;
}

bool system_sees_idle(void)
{
	return false;
}

bool system_is_idle(pid_t process, int to, int from)
{
	return false;
}

bool system_has_unread(int end)
{
	return false;
}

/* --- Memory --- */

void *system_map_more(void *pages, size_t old_bytes, size_t bytes)
{
	assert(bytes >= old_bytes);
	void *more = system_map(bytes);
	if (more != NULL) {
		memcpy(more, pages, old_bytes);
		munmap(pages, old_bytes);
	}
	return more;
}

void system_prefer_huge_pages(void *pages, size_t bytes)
{
}

uint64_t system_resident(void)
{
#ifdef __APPLE__
	struct mach_task_basic_info task;
	mach_msg_type_number_t n = MACH_TASK_BASIC_INFO_COUNT;
	bool known = task_info(mach_task_self(), MACH_TASK_BASIC_INFO, (task_info_t)&task, &n) == KERN_SUCCESS;
	return known ? task.resident_size : 0;
#else
	struct rusage usage;
	return getrusage(RUSAGE_SELF, &usage) == 0 ? (uint64_t)usage.ru_maxrss * 1024 : 0;
#endif
}

/* --- Processors --- */

void system_processors_of(pid_t process, struct system_processors *set)
{
	long n = sysconf(_SC_NPROCESSORS_ONLN);
	*set = (struct system_processors){{0}};
	for (long i = 0; i < n && i < SYSTEM_PROCESSORS_MAX; i++) {
		set->bits[i / 64] |= UINT64_C(1) << (i % 64);
	}
}

void system_processors_use(const struct system_processors *set)
{
}

/* A further thread reads the clock of the timed thread ten times in a period. */
struct system_timer {
	pthread_t timed, reader;
	int signal_number;
	int64_t period_ns, next_ns;
	int stop[2]; /* a pipe; a byte in it ends the reader */
};

static int64_t processor_time_ns(pthread_t thread)
{
#ifdef __APPLE__
	struct thread_basic_info used = {0};
	mach_msg_type_number_t n = THREAD_BASIC_INFO_COUNT;
	thread_info(pthread_mach_thread_np(thread), THREAD_BASIC_INFO, (thread_info_t)&used, &n);
	return ((int64_t)used.user_time.seconds + used.system_time.seconds) * SECOND_NS +
		((int64_t)used.user_time.microseconds + used.system_time.microseconds) * 1000;
#else
	clockid_t clock;
	struct timespec used = {0};
	if (pthread_getcpuclockid(thread, &clock) == 0) {
		clock_gettime(clock, &used);
	}
	return (int64_t)used.tv_sec * SECOND_NS + used.tv_nsec;
#endif
}

static void *read_clock(void *context)
{
	struct system_timer *timer = context;
	while (system_poll(&(struct pollfd){.fd = timer->stop[0], .events = POLLIN}, 1, timer->period_ns / 10) <= 0) {
		if (processor_time_ns(timer->timed) >= timer->next_ns) {
			timer->next_ns += timer->period_ns;
			pthread_kill(timer->timed, timer->signal_number);
		}
	}
	return NULL;
}

static void timer_destroy(struct system_timer *timer)
{
	close(timer->stop[0]);
	close(timer->stop[1]);
	free(timer);
}

struct system_timer *system_timer_start(int signal_number, int64_t period_ns)
{
	assert(period_ns > 0);
	struct system_timer *timer = memory_zeroed(1, sizeof(*timer));
	*timer = (struct system_timer){.timed = pthread_self(),
		.signal_number = signal_number,
		.period_ns = period_ns,
		.next_ns = processor_time_ns(pthread_self()) + period_ns,
		.stop = {-1, -1}};
	sigset_t all, before;
	sigfillset(&all); /* the reader handles no signals of the process */
	pthread_sigmask(SIG_SETMASK, &all, &before);
	bool started = system_pipe(timer->stop) && pthread_create(&timer->reader, NULL, read_clock, timer) == 0;
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (!started) {
		timer_destroy(timer);
		return NULL;
	}
	return timer;
}

void system_timer_stop(struct system_timer *timer)
{
	ssize_t written = write(timer->stop[1], "", 1);
	assert(written == 1);
	pthread_join(timer->reader, NULL);
	timer_destroy(timer);
}
