// Which thread runs next, and when the process has nothing more to do at this moment of virtual time.

#include "link.h"

struct turn turn;

static word last_ticket;
static word points; // that were reached in this turn
static word draws;

// draw returns the next number of the sequence that the simulation has chosen for the order of threads (SplitMix64).
static word draw(void) {
	word x = start.order + ++draws * 0x9e3779b97f4a7c15;
	x = (x ^ (x >> 30)) * 0xbf58476d1ce4e5b9;
	x = (x ^ (x >> 27)) * 0x94d049bb133111eb;
	return x ^ (x >> 31);
}

// make_ready ends the wait of a thread with a result.
void make_ready(struct thread *thread, long result) {
	thread->ready = true;
	thread->ticket = ++last_ticket;
	thread->result = result;
	thread->due = 0;
	thread->wall_due = 0;
	thread->interruptible = false;
	thread->call = 0;
	thread->futex = NULL;
}

bool others_are_ready(void) {
	for (const struct thread *thread = threads; thread != NULL; thread = thread->next) {
		if (thread->ready && thread != current) {
			return true;
		}
	}
	return false;
}

// choose returns a thread that is ready, or NULL: the one that has been so longest, or any if the order is drawn.
static struct thread *choose(void) {
	struct thread *chosen = NULL;
	word candidates = 0;
	for (struct thread *thread = threads; thread != NULL; thread = thread->next) {
		if (!thread->ready) {
			continue;
		}
		candidates++;
		if (chosen == NULL) {
			chosen = thread;
			continue;
		}
		bool replaces = start.order != 0 ? draw() % candidates == 0 : thread->ticket < chosen->ticket;
		if (replaces) {
			chosen = thread;
		}
	}
	return chosen;
}

// expire ends the waits and timers that are due. It returns when the next one is, or 0.
static long expire(void) {
	long next = expire_timers();
	for (struct thread *thread = threads; thread != NULL; thread = thread->next) {
		thread->due = postponed(thread->due, thread->wall_due);
		if (thread->due != 0 && thread->due <= turn.now) {
			make_ready(thread, -ETIMEDOUT);
		}
		if (thread->due != 0 && (next == 0 || thread->due < next)) {
			next = thread->due;
		}
	}
	return next;
}

static void switch_to(struct thread *next) {
	const word has_fsgsbase = 2;
	const word arch_set_fs = 0x1002;
	struct thread *last = current;
	if (next == last) {
		return;
	}
	if ((start.capabilities[1] & has_fsgsbase) != 0) {
		__asm__ volatile("wrfsbase %0" : : "r"(next->fs));
	} else {
		REAL(arch_prctl, arch_set_fs, next->fs);
	}
	current = next;
	swap_stacks(&last->stack_pointer, next->stack_pointer);
}

// schedule lets threads run until the current one is chosen again. Whenever none is ready, the turn is over.
static void schedule(void) {
	for (;;) {
		long due = expire();
		assign_signals();
		struct thread *next = choose();
		if (next != NULL) {
			switch_to(next);
			return;
		}
		put_clock();
		put(UP_DONE);
		put(due);
		put(points);
		points = 0;
		exchange();
		serve_until(DOWN_TURN);
	}
}

// wait_until blocks the current thread, and returns the result that make_ready gives it. That is -ETIMEDOUT at the time
// due, unless it is 0, and may be -EINTR if the wait is interruptible.
long wait_until(long due, bool interruptible) {
	long began = turn.now;
	current->ready = false;
	current->ticket = ++last_ticket;
	current->due = due;
	current->interruptible = interruptible;
	schedule();
	if (turn.now != began) {
		current->busy = 0;
	}
	return current->result;
}

void yield(void) {
	make_ready(current, 0);
	schedule();
}

// draws_switch reports whether the current thread is preempted now. How often that happens differs between orders.
bool draws_switch(void) {
	word one_in = 2UL << (start.order % 6);
	return start.order != 0 && draw() % one_in == 0;
}

// reach_point is called before each system call. The simulation may have chosen that one for a pause.
void reach_point(word call_number) {
	points++;
	if (turn.point == 0) {
		return;
	}
	turn.point--;
	if (turn.point != 0) {
		return;
	}
	if (start.traced) {
		put(UP_THREAD_PAUSE);
		put(call_number);
	}
	if (turn.pause != 0) {
		wait_until(turn.now + turn.pause, false);
		return;
	}
	while (others_are_ready()) {
		yield();
	}
}

// Code takes no virtual time, so a thread that polls for something would stop the clock. It has to rest now and then.
enum { CALLS_BETWEEN_RESTS = 1000, MOST_CALLS = 1000000 };

// must_rest reports whether rest_if_busy would wait.
bool must_rest(void) { return (current->busy + 1) % CALLS_BETWEEN_RESTS == 0; }

// rest_if_busy counts a system call.
void rest_if_busy(void) {
	bool rests = must_rest();
	word busy = ++current->busy;
	if (!rests) {
		return;
	}
	if (busy >= MOST_CALLS) {
		give_up("spins: a thread has made a million system calls or read the clock as often, without ever waiting", "", 0);
	}

	// The rests get longer, or a second of polling would cost seconds of real time.
	long length = 50 * MICROSECOND * (long)(busy / CALLS_BETWEEN_RESTS);
	length = length < 10 * MILLISECOND ? length : 10 * MILLISECOND;
	wait_until(turn.now + length, false);
	current->busy = busy;
}
