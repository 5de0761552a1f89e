// Signals that were sent and are not handled yet, and which thread will handle each.

#include "link.h"

enum { MOST_PENDING = 1024 };

struct pending {
	siginfo_t info;
	struct thread *target; // NULL if it was sent to the process
	struct thread *taker;  // NULL while all threads that could take it block it
};

static struct pending queue[MOST_PENDING]; // in the order in which they were sent
static int queued;

static bool accepts(const struct thread *thread, int signal) {
	return ((thread->mask & ~thread->awaited) & bit_of(signal)) == 0;
}

// merges reports whether Linux keeps only one of a pending signal and a new one. It queues those for real time, but no
// more than one for each timer.
static bool merges(const struct pending *pending, const struct thread *target, const siginfo_t *info) {
	if (pending->target != target || pending->info.si_signo != info->si_signo) {
		return false;
	}
	bool same_timer = info->si_code == SI_TIMER && pending->info.si_code == SI_TIMER && pending->info.si_tid == info->si_tid;
	return info->si_signo < SIGRTMIN || same_timer;
}

// send_signal sends one to a thread, or to the process if that is NULL. It returns -EEXIST if the signal was pending
// already, and -EAGAIN if too many are. No thread notices before assign_signals.
long send_signal(struct thread *target, const siginfo_t *info) {
	const struct thread *first = target != NULL ? target : threads;
	if (is_ignored(info->si_signo) && (first->mask & bit_of(info->si_signo)) == 0) {
		return 0;
	}
	for (int i = 0; i < queued; i++) {
		if (!merges(&queue[i], target, info)) {
			continue;
		}
		if (info->si_code == SI_TIMER && queue[i].info.si_code == SI_TIMER) {
			queue[i].info.si_overrun += 1 + info->si_overrun;
		}
		return -EEXIST;
	}
	if (queued == MOST_PENDING) {
		return -EAGAIN;
	}
	queue[queued++] = (struct pending){.info = *info, .target = target};
	return 0;
}

// find_taker prefers the first thread, as Linux does.
static struct thread *find_taker(const struct pending *pending) {
	for (struct thread *thread = threads; thread != NULL; thread = thread->next) {
		if ((pending->target == NULL || pending->target == thread) && accepts(thread, pending->info.si_signo)) {
			return thread;
		}
	}
	return NULL;
}

static void interrupt(struct thread *thread) {
	if (thread->ready || !thread->interruptible) {
		return; // it finds the signal when its call ends, or before it waits
	}
	if (thread->call == 0) {
		make_ready(thread, -EINTR);
		return;
	}
	interrupt_call(thread);
	thread->interruptible = false; // the parent knows now
}

// assign_signals finds a thread for each pending signal, and interrupts its wait.
void assign_signals(void) {
	for (int i = 0; i < queued; i++) {
		struct pending *pending = &queue[i];
		if (pending->taker == NULL || !accepts(pending->taker, pending->info.si_signo)) {
			pending->taker = find_taker(pending);
		}
		if (pending->taker != NULL) {
			interrupt(pending->taker);
		}
	}
}

static void remove_at(int index) {
	queued--;
	for (int i = index; i < queued; i++) {
		queue[i] = queue[i + 1];
	}
}

// comes_before has the order of Linux: the thread's own signals first, and among them the lowest.
static bool comes_before(const struct pending *a, const struct pending *b) {
	if (a->target != b->target) {
		return a->target != NULL;
	}
	return a->info.si_signo < b->info.si_signo;
}

// take_signal removes a signal of a set that the current thread can take, and reports whether there was one.
bool take_signal(sigset_t among, siginfo_t *info) {
	int first = -1;
	assign_signals();
	for (int i = 0; i < queued; i++) {
		const struct pending *pending = &queue[i];
		bool wanted = pending->taker == current && (among & bit_of(pending->info.si_signo)) != 0;
		if (wanted && (first < 0 || comes_before(pending, &queue[first]))) {
			first = i;
		}
	}
	if (first < 0) {
		return false;
	}
	*info = queue[first].info;
	remove_at(first);
	return true;
}

// pending_signals returns those of the current thread and of the process.
sigset_t pending_signals(void) {
	sigset_t set = 0;
	for (int i = 0; i < queued; i++) {
		if (queue[i].target == NULL || queue[i].target == current) {
			set |= bit_of(queue[i].info.si_signo);
		}
	}
	return set;
}

void discard_signals(sigset_t set) {
	for (int i = queued - 1; i >= 0; i--) {
		if ((set & bit_of(queue[i].info.si_signo)) != 0) {
			remove_at(i);
		}
	}
}

// discard_signals_of is for a thread that ends. Others take what was sent to the process.
void discard_signals_of(const struct thread *thread) {
	for (int i = queued - 1; i >= 0; i--) {
		if (queue[i].taker == thread) {
			queue[i].taker = NULL;
		}
		if (queue[i].target == thread) {
			remove_at(i);
		}
	}
}
