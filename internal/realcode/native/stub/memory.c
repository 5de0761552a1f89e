// The memory of a program is real. The stub places anonymous memory itself, at addresses that depend only on the calls so
// far. Calls about files, and about addresses that it has not chosen, go to the parent.

#include "link.h"

#include <linux/mman.h>
#include <linux/resource.h>

// A region is where the stub places mappings. No address is used twice, since there are terabytes of them.
struct region {
	word next;
	word end;
};

static struct region shared_region = {SHARED_AT, PRIVATE_AT};
static struct region private_region = {PRIVATE_AT, PARENTS_AT};
static word heap_end = HEAP_AT;

// All files that the program has mapped over memory of the stub lie between these.
static word files_from = ~0UL;
static word files_to;

// place returns the address for a new mapping, or 0.
static word place(struct region *region, word size) {
	if (size > region->end - region->next) {
		return 0;
	}
	word address = region->next;
	region->next += whole_pages(size);
	return address;
}

static bool is_own(word address, word size) {
	bool has_file = address < files_to && address + size > files_from;
	return address >= LINK_AT && address < PARENTS_AT && size <= PARENTS_AT - address && !has_file;
}

static void protect_stub(const struct call *call) {
	word address = call->args[0];
	const word link_end = LINK_AT + 3L * LINK_SIZE;
	if (address < link_end && address + call->args[1] > STUB_AT) {
		give_up("needs the addresses of the simulation, as programs with a sanitizer do", "", 0);
	}
}

static long move_heap_end(word end) {
	word mapped = whole_pages(heap_end);
	word needed = whole_pages(end);
	if (end < HEAP_AT || end >= SHARED_AT) {
		return (long)heap_end;
	}
	long result = 0;
	if (needed > mapped) {
		result = REAL(mmap, mapped, needed - mapped, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1);
	} else if (needed < mapped) {
		result = REAL(munmap, needed, mapped - needed);
	}
	if (!failed(result)) {
		heap_end = end;
	}
	return (long)heap_end;
}

// grow_stack makes that of the first thread as large as its limit, but no larger than a real computer's memory.
void grow_stack(word size) {
	const word largest = 16UL << 30;
	const word flags = MAP_PRIVATE | MAP_FIXED | MAP_ANONYMOUS | MAP_NORESERVE;
	static word mapped;
	size = size < largest ? whole_pages(size) : largest;
	if (size > mapped && !failed(REAL(mmap, STACK_END - size, size - mapped, PROT_READ | PROT_WRITE, flags, -1))) {
		mapped = size;
	}
}

// set_limit answers setrlimit and prlimit64.
long set_limit(const struct call *call) {
	const word *args = call->number == __NR_prlimit64 ? &call->args[1] : call->args;
	const struct rlimit64 *limit = (const struct rlimit64 *)args[1];
	word size = args[0] == RLIMIT_STACK && limit != NULL ? limit->rlim_cur : 0;
	long result = forward(call);
	if (result == 0) {
		grow_stack(size);
	}
	return result;
}

static long map_file(const struct call *call, bool fixed) {
	struct call changed = *call;
	word address = call->args[0];
	word end = address + call->args[1];
	if (!fixed) {
		changed.args[0] = 0; // the real kernel would follow a hint only if its own mappings were elsewhere
	} else if (address >= LINK_AT && address < PARENTS_AT) {
		files_from = address < files_from ? address : files_from;
		files_to = end > files_to ? end : files_to;
	}
	return forward(&changed);
}

static long map(const struct call *call) {
	word address = call->args[0];
	word size = call->args[1];
	word flags = call->args[3];
	bool fixed = (flags & (MAP_FIXED | MAP_FIXED_NOREPLACE)) != 0;
	if (fixed) {
		protect_stub(call);
	}
	if ((flags & MAP_ANONYMOUS) == 0) {
		return map_file(call, fixed);
	}
	if ((flags & (MAP_HUGETLB | MAP_32BIT)) != 0) {
		return -ENOMEM; // as on a computer that has none of those pages left
	}
	if (fixed && !is_own(address, size)) {
		return forward(call);
	}
	if (!fixed) {
		address = place((flags & MAP_SHARED) != 0 ? &shared_region : &private_region, size);
		flags |= MAP_FIXED;
	}
	return address == 0 ? -ENOMEM : REAL(mmap, address, size, call->args[2], flags, -1);
}

static long remap(const struct call *call) {
	word address = call->args[0];
	word size = call->args[2];
	word flags = call->args[3];
	word destination = call->args[4];
	bool grows = whole_pages(size) > whole_pages(call->args[1]);
	if (grows && flags == 0) {
		return -ENOMEM; // the addresses behind it are for later mappings
	}
	if (grows && flags == MREMAP_MAYMOVE) {
		destination = place(address < PRIVATE_AT ? &shared_region : &private_region, size);
		flags |= MREMAP_FIXED;
		if (destination == 0) {
			return -ENOMEM;
		}
	}
	return REAL(mremap, address, call->args[1], size, flags, destination);
}

static long advise(const struct call *call) {
	int advice = (int)call->args[2];
	if (advice == MADV_HUGEPAGE || advice == MADV_NOHUGEPAGE) {
		advice = MADV_NORMAL; // not every computer has them, and only the speed would differ
	} else if (advice == MADV_FREE) {
		advice = MADV_DONTNEED; // or the contents would depend on how much memory the computer has left
	}
	return REAL(madvise, call->args[0], call->args[1], advice);
}

long answer_about_memory(const struct call *call) {
	const word *args = call->args;
	if (call->number == __NR_brk) {
		return move_heap_end(args[0]);
	}
	if (call->number == __NR_mmap) {
		return map(call);
	}
	protect_stub(call);
	if (!is_own(args[0], args[1])) {
		return forward(call);
	}
	switch (call->number) {
	case __NR_mremap:
		return remap(call);
	case __NR_madvise:
		return advise(call);
	case __NR_munmap:
		// A thread of musl unmaps its own stack just before it exits. The stub still needs that.
		if (call->context->uc_mcontext.rsp - args[0] < args[1]) {
			return 0;
		}
		return REAL(munmap, args[0], args[1]);
	default:
		return real_call(call->number, args[0], args[1], args[2], 0, 0, 0);
	}
}
