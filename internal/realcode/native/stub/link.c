// The memory that the stub shares with its parent, and how they take turns with it.

#include "link.h"

#include <linux/mman.h>

// The layout is that of type shared in package child.
struct shared {
	word address; // of it in this process
	word used;    // bytes of up that have records
	word scratch[30];
	struct rule rules[CALL_NUMBERS][RULES_OF_CALL];
	char up[LINK_SIZE];
	char down[LINK_SIZE];
};

static struct shared *shared;
static int reads_from;
static int writes_to; // -1 once the parent gets a notification of each read instead
static word written;  // bytes of up
static word taken;    // bytes of down

static word padded(word size) { return (size + sizeof(word) - 1) & ~(sizeof(word) - 1); }

// await_parent ends the process if the parent is gone.
static void await_parent(void) {
	char bell = 0;
	long result = -EINTR;
	while (result == -EINTR) {
		result = REAL(read, reads_from, &bell, 1);
	}
	if (result != 1) {
		REAL(exit_group, 0);
	}
	written = 0;
	taken = 0;
}

// open_link waits for the first records of the parent.
void open_link(int from_parent, int to_parent, int memory) {
	if (failed(REAL(mmap, LINK_AT, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, memory))) {
		static const char complaint[] = "seedbed: only a simulation can start this program\n";
		REAL(write, 2, complaint, sizeof complaint - 1);
		REAL(exit_group, 2);
	}
	REAL(close, memory);
	shared = (struct shared *)LINK_AT;
	shared->address = LINK_AT;
	reads_from = from_parent;
	writes_to = to_parent;
	await_parent();
}

// exchange lets the parent work on the records, and waits for its own.
void exchange(void) {
	shared->used = written;
	if (writes_to >= 0 && REAL(write, writes_to, "", 1) == -EBADF) {
		writes_to = -1;
	}
	await_parent();
}

// link_has_room reports whether more records can wait until the parent has its turn.
bool link_has_room(void) { return written < LINK_SIZE / 4; }

const struct rule *rules_of(word call_number) {
	static const struct rule none[RULES_OF_CALL];
	return call_number < CALL_NUMBERS ? shared->rules[call_number] : none;
}

void put(word value) {
	*(word *)&shared->up[written] = value;
	written += sizeof value;
}

static void put_bytes(const void *bytes, word size) {
	put(size);
	memcpy(&shared->up[written], bytes, size);
	written += padded(size);
}

void put_text(const char *text) { put_bytes(text, text_length(text)); }

// put_memory attaches memory of the program to a record.
void put_memory(word address, word size) {
	const word longest_path = 4096;
	if (size == WHOLE_STRING) {
		size = text_length((const char *)address) + 1;
		size = size < longest_path ? size : longest_path;
	}
	put(address);
	put(0); // the bounds of a stack that can move, as only those of Go do
	put(0);
	put_bytes((const void *)address, size);
}

word get(void) {
	word value = *(const word *)&shared->down[taken];
	taken += sizeof value;
	return value;
}

// get_bytes returns bytes that are valid until the next exchange.
const char *get_bytes(word *size) {
	*size = get();
	const char *bytes = &shared->down[taken];
	taken += padded(*size);
	return bytes;
}
