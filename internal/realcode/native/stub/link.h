// The records that the stub and its parent exchange. link.go of package child describes them.

#ifndef LINK_H
#define LINK_H

#include "stub.h"

enum up_record {
	UP_CALL = 1,
	UP_REPLY = 7,
	UP_DONE = 9,
	UP_EXIT = 10,
	UP_FORK = 15,
	UP_INTERRUPT = 16,
	UP_KILLED = 17,
	UP_GIVE_UP = 18,
	UP_THREAD_PAUSE = 19,
	UP_CLOCK = 20,
};

enum down_record {
	DOWN_START = 2,
	DOWN_TURN = 3,
	DOWN_GO_ON = 4,
	DOWN_AGAIN = 5,
	DOWN_RESULT = 6,
	DOWN_WRITE = 7,
	DOWN_READ = 8,
	DOWN_REAL = 9,
	DOWN_PROMISE = 11,
	DOWN_FORK = 16,
	DOWN_SIGNAL = 17,
	DOWN_CLOCK = 18,
};

enum {
	LINK_SIZE = 4 << 20, // of the records in each direction
	CHUNK = 256 << 10,   // the most memory in one record
	CALL_NUMBERS = 512,
	RULES_OF_CALL = 3,
};

// The descriptors with which the process begins.
enum { FROM_PARENT = 3, TO_PARENT = 4, PARENTS_SOCKET = 5, SHARED_MEMORY = 6 };

// The exit code if the stub itself has touched memory that is not mapped.
enum { STUB_HAS_FAULTED = 99 };

static const word WHOLE_STRING = ~0UL;

// A rule says which memory goes to the parent with a call. That saves the parent from asking for it.
struct rule {
	unsigned short kind;
	unsigned short arg;
	unsigned short size;
};

enum rule_kind { FIXED_RULE = 1, STRING_RULE, COUNTED_RULE, VECTOR_RULE };

// link.c

void open_link(int from_parent, int to_parent, int memory);
void exchange(void);
bool link_has_room(void);
const struct rule *rules_of(word call_number);
void put(word value);
void put_memory(word address, word size);
void put_text(const char *text);
word get(void);
const char *get_bytes(word *size);

// records.c

void serve_until(enum down_record last);
_Noreturn void exit_process(int code);
_Noreturn void die(int signal, bool by_itself);
_Noreturn void give_up(const char *reason, const char *detail, word address);

// clock.c

void put_clock(void);
void advance_clock(long reading);

// start.c

void read_start(void);

// promises.c

void read_promise(void);
bool keep_promise(const struct call *call, long *result);
void forget_promises(void);

// forward.c

void put_call(const struct call *call, word number, long promised);

#endif
