// The start of the process, up to the first turn of the program.

#include "link.h"

#include <linux/auxvec.h>

struct start start;

// get_texts returns a list that ends with NULL. Package sim allows 1 MB for all texts, and counts 16 bytes more for each.
static char **get_texts(void) {
	static char bytes[2 << 20];
	static char *pointers[(2 << 20) / 16];
	static char *next_byte = bytes;
	static char **next_pointer = pointers;
	char **list = next_pointer;
	for (word count = get(); count > 0; count--) {
		word size = 0;
		const char *text = get_bytes(&size);
		*next_pointer++ = memcpy(next_byte, text, size);
		next_byte += size + 1;
	}
	next_pointer++;
	return list;
}

// read_start reads DOWN_START.
void read_start(void) {
	start.seed = get();
	start.traced = get() != 0;
	get(); // whether a debugger of Go is attached
	start.arguments = get_texts();
	start.environment = get_texts();
	start.executable = get_texts()[0];
	start.process_id = (int)get();
	start.order = get();
	start_first_thread();
}

// read_capabilities finds them on the stack that Linux has made.
static void read_capabilities(const word *stack) {
	word arguments = stack[0];
	const word *next = &stack[1 + arguments + 1];
	while (*next != 0) { // the environment
		next++;
	}
	for (next++; next[0] != AT_NULL; next += 2) {
		if (next[0] == AT_HWCAP) {
			start.capabilities[0] = next[1];
		} else if (next[0] == AT_HWCAP2) {
			start.capabilities[1] = next[1];
		}
	}
}

// start_stub is called by _start.
_Noreturn void start_stub(const word *stack) {
	read_capabilities(stack);
	open_link(FROM_PARENT, TO_PARENT, SHARED_MEMORY);
	serve_until(DOWN_TURN);
	restart_processor_time();
	catch_faults();
	watch_for_spinning();
	trap_system_calls();
	load_program();
}
