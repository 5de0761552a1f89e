// The stub is to a native program what the changed runtime is to a Go program. It loads the executable into its own
// process, has Linux turn each system call into SIGSYS, and lets the simulation in the parent process answer.
//
// The threads of the program are coroutines of the one real thread. Each runs the stub's code on its own stack, within
// the handler of SIGSYS, and they switch only there. So nothing in the stub needs a lock.
//
// The stub has no C library and no thread-local storage: both belong to the program. It confines nothing.

#ifndef STUB_H
#define STUB_H

#include <stdbool.h>
#include <stddef.h>

#include <asm/sigcontext.h>
#include <asm/unistd.h>
#include <linux/errno.h>
#include <linux/signal.h>
#include <linux/time_types.h>

#include <asm/ucontext.h> // which needs the others

// The headers may be those of an older Linux than the one that runs, as in a container or an environment of conda.
#ifndef __NR_clone3
#define __NR_clone3 435
#endif
#ifndef __NR_epoll_pwait2
#define __NR_epoll_pwait2 441
#endif

typedef unsigned long word;

enum {
	PAGE = 4096,
	RED_ZONE = 128,    // below its stack pointer, a function may keep data
	ERESTARTSYS = 512, // a signal has interrupted a call that Linux can restart
	LAST_SIGNAL = 64,
};

static const long MICROSECOND = 1000;
static const long MILLISECOND = 1000000;
static const long SECOND = 1000000000;

// Addresses are the same in each process, since programs hash and compare pointers.
static const word STUB_AT = 0x500000000000; // compile_flags.txt gives this to the linker
static const word LINK_AT = 0x510000000000;
static const word STACK_END = 0x520000000000;
static const word HEAP_AT = 0x530000000000;
static const word SHARED_AT = 0x540000000000; // anonymous memory that forks share
static const word PRIVATE_AT = 0x550000000000;
static const word PARENTS_AT = 0x600000000000; // from here on, the parent places mappings

// A call is a system call of the program.
struct call {
	word number;
	word args[6];
	struct ucontext *context; // the registers with which the program goes on; NULL if the stub makes the call
};

// A thread is one of the program.
struct thread {
	struct thread *next; // in the order in which they were made
	int id;              // 0 if this struct is free
	int *clear_id;       // at its end
	char name[16];       // empty for that of the process

	const struct robust_list_head *robust_list; // the mutexes whose next holder must learn if it ends with them

	bool ready;  // it runs or could
	word ticket; // a later one for each change of ready
	long result; // of its wait

	// What it waits for.
	long due;      // 0 for no timeout
	long wall_due; // see wall_deadline_of
	bool interruptible;
	word call; // the number of one that the parent answers
	int *futex;
	unsigned futex_bits;
	sigset_t awaited;

	sigset_t mask;
	bool restores_mask; // mask is only for the current call
	sigset_t saved_mask;
	stack_t alternate_stack;

	word busy; // calls and readings of the clock since time has last passed in a wait

	word *stack_pointer; // while another one runs
	word fs;             // the address of its thread-local storage
	word first_frame[7];
};

static inline bool failed(long result) { return result < 0 && result >= -PAGE; }
static inline word whole_pages(word size) { return (size + PAGE - 1) & ~(word)(PAGE - 1); }
static inline sigset_t bit_of(int signal) { return 1UL << (signal - 1); }

// entry.S

// real_call calls the real kernel. No other instruction of the process can, except in return_from_signal.
long real_call(word number, word a, word b, word c, word d, word e, word f);
long trapped_call(word number, word a, word b);
void return_from_signal(void);
void swap_stacks(word **from, word *to);
void begin_thread(void);
_Noreturn void enter_program(word *stack, word entry);
extern const char real_calls_begin[], real_calls_end[];

// These fill in the arguments that a call does not need.
#define SIX_ARGUMENTS(f, number, a, b, c, d, e, g, ...) \
	f(number, (word)(a), (word)(b), (word)(c), (word)(d), (word)(e), (word)(g))
#define REAL(name, ...) SIX_ARGUMENTS(real_call, __NR_##name, __VA_ARGS__, 0, 0, 0, 0, 0, 0)
#define SIMULATED(name, ...) SIX_ARGUMENTS(simulated_call, __NR_##name, __VA_ARGS__, 0, 0, 0, 0, 0, 0)

// bytes.c

void *memcpy(void *to, const void *from, size_t size);
void *memmove(void *to, const void *from, size_t size);
void *memset(void *to, int value, size_t size);
size_t text_length(const char *text);

// start.c

struct start {
	word seed;
	word order; // of the threads; 0 if the one that has waited longest is next
	bool traced;
	int process_id;
	char *executable;
	char **arguments;
	char **environment;
	word capabilities[2]; // of the processor
};
extern struct start start;

// dispatch.c

void trap_system_calls(void);
void on_system_call(int signal, siginfo_t *info, void *context);

// forward.c

long forward(const struct call *call);
long simulated_call(word number, word a, word b, word c, word d, word e, word f);
void interrupt_call(const struct thread *thread);

// threads.c

extern struct thread *threads;
extern struct thread *current;
void start_first_thread(void);
struct thread *find_thread(int id);
long clone_thread(const struct call *call);
_Noreturn void exit_thread(int code);
void forget_other_threads(void);
long name_thread(const struct call *call);
long set_thread_storage(word operation, word address);

// scheduler.c

struct turn {
	long now;   // on the monotonic clock
	long wall;  // what the wall clock is ahead of that
	word point; // the number of scheduling points until a pause; 0 for none
	long pause;
};
extern struct turn turn;
void make_ready(struct thread *thread, long result);
bool others_are_ready(void);
long wait_until(long due, bool interruptible);
void yield(void);
bool draws_switch(void);
void reach_point(word call_number);
bool must_rest(void);
void rest_if_busy(void);

// futex.c

long futex(const struct call *call);
long wake_futex(const int *address, long most, unsigned bits);
void abandon_robust_futexes(void);

// clock.c

long read_monotonic_clock(void);
long read_clock(int clock, struct __kernel_timespec *time);
long read_time_of_day(struct __kernel_old_timeval *time, int *zone);
long read_seconds(long *seconds);
long to_nanoseconds(const struct __kernel_timespec *time);
struct __kernel_timespec to_timespec(long nanoseconds);
long deadline_of(int clock, bool absolute, const struct __kernel_timespec *time);
long wall_deadline_of(int clock, bool absolute, const struct __kernel_timespec *time);
long postponed(long due, long wall_due);
long sleep_on_clock(int clock, int flags, const struct __kernel_timespec *time, struct __kernel_timespec *left);
void restart_processor_time(void);

// vdso.c

word make_vdso(void);

// timers.c

long answer_about_timer(const struct call *call);
long expire_timers(void);
void forget_timers(void);

// pending.c

long send_signal(struct thread *target, const siginfo_t *info);
void assign_signals(void);
bool take_signal(sigset_t among, siginfo_t *info);
sigset_t pending_signals(void);
void discard_signals(sigset_t set);
void discard_signals_of(const struct thread *thread);

// signals.c

extern struct sigaction actions[LAST_SIGNAL + 1];
bool is_ignored(int signal);
void set_mask(sigset_t mask);
long mask_during_call(const sigset_t *mask, word size);
long answer_about_signals(const struct call *call);

// handlers.c

struct ucontext *copy_context(const struct ucontext *context, word below);
bool on_alternate_stack(word address);
word enter_handler(struct ucontext *context, const siginfo_t *info, word free_below);
void finish_call(const struct call *call, long result);
long leave_handler(struct ucontext *context);

// faults.c

struct fault {
	int signal;
	word address; // of the instruction
};
extern struct fault last_fault;
extern int idle_seconds;
void catch_faults(void);
void watch_for_spinning(void);

// memory.c

long answer_about_memory(const struct call *call);
void grow_stack(word size);
long set_limit(const struct call *call);

// fork.c

extern bool has_forked;
long clone(const struct call *call);
void copy_process(void);

// load.c

_Noreturn void load_program(void);

#endif
