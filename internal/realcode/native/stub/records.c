// What the stub does for each record of its parent, and the records with which the process ends.

#include "link.h"

static struct thread *caller_of(word call) {
	for (struct thread *thread = threads; thread != NULL; thread = thread->next) {
		if (thread->call == call) {
			return thread;
		}
	}
	return NULL;
}

static void read_result(void) {
	struct thread *caller = caller_of(get());
	long result = (long)get();
	long error = (long)get();
	if (caller != NULL) {
		make_ready(caller, error != 0 ? -error : result);
	}
}

static void write_memory(void) {
	get(); // the number of the call
	void *address = (void *)get();
	word size = 0;
	const char *bytes = get_bytes(&size);
	memcpy(address, bytes, size);
}

static void send_memory(void) {
	get(); // the number of the call
	word address = get();
	word size = get();
	put(UP_REPLY);
	put_memory(address, size);
}

static void make_real_call(void) {
	word words[7];
	for (int i = 0; i < 7; i++) {
		words[i] = get();
	}
	long result = real_call(words[0], words[1], words[2], words[3], words[4], words[5], words[6]);
	put(UP_REPLY);
	put(failed(result) ? -1 : result);
	put(failed(result) ? -result : 0);
}

static void read_signal(void) {
	siginfo_t info = {0};
	info.si_signo = (int)get();
	info.si_code = (int)get();
	info.si_pid = (int)get();
	info.si_status = (int)get();
	word call = get();
	send_signal(call != 0 ? caller_of(call) : NULL, &info);
}

static void read_turn(void) {
	turn.now = (long)get();
	turn.wall = (long)get();
	turn.point = get();
	turn.pause = (long)get();
	get(); // two words about call sites, which only Go programs count
	get();
}

// serve_until does what the records of the parent say, up to one of a kind. It adds no records but the replies, since the
// parent may expect those alone.
void serve_until(enum down_record last) {
	for (;;) {
		word kind = get();
		switch (kind) {
		case DOWN_START:
			read_start();
			break;
		case DOWN_TURN:
			read_turn();
			break;
		case DOWN_AGAIN:
			exchange();
			break;
		case DOWN_RESULT:
			read_result();
			break;
		case DOWN_WRITE:
			write_memory();
			break;
		case DOWN_READ:
			send_memory();
			break;
		case DOWN_REAL:
			make_real_call();
			break;
		case DOWN_PROMISE:
			read_promise();
			break;
		case DOWN_SIGNAL:
			read_signal();
			break;
		case DOWN_CLOCK:
			advance_clock((long)get());
			break;
		case DOWN_FORK:
			copy_process();
			break;
		default:
			break;
		}

		// The first turn of a fork takes the place of the record with which the original goes on.
		if (kind == last || kind == DOWN_TURN) {
			return;
		}
	}
}

// await_end waits until the parent kills the process.
static _Noreturn void await_end(void) {
	for (;;) {
		exchange();
		serve_until(DOWN_TURN);
	}
}

void exit_process(int code) {
	put_clock();
	put(UP_EXIT);
	put(code);
	await_end();
}

// die ends the process for a signal that has no handler. By_itself says that the program has crashed or aborted.
void die(int signal, bool by_itself) {
	put_clock();
	put(UP_KILLED);
	put(signal);
	put(by_itself);
	put(signal == last_fault.signal ? last_fault.address : 0); // a handler may have raised it again
	await_end();
}

// give_up ends the run without a verdict. The reason continues a sentence about the program. The detail may be empty,
// and the address of the program's instruction 0.
void give_up(const char *reason, const char *detail, word address) {
	put(UP_GIVE_UP);
	put_text(reason);
	put_text(detail);
	put(address);
	await_end();
}
