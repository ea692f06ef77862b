/* The functions of base/system.h that have one form. POSIX lacks their calls, but Linux, macOS and the BSDs have them,
 * sometimes under different names. */
#include "base/system.h"

#include "base/memory.h"
#include "base/poison.h"
#include "control_groups.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#ifdef SIM_POISONS
#include <sanitizer/lsan_interface.h>
#endif
#ifdef __ELF__
#include <elf.h>
#endif

/* An ELF file ends with its section headers. The loader of macOS checks the length of a file itself. */
bool system_library_is_cut(const char *path)
{
#ifdef __ELF__
	struct stat status = {0};
	Elf64_Ehdr header = {0};
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	size_t n = fd < 0 || fstat(fd, &status) != 0 ? 0 : (size_t)status.st_size;
	bool elf = n >= SELFMAG && read(fd, &header, sizeof(header)) >= SELFMAG &&
		memcmp(header.e_ident, ELFMAG, SELFMAG) == 0;
	if (fd >= 0) {
		close(fd);
	}
	return elf &&
		(n < sizeof(header) || header.e_shoff > n || (size_t)header.e_shnum * header.e_shentsize > n - header.e_shoff);
#else
	return false;
#endif
}

pid_t system_wait(pid_t process, int *status, uint64_t *peak_bytes)
{
	struct rusage usage = {0};
	pid_t ended = wait4(process, status, 0, &usage);
#ifdef __APPLE__
	*peak_bytes = (uint64_t)usage.ru_maxrss;
#else
	*peak_bytes = (uint64_t)usage.ru_maxrss * 1024;
#endif
	return ended;
}

ssize_t system_write_quietly(int fd, const void *bytes, size_t n_bytes)
{
#ifdef F_SETNOSIGPIPE /* macOS would send the signal to any thread */
	fcntl(fd, F_SETNOSIGPIPE, 1);
	return write(fd, bytes, n_bytes);
#else
	sigset_t broken, before, pending;
	sigemptyset(&broken);
	sigaddset(&broken, SIGPIPE);
	pthread_sigmask(SIG_BLOCK, &broken, &before);
	ssize_t written = write(fd, bytes, n_bytes);
	int cause = errno, number;
	if (written < (ssize_t)n_bytes && sigpending(&pending) == 0 && sigismember(&pending, SIGPIPE)) {
		sigwait(&broken, &number);
	}
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	errno = cause;
	return written;
#endif
}

bool system_lock(int fd, bool exclusive)
{
	return flock(fd, (exclusive ? LOCK_EX : LOCK_SH) | LOCK_NB) == 0;
}

size_t system_terminal_width(int fd)
{
	struct winsize size;
	return ioctl(fd, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

/* --- Streams --- */

struct stream {
	bool (*write_bytes)(void *context, const char *bytes, size_t n_bytes);
	void *context;
};

static int close_stream(void *cookie)
{
	struct stream *stream = cookie;
	free(stream->context);
	free(stream);
	return 0;
}

#ifdef __APPLE__
static int write_stream(void *cookie, const char *bytes, int n_bytes)
{
	const struct stream *stream = cookie;
	return stream->write_bytes(stream->context, bytes, (size_t)n_bytes) ? n_bytes : -1;
}
#else
static ssize_t write_stream(void *cookie, const char *bytes, size_t n_bytes)
{
	const struct stream *stream = cookie;
	return stream->write_bytes(stream->context, bytes, n_bytes) ? (ssize_t)n_bytes : 0;
}
#endif

FILE *system_stream(bool (*write_bytes)(void *context, const char *bytes, size_t n_bytes), void *context)
{
	struct stream *stream = memory_zeroed(1, sizeof(*stream));
	*stream = (struct stream){write_bytes, context};
#ifdef SIM_POISONS /* The sanitizer hides the pointer to the cookie of an open stream from its own search for leaks. */
	__lsan_ignore_object(stream);
#endif
#ifdef __APPLE__
	return must(funopen(stream, NULL, write_stream, NULL, close_stream));
#else
	return must(fopencookie(stream, "w", (cookie_io_functions_t){.write = write_stream, .close = close_stream}));
#endif
}

void system_set_stdout(FILE *stream)
{
	stdout = stream;
}

void system_set_stderr(FILE *stream)
{
	stderr = stream;
}

/* --- Memory and processors --- */

void *system_map(size_t bytes)
{
	int flags = MAP_PRIVATE | MAP_ANONYMOUS;
#ifdef MAP_NORESERVE
	flags |= MAP_NORESERVE;
#endif
	void *pages = mmap(NULL, bytes, PROT_READ | PROT_WRITE, flags, -1, 0);
	return pages == MAP_FAILED ? NULL : pages;
}

uint64_t system_memory(void)
{
	long n_pages = sysconf(_SC_PHYS_PAGES);
	uint64_t bytes = n_pages <= 0 ? UINT64_MAX : (uint64_t)n_pages * (uint64_t)sysconf(_SC_PAGESIZE);
	uint64_t limit = control_groups_memory("/proc/self/cgroup", "/sys/fs/cgroup");
	bytes = limit < bytes ? limit : bytes;
	return bytes == UINT64_MAX ? 0 : bytes;
}

unsigned system_processors_count(const struct system_processors *set)
{
	unsigned n = 0;
	for (size_t i = 0; i < SYSTEM_PROCESSORS_MAX / 64; i++) {
		n += (unsigned)__builtin_popcountll(set->bits[i]);
	}
	return n;
}
