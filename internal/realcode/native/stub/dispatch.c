// Each system call of the program arrives here. The stub answers those about threads, signals, clocks and anonymous memory,
// and the simulated kernel all others.

#include "link.h"

#include <linux/audit.h>
#include <linux/prctl.h>
#include <linux/time.h>

// trap_system_calls must be called in each process, since a fork does not inherit it.
void trap_system_calls(void) {
	const word set_dispatch = 59; // PR_SET_SYSCALL_USER_DISPATCH, which older headers lack
	const word on = 1;
	if (REAL(prctl, set_dispatch, on, real_calls_begin, (word)real_calls_end - (word)real_calls_begin) != 0) {
		give_up("needs syscall user dispatch, which Linux has had since 5.11, and this kernel refuses", "", 0);
	}
}

// forward_with_mask answers a call that waits with another mask of signals.
static long forward_with_mask(const struct call *call, word mask, word size) {
	long result = mask_during_call((const sigset_t *)mask, size);
	return result != 0 ? result : forward(call);
}

// forward_for_process answers a call about a thread, of which the kernel knows only the process.
static long forward_for_process(const struct call *call) {
	struct call changed = *call;
	if (find_thread((int)call->args[0]) != NULL) {
		changed.args[0] = 0;
	}
	return forward(&changed);
}

static long answer(const struct call *call) {
	const word *args = call->args;
	switch (call->number) {
	case __NR_clock_gettime:
		return read_clock((int)args[0], (struct __kernel_timespec *)args[1]);
	case __NR_gettimeofday:
		return read_time_of_day((struct __kernel_old_timeval *)args[0], (int *)args[1]);
	case __NR_time:
		return read_seconds((long *)args[0]);
	case __NR_nanosleep:
		return sleep_on_clock(CLOCK_MONOTONIC, 0, (const void *)args[0], (void *)args[1]);
	case __NR_clock_nanosleep:
		return sleep_on_clock((int)args[0], (int)args[1], (const void *)args[2], (void *)args[3]);

	case __NR_alarm:
	case __NR_setitimer:
	case __NR_getitimer:
	case __NR_timer_create:
	case __NR_timer_settime:
	case __NR_timer_gettime:
	case __NR_timer_getoverrun:
	case __NR_timer_delete:
		return answer_about_timer(call);

	case __NR_rt_sigaction:
	case __NR_rt_sigprocmask:
	case __NR_rt_sigpending:
	case __NR_rt_sigsuspend:
	case __NR_rt_sigtimedwait:
	case __NR_rt_sigreturn:
	case __NR_rt_sigqueueinfo:
	case __NR_rt_tgsigqueueinfo:
	case __NR_sigaltstack:
	case __NR_pause:
	case __NR_tkill:
	case __NR_tgkill:
		return answer_about_signals(call);
	case __NR_ppoll:
		return forward_with_mask(call, args[3], args[4]);
	case __NR_epoll_pwait:
	case __NR_epoll_pwait2:
		return forward_with_mask(call, args[4], args[5]);
	case __NR_pselect6: { // it has no room for the two arguments, so they are in a struct
		const word *pair = (const word *)args[5];
		return pair != NULL ? forward_with_mask(call, pair[0], pair[1]) : forward(call);
	}

	case __NR_brk:
	case __NR_mmap:
	case __NR_munmap:
	case __NR_mremap:
	case __NR_mprotect:
	case __NR_madvise:
	case __NR_msync:
		return answer_about_memory(call);
	case __NR_setrlimit:
	case __NR_prlimit64:
		return set_limit(call);

	case __NR_clone:
	case __NR_fork:
		return clone(call);
	case __NR_futex:
		return futex(call);
	case __NR_sched_yield:
		yield();
		return 0;
	case __NR_getpid:
		return start.process_id;
	case __NR_gettid:
		return current->id;
	case __NR_set_tid_address:
		current->clear_id = (int *)args[0];
		return current->id;
	case __NR_set_robust_list:
		current->robust_list = (const struct robust_list_head *)args[0];
		return 0;
	case __NR_arch_prctl:
		return set_thread_storage(args[0], args[1]);
	case __NR_prctl:
		return args[0] == PR_SET_NAME || args[0] == PR_GET_NAME ? name_thread(call) : forward(call);
	case __NR_sched_getaffinity:
	case __NR_sched_setaffinity:
		return forward_for_process(call);
	case __NR_exit:
		exit_thread((int)args[0]);
	case __NR_exit_group:
		exit_process((int)args[0]);

	// C libraries and runtimes try these, and do without them on older kernels.
	case __NR_clone3:
	case __NR_rseq:
	case __NR_membarrier:
	case __NR_pkey_alloc:
		return -ENOSYS;

	case __NR_execve:
		give_up("starts another program", args[0] != 0 ? (const char *)args[0] : "", 0);
	case __NR_execveat:
	case __NR_vfork:
		give_up("starts another program", "", 0);

	default:
		return forward(call);
	}
}

// preempt lets another thread run, if the order of threads says so.
static void preempt(void) {
	if (others_are_ready() && draws_switch()) {
		yield();
	}
}

// on_system_call is the handler of SIGSYS.
void on_system_call(int signal, siginfo_t *info, void *context) {
	const struct sigcontext *r = &((struct ucontext *)context)->uc_mcontext;
	const struct call call = {r->rax, {r->rdi, r->rsi, r->rdx, r->r10, r->r8, r->r9}, context};
	(void)signal;
	idle_seconds = 0;
	if (info->si_arch != AUDIT_ARCH_X86_64) {
		give_up("makes a system call for 32-bit programs", "", r->rip);
	}

	reach_point(call.number);
	rest_if_busy();
	preempt();
	long result = answer(&call);
	preempt(); // a thread that the call has woken may run before the caller does
	finish_call(&call, result);
}
