// What execve does: it maps an executable and its dynamic loader, and gives them a stack. The files come from the
// simulated kernel, like the libraries later. Package native has checked that they are executables for this processor.

#include "link.h"

#include <linux/auxvec.h>
#include <linux/elf.h>
#include <linux/fcntl.h>
#include <linux/mman.h>

enum {
	MOST_SEGMENTS = 64,
	STACK_SIZE = 8 << 20, // as in package linux
};

// An image is a file that is loaded.
struct image {
	word base; // what is added to its addresses
	word entry;
	word segments; // the address of their headers
	word segment_count;
	char loader[PAGE]; // its path; empty if it needs none
};

// must returns the result of a step in loading a file, unless that has failed.
static long must(long result, const char *path) {
	if (failed(result)) {
		give_up("can't be loaded, since this file can't be read or mapped", path, 0);
	}
	return result;
}

// reserve returns the base of a file that can be anywhere.
static word reserve(const Elf64_Phdr *segments, int count, const char *path) {
	word end = 0;
	for (int i = 0; i < count; i++) {
		if (segments[i].p_type == PT_LOAD) { // they are sorted
			end = segments[i].p_vaddr + segments[i].p_memsz;
		}
	}
	return must(SIMULATED(mmap, 0, end, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1), path);
}

static void map_segment(long file, const Elf64_Phdr *segment, word base, const char *path) {
	const word fixed = MAP_PRIVATE | MAP_FIXED;
	word from = base + segment->p_vaddr;
	word skipped = from % PAGE;
	word file_ends = from + segment->p_filesz;
	word end = from + segment->p_memsz;
	word protection = (segment->p_flags & PF_R) != 0 ? PROT_READ : 0;
	protection |= (segment->p_flags & PF_W) != 0 ? PROT_WRITE : 0;
	protection |= (segment->p_flags & PF_X) != 0 ? PROT_EXEC : 0;

	word zeros_from = from - skipped;
	if (segment->p_filesz > 0) {
		word size = skipped + segment->p_filesz;
		must(SIMULATED(mmap, from - skipped, size, protection, fixed, file, segment->p_offset - skipped), path);
		zeros_from = whole_pages(file_ends);
	}

	// The rest of a segment has variables that begin as zero. The last page of the file may have other bytes there.
	if (end > file_ends && zeros_from > file_ends && (protection & PROT_WRITE) != 0) {
		memset((void *)file_ends, 0, zeros_from - file_ends);
	}
	if (end > zeros_from) {
		must(SIMULATED(mmap, zeros_from, end - zeros_from, protection, fixed | MAP_ANONYMOUS, -1), path);
	}
}

static void load(const char *path, struct image *image) {
	static Elf64_Ehdr header;
	static Elf64_Phdr segments[MOST_SEGMENTS];
	long file = must(SIMULATED(openat, AT_FDCWD, path, O_RDONLY), path);
	must(SIMULATED(pread64, file, &header, sizeof header, 0), path);
	must(header.e_phnum <= MOST_SEGMENTS ? 0 : -ENOEXEC, path);
	must(SIMULATED(pread64, file, segments, header.e_phnum * sizeof *segments, header.e_phoff), path);

	image->base = header.e_type == ET_DYN ? reserve(segments, header.e_phnum, path) : 0;
	image->entry = image->base + header.e_entry;
	image->segment_count = header.e_phnum;
	for (int i = 0; i < header.e_phnum; i++) {
		const Elf64_Phdr *segment = &segments[i];
		if (segment->p_type == PT_INTERP && segment->p_filesz < sizeof image->loader) {
			must(SIMULATED(pread64, file, image->loader, segment->p_filesz, segment->p_offset), path);
		}
		if (segment->p_type != PT_LOAD) {
			continue;
		}
		map_segment(file, segment, image->base, path);
		if (header.e_phoff - segment->p_offset < segment->p_filesz) {
			image->segments = image->base + segment->p_vaddr + (header.e_phoff - segment->p_offset);
		}
	}
	SIMULATED(close, file);
}

// push copies bytes to the stack, and returns their address.
static word push(word *top, const void *bytes, word size) {
	*top -= size;
	memcpy((void *)*top, bytes, size);
	return *top;
}

// push_texts moves the texts of a list to the stack, and returns their number. Programs that change their title rely on
// each text following the one before.
static word push_texts(word *top, char **list) {
	word count = 0;
	while (list[count] != NULL) {
		count++;
	}
	for (word i = count; i > 0; i--) {
		list[i - 1] = (char *)push(top, list[i - 1], text_length(list[i - 1]) + 1);
	}
	return count;
}

// make_stack returns the stack pointer with which a program begins.
static word *make_stack(const struct image *program, word loader_base) {
	const word at_minsigstksz = 51; // which older headers lack
	grow_stack(STACK_SIZE);

	word top = STACK_END - sizeof(word);
	word name = push(&top, start.executable, text_length(start.executable) + 1);
	word variables = push_texts(&top, start.environment);
	word arguments = push_texts(&top, start.arguments);
	word platform = push(&top, "x86_64", sizeof "x86_64");
	const word random_bytes[2] = {start.seed, ~start.seed * 0x9e3779b97f4a7c15};
	word random = push(&top, random_bytes, sizeof random_bytes);
	const word auxiliary[][2] = {
		{AT_PHDR, program->segments},
		{AT_PHENT, sizeof(Elf64_Phdr)},
		{AT_PHNUM, program->segment_count},
		{AT_ENTRY, program->entry},
		{AT_BASE, loader_base},
		{AT_SYSINFO_EHDR, make_vdso()},
		{AT_EXECFN, name},
		{AT_PLATFORM, platform},
		{AT_RANDOM, random},
		{AT_HWCAP, start.capabilities[0]},
		{AT_HWCAP2, start.capabilities[1]},
		{AT_PAGESZ, PAGE},
		{AT_CLKTCK, 100},
		{at_minsigstksz, 32 << 10}, // for the frame of a handler, and that of SIGSYS for its calls
		{AT_UID, 0},
		{AT_EUID, 0},
		{AT_GID, 0},
		{AT_EGID, 0},
		{AT_SECURE, 0},
		{AT_NULL, 0},
	};

	// The stack pointer must end up at a multiple of 16.
	top &= ~15UL;
	top -= (1 + arguments + 1 + variables + 1) % 2 * sizeof(word);
	push(&top, auxiliary, sizeof auxiliary);
	push(&top, start.environment, (variables + 1) * sizeof(word));
	push(&top, start.arguments, (arguments + 1) * sizeof(word));
	return (word *)push(&top, &arguments, sizeof arguments);
}

void load_program(void) {
	static struct image program;
	static struct image loader;
	load(start.executable, &program);
	word entry = program.entry;
	if (program.loader[0] != 0) {
		load(program.loader, &loader);
		entry = loader.entry;
	}
	enter_program(make_stack(&program, loader.base), entry);
}
