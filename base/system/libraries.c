/* The functions of base/system.h that look into shared libraries, whose format is ELF. */
#include "base/system.h"

#include <assert.h>
#include <elf.h>
#include <fcntl.h>
#include <link.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* An ELF file ends with its section headers. */
bool system_library_is_cut(const char *path)
{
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
}

struct library_search {
	uintptr_t inside;
	uint64_t digest;
};

/* FNV-1a. The memory of a library with sanitizers has poisoned gaps between its variables. */
__attribute__((no_sanitize("address"))) static uint64_t digest_of_memory(uint64_t digest, uintptr_t at, size_t n)
{
	const unsigned char *bytes = (const unsigned char *)at; /* NOLINT(performance-no-int-to-ptr) */
	for (size_t i = 0; i < n; i++) {
		digest = (digest ^ bytes[i]) * UINT64_C(0x100000001b3);
	}
	return digest;
}

static int digest_library(struct dl_phdr_info *library, size_t size, void *context)
{
	struct library_search *search = context;
	const Elf64_Phdr *first = library->dlpi_phdr, *end = first + library->dlpi_phnum;
	bool is_wanted = false;
	for (const Elf64_Phdr *part = first; part < end; part++) {
		is_wanted |= part->p_type == PT_LOAD && search->inside - (library->dlpi_addr + part->p_vaddr) < part->p_memsz;
	}
	for (const Elf64_Phdr *part = first; part < end && is_wanted; part++) {
		if (part->p_type == PT_LOAD && (part->p_flags & PF_W) != 0) {
			search->digest = digest_of_memory(search->digest, library->dlpi_addr + part->p_vaddr, part->p_memsz);
		}
	}
	return is_wanted;
}

uint64_t system_library_variables(const void *inside)
{
	struct library_search search = {(uintptr_t)inside, UINT64_C(0xcbf29ce484222325)};
	dl_iterate_phdr(digest_library, &search);
	return search.digest;
}

static bool read_at(int fd, uint64_t offset, void *out, size_t n)
{
	return pread(fd, out, n, (off_t)offset) == (ssize_t)n;
}

/* Does the table of symbols have an undefined one with this name? */
static bool lacks_symbol(int fd, const Elf64_Shdr *symbols, const Elf64_Shdr *names, const char *wanted)
{
	char name[64];
	const size_t size = strlen(wanted) + 1;
	assert(size <= sizeof(name));
	Elf64_Sym symbol;
	for (uint64_t at = 0; at < symbols->sh_size && read_at(fd, symbols->sh_offset + at, &symbol, sizeof(symbol));
		 at += sizeof(symbol)) {
		if (symbol.st_shndx == SHN_UNDEF && read_at(fd, names->sh_offset + symbol.st_name, name, size) &&
			memcmp(name, wanted, size) == 0) {
			return true;
		}
	}
	return false;
}

bool system_library_imports(const char *path, const char *function)
{
	Elf64_Ehdr header;
	Elf64_Shdr symbols, names;
	bool imports = false;
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0) {
		return false;
	}
	const size_t n_sections = read_at(fd, 0, &header, sizeof(header)) ? header.e_shnum : 0;
	for (size_t i = 0; i < n_sections && !imports; i++) {
		imports = read_at(fd, header.e_shoff + i * sizeof(symbols), &symbols, sizeof(symbols)) &&
			symbols.sh_type == SHT_DYNSYM &&
			read_at(fd, header.e_shoff + symbols.sh_link * sizeof(names), &names, sizeof(names)) &&
			lacks_symbol(fd, &symbols, &names, function);
	}
	close(fd);
	return imports;
}
