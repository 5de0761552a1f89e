// Calls that the simulated kernel answers, in the parent.

#include "link.h"

#include <linux/uio.h>

static word last_call;

static void put_vector(const struct iovec *vector, word count) {
	word total = 0;
	put_memory((word)vector, count * sizeof *vector);
	for (word i = 0; i < count; i++) {
		total += vector[i].iov_len < CHUNK ? vector[i].iov_len : CHUNK;
		if (total < CHUNK && vector[i].iov_base != NULL) {
			put_memory((word)vector[i].iov_base, vector[i].iov_len);
		}
	}
}

// put_by_rule adds the memory that the parent will need, unless it is large.
static void put_by_rule(const struct call *call, struct rule rule) {
	const word longest_vector = 64;
	word address = call->args[rule.arg];
	if (address == 0) {
		return;
	}
	if (rule.kind == FIXED_RULE) {
		put_memory(address, rule.size);
	} else if (rule.kind == STRING_RULE) {
		put_memory(address, WHOLE_STRING);
	} else if (rule.kind == COUNTED_RULE && call->args[rule.size] <= CHUNK) {
		put_memory(address, call->args[rule.size]);
	} else if (rule.kind == VECTOR_RULE && call->args[rule.size] <= longest_vector) {
		put_vector((const struct iovec *)address, call->args[rule.size]);
	}
}

// put_call adds the record of a call. If its number is 0, the program goes on with the promised result.
void put_call(const struct call *call, word number, long promised) {
	put_clock();
	put(UP_CALL);
	put(number);
	put(promised);
	put(call->number);
	for (int i = 0; i < 6; i++) {
		put(call->args[i]);
	}
	put(0); // no argument is relative to a stack
	for (int i = 0; i < RULES_OF_CALL; i++) {
		put_by_rule(call, rules_of(call->number)[i]);
	}
	put(0);
}

// interrupt_call asks the parent to end the call of a thread with an error, if it blocks where a signal can interrupt it.
void interrupt_call(const struct thread *thread) {
	put(UP_INTERRUPT);
	put(thread->call);
}

// forward returns the result of a call. While that blocks, other threads run.
long forward(const struct call *call) {
	long result = 0;
	if (keep_promise(call, &result)) {
		return result;
	}
	current->call = ++last_call;
	put_call(call, current->call, 0);

	// Other threads must not use promises that the call has ended, and need not run at all if it does not block. Without
	// them, the call goes with the end of the turn, which saves an exchange.
	if (others_are_ready()) {
		exchange();
		serve_until(DOWN_GO_ON);
		if (current->call == 0) {
			return current->result;
		}
	}
	return wait_until(0, call->context != NULL);
}

// simulated_call is forward for a call of the stub itself.
long simulated_call(word number, word a, word b, word c, word d, word e, word f) {
	struct call call = {.number = number, .args = {a, b, c, d, e, f}};
	return forward(&call);
}
