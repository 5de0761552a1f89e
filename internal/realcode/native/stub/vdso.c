// The vDSO is a small library of the kernel, with which a C library reads the clock without a system call. The program
// gets this one in place of the real one.

#include "stub.h"

#include <linux/elf.h>

// A thread can only rest within a system call, so some of the readings make one.

static long vdso_clock_gettime(int clock, struct __kernel_timespec *time) {
	if (must_rest()) {
		return trapped_call(__NR_clock_gettime, clock, (word)time);
	}
	current->busy++;
	return read_clock(clock, time);
}

static long vdso_gettimeofday(struct __kernel_old_timeval *time, int *zone) {
	if (must_rest()) {
		return trapped_call(__NR_gettimeofday, (word)time, (word)zone);
	}
	current->busy++;
	return read_time_of_day(time, zone);
}

static long vdso_time(long *seconds) {
	if (must_rest()) {
		return trapped_call(__NR_time, (word)seconds, 0);
	}
	current->busy++;
	return read_seconds(seconds);
}

enum { SYMBOLS = 4 }; // the first is always empty

// An image is the least ELF file in which a loader finds the three functions. Their code lies outside of it.
static struct image {
	Elf64_Ehdr header;
	Elf64_Phdr segments[2];
	Elf64_Dyn dynamic[4];
	Elf64_Sym symbols[SYMBOLS];
	struct {
		Elf64_Word buckets, chains;
		Elf64_Word bucket[1];
		Elf64_Word chain[SYMBOLS];
	} hash;
	char names[64];
} image = {
	.header = {
		.e_ident = {ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
		.e_type = ET_DYN,
		.e_machine = EM_X86_64,
		.e_version = EV_CURRENT,
		.e_phoff = offsetof(struct image, segments),
		.e_phentsize = sizeof(Elf64_Phdr),
		.e_phnum = 2,
	},
	.segments = {
		{.p_type = PT_LOAD, .p_flags = PF_R | PF_X, .p_memsz = sizeof(struct image)},
		{
			.p_type = PT_DYNAMIC,
			.p_flags = PF_R,
			.p_offset = offsetof(struct image, dynamic),
			.p_vaddr = offsetof(struct image, dynamic),
		},
	},
	.dynamic = {
		{DT_SYMTAB, {offsetof(struct image, symbols)}},
		{DT_HASH, {offsetof(struct image, hash)}},
		{DT_STRTAB, {offsetof(struct image, names)}},
	},
	.hash = {.buckets = 1, .chains = SYMBOLS, .bucket = {1}, .chain = {0, 2, 3, 0}}, // one chain has all symbols
};

static void add_symbol(const char *name, word function) {
	static int last_symbol;
	static word next_name = 1;
	word size = text_length(name) + 1;
	memcpy(&image.names[next_name], name, size);
	last_symbol++;
	image.symbols[last_symbol] = (Elf64_Sym){
		.st_name = next_name,
		.st_info = STB_GLOBAL << 4 | STT_FUNC,
		.st_shndx = 1, // any section but the undefined one
		.st_value = function - (word)&image,
	};
	next_name += size;
}

// make_vdso returns its address.
word make_vdso(void) {
	add_symbol("__vdso_clock_gettime", (word)vdso_clock_gettime);
	add_symbol("__vdso_gettimeofday", (word)vdso_gettimeofday);
	add_symbol("__vdso_time", (word)vdso_time);
	return (word)&image;
}
