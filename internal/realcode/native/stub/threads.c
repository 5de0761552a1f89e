// The beginning and the end of threads.

#include "link.h"

#include <asm/prctl.h>
#include <linux/futex.h>
#include <linux/prctl.h>
#include <linux/sched.h>

enum { MOST_THREADS = 4096 };

static struct thread all_threads[MOST_THREADS];
struct thread *threads;
struct thread *current;

void start_first_thread(void) {
	current = &all_threads[0];
	threads = current;
	current->id = start.process_id;
	current->ready = true;
	current->alternate_stack.ss_flags = SS_DISABLE;
}

struct thread *find_thread(int id) {
	for (struct thread *thread = threads; thread != NULL; thread = thread->next) {
		if (thread->id == id) {
			return thread;
		}
	}
	return NULL;
}

// next_id returns an ID that no thread of any process has. Its low bits are those of the process.
static int next_id(void) {
	const int process_bits = 14;
	const int most = 0xffff;
	static int last;
	for (;;) {
		last = last % most + 1;
		int id = last << process_bits | start.process_id;
		if (find_thread(id) == NULL) {
			return id;
		}
	}
}

// add_thread returns a new one at the end of the list.
static struct thread *add_thread(void) {
	struct thread *thread = all_threads;
	while (thread->id != 0) {
		thread++;
		if (thread == &all_threads[MOST_THREADS]) {
			give_up("has more than 4,096 threads", "", 0);
		}
	}
	*thread = (struct thread){.id = next_id(), .alternate_stack.ss_flags = SS_DISABLE};
	struct thread **end = &threads;
	while (*end != NULL) {
		end = &(*end)->next;
	}
	*end = thread;
	return thread;
}

// clone_thread answers clone with CLONE_THREAD.
long clone_thread(const struct call *call) {
	const word needed = CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD;
	const word known =
		needed | CLONE_SYSVSEM | CLONE_SETTLS | CLONE_PARENT_SETTID | CLONE_CHILD_CLEARTID | CLONE_DETACHED;
	word flags = call->args[0];
	word stack = call->args[1];
	if ((flags & needed) != needed || (flags & ~known) != 0 || stack == 0) {
		give_up("calls clone with other flags than those of pthread_create", "", call->context->uc_mcontext.rip);
	}

	struct thread *thread = add_thread();
	thread->mask = current->mask;
	thread->fs = (flags & CLONE_SETTLS) != 0 ? call->args[4] : current->fs;
	memcpy(thread->name, current->name, sizeof thread->name);
	if ((flags & CLONE_PARENT_SETTID) != 0) {
		*(int *)call->args[2] = thread->id;
	}
	if ((flags & CLONE_CHILD_CLEARTID) != 0) {
		thread->clear_id = (int *)call->args[3];
	}

	// It returns from the same call, on its own stack. swap_stacks takes rbx and its return address from the first frame.
	struct ucontext *context = copy_context(call->context, stack - RED_ZONE);
	context->uc_mcontext.rsp = stack;
	context->uc_mcontext.rax = 0;
	thread->first_frame[5] = (word)context;
	thread->first_frame[6] = (word)begin_thread;
	thread->stack_pointer = thread->first_frame;
	make_ready(thread, 0);
	return thread->id;
}

void exit_thread(int code) {
	if (threads == current && current->next == NULL) {
		exit_process(code);
	}
	abandon_robust_futexes();
	if (current->clear_id != NULL) { // for pthread_join
		*current->clear_id = 0;
		wake_futex(current->clear_id, 1, FUTEX_BITSET_MATCH_ANY);
	}
	discard_signals_of(current);
	struct thread **link = &threads;
	while (*link != current) {
		link = &(*link)->next;
	}
	*link = current->next;

	// Nothing takes its struct or its stack before another thread runs.
	current->id = 0;
	for (;;) {
		wait_until(0, false);
	}
}

// forget_other_threads is for a process that fork has just made.
void forget_other_threads(void) {
	for (struct thread *thread = threads; thread != NULL; thread = thread->next) {
		thread->id = 0;
	}
	threads = current;
	current->next = NULL;
	current->robust_list = NULL;
	current->id = start.process_id;
}

// name_thread answers PR_SET_NAME and PR_GET_NAME. The name of the first thread is that of the process.
long name_thread(const struct call *call) {
	char *name = (char *)call->args[1];
	bool sets = call->args[0] == PR_SET_NAME;
	if (name == NULL || current->id == start.process_id || (!sets && current->name[0] == 0)) {
		return forward(call);
	}
	if (!sets) {
		memcpy(name, current->name, sizeof current->name);
		return 0;
	}
	memset(current->name, 0, sizeof current->name);
	for (word i = 0; i < sizeof current->name - 1 && name[i] != 0; i++) {
		current->name[i] = name[i];
	}
	return 0;
}

// set_thread_storage answers arch_prctl.
long set_thread_storage(word operation, word address) {
	if (operation != ARCH_SET_FS && operation != ARCH_GET_FS) {
		return -EINVAL;
	}
	long result = REAL(arch_prctl, operation, address);
	if (operation == ARCH_SET_FS && result == 0) {
		current->fs = address;
	}
	return result;
}
