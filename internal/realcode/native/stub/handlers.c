// How a thread enters and leaves the handler of a signal. The stub builds the same frame as Linux does, so a handler can
// change the registers, jump out, or unwind the stack.

#include "link.h"

// A frame is what a handler finds at its stack pointer. The registers of the FPU follow.
struct frame {
	word return_address;
	struct ucontext context;
	siginfo_t info;
};

static word size_of_fpu_state(const struct _fpstate *state) {
	if (state->sw_reserved.magic1 == FP_XSTATE_MAGIC1) {
		return state->sw_reserved.extended_size;
	}
	return sizeof *state;
}

// copy_context returns a copy of the registers, in a frame that ends below an address.
struct ucontext *copy_context(const struct ucontext *context, word below) {
	const word fpu_alignment = 64;
	const word stack_alignment = 16;
	const struct _fpstate *state = context->uc_mcontext.fpstate;
	word state_at = (below - size_of_fpu_state(state)) & ~(fpu_alignment - 1);
	memcpy((void *)state_at, state, size_of_fpu_state(state));

	// The stack pointer is aligned as after a call.
	struct frame *frame = (struct frame *)(((state_at - sizeof *frame) & ~(stack_alignment - 1)) - sizeof(word));
	frame->context = *context;
	frame->context.uc_mcontext.fpstate = (struct _fpstate *)state_at;
	return &frame->context;
}

bool on_alternate_stack(word address) {
	const stack_t *stack = &current->alternate_stack;
	return address - (word)stack->ss_sp - 1 < stack->ss_size;
}

// enter_handler changes the registers of the current thread, so that it goes on in the handler of a signal. Its stack is
// free below an address. The result is the same for a further handler.
word enter_handler(struct ucontext *context, const siginfo_t *info, word free_below) {
	const word direction_flag = 1 << 10;
	struct sigcontext *registers = &context->uc_mcontext;
	struct sigaction *action = &actions[info->si_signo];
	const stack_t *alternate = &current->alternate_stack;
	if ((action->sa_flags & SA_ONSTACK) != 0 && alternate->ss_size != 0 && !on_alternate_stack(registers->rsp)) {
		free_below = (word)alternate->ss_sp + alternate->ss_size;
	}

	struct ucontext *saved = copy_context(context, free_below);
	struct frame *frame = (struct frame *)((word)saved - offsetof(struct frame, context));
	frame->return_address = (word)action->sa_restorer;
	frame->info = *info;
	saved->uc_stack = *alternate;
	saved->uc_sigmask = current->restores_mask ? current->saved_mask : current->mask;
	current->restores_mask = false;

	registers->rip = (word)action->sa_handler;
	registers->rsp = (word)frame;
	registers->rdi = info->si_signo;
	registers->rsi = (word)&frame->info;
	registers->rdx = (word)saved;
	registers->rax = 0;
	registers->eflags &= ~direction_flag;

	sigset_t itself = (action->sa_flags & SA_NODEFER) != 0 ? 0 : bit_of(info->si_signo);
	set_mask(current->mask | action->sa_mask | itself);
	if ((action->sa_flags & SA_RESETHAND) != 0) {
		action->sa_handler = SIG_DFL;
	}
	return (word)frame;
}

// leave_handler answers rt_sigreturn, which a handler calls by returning. The result is the rax of the interrupted code.
long leave_handler(struct ucontext *context) {
	const struct ucontext *saved = (const struct ucontext *)context->uc_mcontext.rsp;
	set_mask(saved->uc_sigmask);
	context->uc_mcontext = saved->uc_mcontext;
	return (long)context->uc_mcontext.rax;
}

static bool is_crash(int signal) {
	return signal == SIGILL || signal == SIGTRAP || signal == SIGABRT || signal == SIGBUS || signal == SIGFPE ||
	       signal == SIGSEGV || signal == SIGSYS;
}

static void act_by_default(const siginfo_t *info) {
	int signal = info->si_signo;
	if (signal == SIGTSTP || signal == SIGTTIN || signal == SIGTTOU) {
		SIMULATED(kill, start.process_id, SIGSTOP);
		return;
	}
	die(signal, is_crash(signal) && info->si_pid == start.process_id);
}

// restart makes the thread execute its SYSCALL instruction again.
static void restart(const struct call *call) {
	const word instruction_size = 2;
	call->context->uc_mcontext.rip -= instruction_size;
	call->context->uc_mcontext.rax = call->number;
}

// free_stack returns the address below which the stack of a context is free. Usually the stub is running on it too.
static word free_stack(const struct ucontext *context) {
	const word for_the_stub = 1024;
	word own = (word)__builtin_frame_address(0);
	if (on_alternate_stack(own) != on_alternate_stack(context->uc_mcontext.rsp)) {
		return context->uc_mcontext.rsp - RED_ZONE;
	}
	return own - for_the_stub;
}

// finish_call gives a call its result, and has the thread handle its signals first.
void finish_call(const struct call *call, long result) {
	struct sigcontext *registers = &call->context->uc_mcontext;
	bool interrupted = call->number != __NR_rt_sigreturn && (result == -EINTR || result == -ERESTARTSYS);
	registers->rax = interrupted ? -EINTR : result;

	// The mask of a call such as ppoll lets a signal through only if that has ended the call.
	if (!interrupted && current->restores_mask) {
		current->restores_mask = false;
		set_mask(current->saved_mask);
	}

	word free_below = free_stack(call->context);
	siginfo_t info;
	while (take_signal(~0UL, &info)) {
		const struct sigaction *action = &actions[info.si_signo];
		if (is_ignored(info.si_signo)) {
			continue;
		}
		if (action->sa_handler == SIG_DFL) {
			act_by_default(&info);
			continue;
		}
		if (interrupted && result == -ERESTARTSYS && (action->sa_flags & SA_RESTART) != 0) {
			restart(call);
		}
		interrupted = false;
		free_below = enter_handler(call->context, &info, free_below);
	}

	if (interrupted) { // no handler has run, so the program must not notice
		restart(call);
	}
	if (current->restores_mask) {
		current->restores_mask = false;
		set_mask(current->saved_mask);
	}
}
