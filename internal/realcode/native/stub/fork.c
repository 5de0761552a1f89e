// fork makes a real copy of the process, with a link of its own to the parent of both.

#include "link.h"

#include <linux/prctl.h>
#include <linux/sched.h>

bool has_forked; // this process has made a copy, or is one

static long fork_result;

// become_copy takes the descriptors of the new link, and waits for the first records in it.
static void become_copy(int id, int from_parent, int to_parent, int socket, int memory) {
	// The parent may get a notification for each read of FROM_PARENT, which would seem to come from the original.
	enum { OWN_FROM_PARENT = 100, OWN_TO_PARENT, OWN_SOCKET, OWN_MEMORY };
	REAL(prctl, PR_SET_PDEATHSIG, SIGKILL);
	REAL(dup2, from_parent, OWN_FROM_PARENT);
	REAL(dup2, to_parent, OWN_TO_PARENT);
	REAL(dup2, socket, OWN_SOCKET);
	REAL(dup2, memory, OWN_MEMORY);
	REAL(close_range, FROM_PARENT, OWN_FROM_PARENT - 1); // or the parent would not notice when the original dies
	REAL(dup2, OWN_SOCKET, PARENTS_SOCKET);

	start.process_id = id;
	forget_other_threads();
	forget_timers();
	forget_promises();
	discard_signals(~0UL);
	restart_processor_time();
	open_link(OWN_FROM_PARENT, OWN_TO_PARENT, OWN_MEMORY);
	watch_for_spinning();
	trap_system_calls();
}

// copy_process does what DOWN_FORK says. It returns in both processes.
void copy_process(void) {
	int id = (int)get();
	int descriptors[4];
	for (int i = 0; i < 4; i++) {
		descriptors[i] = (int)get();
	}
	has_forked = true;

	// With CLONE_PARENT, the simulation can wait for the copy as for any of its children.
	long real_id = REAL(clone, CLONE_PARENT | SIGCHLD);
	if (real_id == 0) {
		fork_result = 0;
		become_copy(id, descriptors[0], descriptors[1], descriptors[2], descriptors[3]);
		return;
	}
	fork_result = id;
	for (int i = 0; i < 4; i++) {
		REAL(close, descriptors[i]);
	}
	put(UP_REPLY);
	put(failed(real_id) ? 0 : real_id);
	put(failed(real_id) ? -real_id : 0);
}

// clone answers that call, and fork as one with only the flag SIGCHLD.
long clone(const struct call *call) {
	const word of_fork = CLONE_CHILD_SETTID | CLONE_CHILD_CLEARTID;
	word flags = call->number == __NR_fork ? SIGCHLD : call->args[0];
	if ((flags & CLONE_THREAD) != 0) {
		return clone_thread(call);
	}
	if ((flags & CLONE_VFORK) != 0) {
		give_up("starts another program, with posix_spawn or system", "", 0);
	}
	if ((flags & ~of_fork) != SIGCHLD || (call->number == __NR_clone && call->args[1] != 0)) {
		give_up("calls clone with other flags than those of fork", "", call->context->uc_mcontext.rip);
	}

	put_clock();
	put(UP_FORK);
	exchange();
	serve_until(DOWN_GO_ON);
	long result = fork_result;
	if (result == 0) {
		int *own_id = (int *)call->args[3];
		current->clear_id = (flags & CLONE_CHILD_CLEARTID) != 0 ? own_id : NULL;
		if ((flags & CLONE_CHILD_SETTID) != 0) {
			*own_id = current->id;
		}
	} else if (draws_switch()) {
		wait_until(turn.now + MICROSECOND, false); // so that the copy runs first
	}
	return result;
}
