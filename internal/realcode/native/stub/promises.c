// The parent promises the results of the next reads and writes of a descriptor. The stub makes those calls without
// waiting for it, and the parent makes them later. A request to a server then needs only one exchange.

#include "link.h"

enum {
	PROMISED_DESCRIPTORS = 256, // calls on higher ones always wait
	MOST_UNREAD = 16 << 10,     // as in package linux
	DRAINED = 1,                // among the facts of a promise
};

// A promise is a part of a linux.Promise.
struct promise {
	word room;    // writes of so many bytes in all succeed completely
	word next;    // reads return the bytes of unread from next to end
	word end;
	bool drained; // and then fail with EAGAIN
};

static struct promise promises[PROMISED_DESCRIPTORS];
static char unread[PROMISED_DESCRIPTORS][MOST_UNREAD];

// read_promise reads one that replaces the last for its descriptor.
void read_promise(void) {
	struct promise promise = {0};
	word descriptor = get();
	promise.room = get();
	get(); // the flags of the descriptor
	promise.drained = (get() & DRAINED) != 0;
	const char *bytes = get_bytes(&promise.end);
	if (descriptor < PROMISED_DESCRIPTORS && promise.end <= MOST_UNREAD) {
		promises[descriptor] = promise;
		memcpy(unread[descriptor], bytes, promise.end);
	}
}

void forget_promises(void) { memset(promises, 0, sizeof promises); }

// keep_promise answers a call if its result is promised, and reports whether it has.
bool keep_promise(const struct call *call, long *result) {
	word descriptor = (unsigned)call->args[0];
	void *buffer = (void *)call->args[1];
	word size = call->args[2];
	if (descriptor >= PROMISED_DESCRIPTORS || buffer == NULL || size == 0 || !link_has_room()) {
		return false;
	}
	struct promise *promise = &promises[descriptor];

	if (call->number == __NR_write && size <= promise->room && size <= CHUNK) {
		promise->room -= size;
		*result = (long)size;
	} else if (call->number == __NR_read && promise->drained && promise->next < promise->end) {
		word left = promise->end - promise->next;
		size = size < left ? size : left;
		memcpy(buffer, &unread[descriptor][promise->next], size);
		promise->next += size;
		*result = (long)size;
	} else if (call->number == __NR_read && promise->drained) {
		*result = -EAGAIN; // which changes nothing, so the parent need not know
		return true;
	} else {
		return false;
	}
	put_call(call, 0, *result);
	return true;
}
