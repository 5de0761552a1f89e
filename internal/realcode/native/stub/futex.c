// Futexes, with which the threads of one process wait for each other.

#include "link.h"

#include <linux/futex.h>
#include <linux/time.h>

// first_waiter returns the thread that has waited longest at an address, or NULL.
static struct thread *first_waiter(const int *address, unsigned bits) {
	struct thread *first = NULL;
	for (struct thread *thread = threads; thread != NULL; thread = thread->next) {
		bool waits = thread->futex == address && (thread->futex_bits & bits) != 0;
		if (waits && (first == NULL || thread->ticket < first->ticket)) {
			first = thread;
		}
	}
	return first;
}

long wake_futex(const int *address, long most, unsigned bits) {
	long woken = 0;
	for (; woken < most; woken++) {
		struct thread *waiter = first_waiter(address, bits);
		if (waiter == NULL) {
			break;
		}
		make_ready(waiter, 0);
	}
	return woken;
}

// requeue wakes some waiters, and lets others wait at a second address.
static long requeue(const struct call *call) {
	const int *address = (const int *)call->args[0];
	int *second = (int *)call->args[4];
	long count = wake_futex(address, (int)call->args[2], FUTEX_BITSET_MATCH_ANY);
	for (int left = (int)call->args[3]; left > 0 && second != address; left--) {
		struct thread *waiter = first_waiter(address, FUTEX_BITSET_MATCH_ANY);
		if (waiter == NULL) {
			break;
		}
		waiter->futex = second;
		count++;
	}
	return count;
}

// may_be_shared reports whether another process can have the memory at an address too.
static bool may_be_shared(word address) {
	return has_forked && (address >= PARENTS_AT || (address >= SHARED_AT && address < PRIVATE_AT));
}

static long wait(const struct call *call, bool absolute, unsigned bits) {
	int *address = (int *)call->args[0];
	word flags = call->args[1];
	const struct __kernel_timespec *timeout = (const struct __kernel_timespec *)call->args[3];
	int clock = (flags & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
	long due = 0;
	if (timeout != NULL) {
		due = deadline_of(clock, absolute, timeout);
	}
	if (due < 0 || bits == 0) {
		return -EINVAL;
	}
	if (*address != (int)call->args[2]) {
		return -EAGAIN;
	}
	if ((flags & FUTEX_PRIVATE_FLAG) == 0 && may_be_shared((word)address)) {
		give_up("waits for a lock in memory that it shares with another process", "", call->context->uc_mcontext.rip);
	}
	current->futex = address;
	current->futex_bits = bits;
	current->wall_due = timeout != NULL ? wall_deadline_of(clock, absolute, timeout) : 0;
	long result = wait_until(due, true);
	return result == -EINTR && timeout == NULL ? -ERESTARTSYS : result;
}

long futex(const struct call *call) {
	const int *address = (const int *)call->args[0];
	int most = (int)call->args[2] > 1 ? (int)call->args[2] : 1; // Linux wakes one even for 0
	unsigned bits = (unsigned)call->args[5];
	if ((word)address % sizeof *address != 0) {
		return -EINVAL;
	}
	if (address == NULL) {
		return -EFAULT;
	}
	switch ((int)call->args[1] & FUTEX_CMD_MASK) {
	case FUTEX_WAIT:
		return wait(call, false, FUTEX_BITSET_MATCH_ANY);
	case FUTEX_WAIT_BITSET:
		return wait(call, true, bits);
	case FUTEX_WAKE:
		return wake_futex(address, most, FUTEX_BITSET_MATCH_ANY);
	case FUTEX_WAKE_BITSET:
		return bits == 0 ? -EINVAL : wake_futex(address, most, bits);
	case FUTEX_CMP_REQUEUE:
		return *address != (int)call->args[5] ? -EAGAIN : requeue(call);
	case FUTEX_REQUEUE:
		return requeue(call);
	default:
		return forward(call); // the kernel fails with ENOSYS, and notes that the call is missing
	}
}

// abandon_robust_futexes is for a thread that ends. It marks those that it holds, and wakes a waiter of each.
void abandon_robust_futexes(void) {
	const struct robust_list_head *head = current->robust_list;
	if (head == NULL) {
		return;
	}
	const struct robust_list *entry = head->list.next;
	for (int left = ROBUST_LIST_LIMIT; entry != &head->list && left > 0; left--) {
		unsigned *state = (unsigned *)((word)entry + head->futex_offset);
		entry = entry->next;
		if ((*state & FUTEX_TID_MASK) == (unsigned)current->id) {
			*state = (*state & FUTEX_WAITERS) | FUTEX_OWNER_DIED;
			wake_futex((const int *)state, 1, FUTEX_BITSET_MATCH_ANY);
		}
	}
}
