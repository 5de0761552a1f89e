// The real signals other than SIGSYS: faults of the program's instructions, and a timer that notices when it spins.
// Their handlers run on a stack of their own, so that they also work after the program's has overflowed. No thread
// switch may happen on it.

#include "link.h"

#include <linux/prctl.h>
#include <linux/time.h>

struct fault last_fault;
int idle_seconds; // of real processor time since the last system call

static bool in_stub(word address) { return address >= STUB_AT && address < LINK_AT; }

// emulate_counter answers RDTSC and RDTSCP with the virtual clock, at one cycle in a nanosecond.
static bool emulate_counter(struct sigcontext *registers) {
	const word protection_fault = 13;
	const unsigned char *code = (const unsigned char *)registers->rip;
	if (registers->trapno != protection_fault || code[0] != 0x0f) {
		return false;
	}
	if (code[1] == 0x31) {
		registers->rip += 2;
	} else if (code[1] == 0x01 && code[2] == 0xf9) {
		registers->rip += 3;
		registers->rcx = 0; // the number of the core
	} else {
		return false;
	}
	word now = read_monotonic_clock();
	registers->rax = (unsigned)now;
	registers->rdx = now >> 32;
	return true;
}

// lacks_room_for_call reports whether Linux has raised the fault since it could not put the frame of SIGSYS on the stack.
static bool lacks_room_for_call(const siginfo_t *info, const struct sigcontext *registers) {
	const unsigned char *code = (const unsigned char *)registers->rip;
	return info->si_code == SI_KERNEL && registers->rcx == registers->rip && code[-2] == 0x0f && code[-1] == 0x05;
}

static void on_fault(int signal, siginfo_t *info, void *untyped) {
	static bool entering_handler;
	struct ucontext *context = untyped;
	struct sigcontext *registers = &context->uc_mcontext;
	if (entering_handler) {
		die(SIGSEGV, true); // there is no room for its frame
	}
	if (signal == SIGSEGV && lacks_room_for_call(info, registers)) {
		give_up("makes a system call with less than 16 KB of its stack left", "", registers->rip);
	}
	if (signal == SIGSEGV && info->si_code == SI_KERNEL && emulate_counter(registers)) {
		return;
	}
	if (in_stub(registers->rip)) {
		REAL(exit_group, STUB_HAS_FAULTED); // it may be in the middle of a record, so it can't send one
	}

	last_fault = (struct fault){signal, registers->rip};
	__sighandler_t handler = actions[signal].sa_handler;
	if (handler == SIG_DFL || handler == SIG_IGN || (current->mask & bit_of(signal)) != 0) {
		die(signal, true);
	}
	entering_handler = true;
	__asm__ volatile("" : : : "memory"); // a fault in the next line must see that
	enter_handler(context, info, registers->rsp - RED_ZONE);
	entering_handler = false;
}

// Threads switch only in system calls, so one that waits for another in a loop without any would never end.
static void on_second(int signal, siginfo_t *info, void *untyped) {
	const int most = 4; // well before the watchdog of a hunt gives up
	const struct ucontext *context = untyped;
	(void)signal;
	(void)info;
	idle_seconds++;
	if (idle_seconds > most) {
		word address = context->uc_mcontext.rip;
		give_up("spins: a thread has computed for four seconds of real time without a system call", "",
		        in_stub(address) ? 0 : address);
	}
}

static void handle(int signal, void (*handler)(int, siginfo_t *, void *), word flags) {
	struct sigaction action = {
		.sa_handler = (__sighandler_t)(word)handler,
		.sa_flags = flags | SA_SIGINFO | SA_NODEFER | SA_RESTART | SA_RESTORER,
		.sa_restorer = return_from_signal,
	};
	REAL(rt_sigaction, signal, &action, NULL, sizeof(sigset_t));
}

// watch_for_spinning must be called in each process, since fork copies no timer.
void watch_for_spinning(void) {
	const struct itimerval each_second = {.it_interval.tv_sec = 1, .it_value.tv_sec = 1};
	REAL(setitimer, ITIMER_PROF, &each_second);
}

// catch_faults installs the handlers of all real signals.
void catch_faults(void) {
	static char stack[64 << 10];
	const stack_t alternate = {.ss_sp = stack, .ss_size = sizeof stack};
	const sigset_t none = 0;
	REAL(sigaltstack, &alternate);
	REAL(rt_sigprocmask, SIG_SETMASK, &none, NULL, sizeof none);
	handle(SIGSYS, on_system_call, 0);
	handle(SIGSEGV, on_fault, SA_ONSTACK);
	handle(SIGBUS, on_fault, SA_ONSTACK);
	handle(SIGFPE, on_fault, SA_ONSTACK);
	handle(SIGILL, on_fault, SA_ONSTACK);
	handle(SIGTRAP, on_fault, SA_ONSTACK);
	handle(SIGPROF, on_second, SA_ONSTACK);
	REAL(prctl, PR_SET_TSC, PR_TSC_SIGSEGV);
}
