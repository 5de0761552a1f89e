// The system calls about signals: their actions and masks, sending them, and waiting for them.

#include "stub.h"

#include <linux/time.h>

struct sigaction actions[LAST_SIGNAL + 1];

static sigset_t unblockable(void) { return bit_of(SIGKILL) | bit_of(SIGSTOP); }

bool is_ignored(int signal) {
	bool by_default = signal == SIGCHLD || signal == SIGCONT || signal == SIGURG || signal == SIGWINCH;
	return actions[signal].sa_handler == SIG_IGN || (actions[signal].sa_handler == SIG_DFL && by_default);
}

void set_mask(sigset_t mask) { current->mask = mask & ~unblockable(); }

// mask_during_call replaces the mask until the current call has ended, unless the new one is NULL.
long mask_during_call(const sigset_t *mask, word size) {
	if (mask == NULL) {
		return 0;
	}
	if (size != sizeof *mask) {
		return -EINVAL;
	}
	current->saved_mask = current->mask;
	current->restores_mask = true;
	set_mask(*mask);
	return 0;
}

static bool reaps_children(const struct sigaction *action) {
	return action->sa_handler == SIG_IGN || (action->sa_flags & SA_NOCLDWAIT) != 0;
}

static long exchange_action(int signal, const struct sigaction *next, struct sigaction *old) {
	if (signal < 1 || signal > LAST_SIGNAL || (next != NULL && (bit_of(signal) & unblockable()) != 0)) {
		return -EINVAL;
	}
	struct sigaction before = actions[signal];
	if (next != NULL) {
		actions[signal] = *next;
		actions[signal].sa_mask &= ~unblockable();
		if (is_ignored(signal)) {
			discard_signals(bit_of(signal));
		}
	}
	if (old != NULL) {
		*old = before;
	}

	// This is all that the kernel needs to know of the actions.
	if (signal == SIGCHLD && reaps_children(&before) != reaps_children(&actions[signal])) {
		struct sigaction simple = {.sa_handler = reaps_children(&before) ? SIG_DFL : SIG_IGN};
		SIMULATED(rt_sigaction, signal, &simple, NULL, sizeof(sigset_t));
	}
	return 0;
}

static long exchange_mask(int how, const sigset_t *set, sigset_t *old) {
	sigset_t before = current->mask;
	if (set != NULL && how == SIG_BLOCK) {
		set_mask(before | *set);
	} else if (set != NULL && how == SIG_UNBLOCK) {
		set_mask(before & ~*set);
	} else if (set != NULL && how == SIG_SETMASK) {
		set_mask(*set);
	} else if (set != NULL) {
		return -EINVAL;
	}
	if (old != NULL) {
		*old = before;
	}
	return 0;
}

static long exchange_stack(const stack_t *next, stack_t *old, word stack_pointer) {
	bool in_use = on_alternate_stack(stack_pointer);
	stack_t before = current->alternate_stack;
	if (next != NULL) {
		if (in_use) {
			return -EPERM;
		}
		if (next->ss_flags != 0 && next->ss_flags != SS_DISABLE) {
			return -EINVAL; // as before Linux 4.7
		}
		if (next->ss_flags == 0 && next->ss_size < MINSIGSTKSZ) {
			return -ENOMEM;
		}
		current->alternate_stack = next->ss_flags == 0 ? *next : (stack_t){.ss_flags = SS_DISABLE};
	}
	if (old != NULL) {
		*old = before;
		old->ss_flags = in_use ? SS_ONSTACK : before.ss_flags;
	}
	return 0;
}

// await_signal answers rt_sigtimedwait.
static long await_signal(const sigset_t *set, siginfo_t *details, const struct __kernel_timespec *timeout) {
	long due = timeout != NULL ? deadline_of(CLOCK_MONOTONIC, false, timeout) : 0;
	if (due < 0) {
		return due;
	}
	siginfo_t info = {0};
	long result = -EAGAIN;
	current->awaited = *set;
	bool taken = take_signal(*set, &info);
	if (!taken && (timeout == NULL || to_nanoseconds(timeout) > 0)) {
		result = wait_until(due, true) == -EINTR ? -EINTR : -EAGAIN;
		taken = take_signal(*set, &info);
	}
	current->awaited = 0;
	if (taken && details != NULL) {
		*details = info;
	}
	return taken ? info.si_signo : result;
}

// signal_within answers the calls that name a thread of a process, or that give the details of a signal. The thread is 0
// for any.
static long signal_within(int process, int thread, int signal, const siginfo_t *details) {
	if (signal < 0 || signal > LAST_SIGNAL || thread < 0) {
		return -EINVAL;
	}
	struct thread *target = find_thread(thread);
	if (process != start.process_id) {
		return details == NULL && thread == process ? SIMULATED(kill, process, signal) : -EPERM;
	}
	if (thread != 0 && target == NULL) {
		return -ESRCH;
	}
	if (signal == 0 || (bit_of(signal) & unblockable()) != 0) {
		return SIMULATED(kill, process, signal);
	}
	siginfo_t info = {0};
	info.si_code = SI_TKILL;
	info.si_pid = process;
	if (details != NULL) {
		info = *details;
	}
	info.si_signo = signal;
	return send_signal(target, &info) == -EAGAIN ? -EAGAIN : 0;
}

// use_set answers the calls whose first argument is a set of signals.
static long use_set(const struct call *call) {
	sigset_t *set = (sigset_t *)call->args[0];
	word size = call->args[call->number == __NR_rt_sigtimedwait ? 3 : 1];
	if (size != sizeof *set) {
		return -EINVAL;
	}
	if (set == NULL) {
		return -EFAULT;
	}
	switch (call->number) {
	case __NR_rt_sigpending:
		*set = pending_signals() & current->mask;
		return 0;
	case __NR_rt_sigsuspend:
		mask_during_call(set, size);
		return wait_until(0, true);
	default:
		return await_signal(set, (siginfo_t *)call->args[1], (const struct __kernel_timespec *)call->args[2]);
	}
}

long answer_about_signals(const struct call *call) {
	const word *args = call->args;
	switch (call->number) {
	case __NR_rt_sigaction:
		if (args[3] != sizeof(sigset_t)) {
			return -EINVAL;
		}
		return exchange_action((int)args[0], (const struct sigaction *)args[1], (struct sigaction *)args[2]);
	case __NR_rt_sigprocmask:
		if (args[3] != sizeof(sigset_t)) {
			return -EINVAL;
		}
		return exchange_mask((int)args[0], (const sigset_t *)args[1], (sigset_t *)args[2]);
	case __NR_sigaltstack:
		return exchange_stack((const stack_t *)args[0], (stack_t *)args[1], call->context->uc_mcontext.rsp);
	case __NR_rt_sigreturn:
		return leave_handler(call->context);
	case __NR_pause:
		return wait_until(0, true);
	case __NR_tkill:
		return signal_within(start.process_id, (int)args[0], (int)args[1], NULL);
	case __NR_tgkill:
		return signal_within((int)args[0], (int)args[1], (int)args[2], NULL);
	case __NR_rt_sigqueueinfo:
		return signal_within((int)args[0], 0, (int)args[1], (const siginfo_t *)args[2]);
	case __NR_rt_tgsigqueueinfo:
		return signal_within((int)args[0], (int)args[1], (int)args[2], (const siginfo_t *)args[3]);
	default:
		return use_set(call);
	}
}
