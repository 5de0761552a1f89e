// This library is preloaded into PostgreSQL. It makes the backends take turns with the test: one runs until it would
// block, then says why in shared memory and waits for its next turn. Its clocks, timers, signals, process ID and random
// numbers come from there too. The background processes of the server run freely, with only the wall clock replaced.
//
// It declares what it needs of PostgreSQL itself, because the server's headers are often not installed.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { WAITS = 1, BEGINS_STATEMENT, COMMITS, ENDED };
enum { TIMEOUTS = 12, FIRST_PID = 5000000 };

// The two structures are those of page.go.
struct slot {
	uint64_t signals, random;
	int64_t wake_at, alarm_at, timeouts[TIMEOUTS];
	uint32_t turn, state;
	int32_t pid, real_pid;
	uint32_t renew, holding, hold_commits, hold_statements, commits, wrote;
	char wait[32], query[200];
};

static struct page {
	int64_t wall, monotonic;
	int32_t offered, used, ignored_timeout, unused;
	struct slot slots[];
} *page;

#define OF_POSTGRES extern __attribute__((weak))
OF_POSTGRES uint32_t *my_wait_event_info;
OF_POSTGRES const char *debug_query_string;
OF_POSTGRES volatile sig_atomic_t InterruptPending;
OF_POSTGRES uint64_t pg_global_prng_state[2];
OF_POSTGRES void (*ExecutorStart_hook)(void *, int);
OF_POSTGRES void standard_ExecutorStart(void *, int);
OF_POSTGRES const char *pgstat_get_wait_event(uint32_t);
OF_POSTGRES bool get_timeout_active(int);
OF_POSTGRES int64_t get_timeout_finish_time(int);
OF_POSTGRES uint32_t GetTopTransactionIdIfAny(void);
OF_POSTGRES void RegisterXactCallback(void (*)(int, void *), void *);
OF_POSTGRES void ProcessInterrupts(void);
OF_POSTGRES void smgrreleaseall(void);
OF_POSTGRES uint32_t GetOldestNonRemovableTransactionId(void *);
OF_POSTGRES void RelationCacheInvalidate(bool);
enum { XACT_EVENT_COMMIT = 0, XACT_EVENT_ABORT = 2, XACT_EVENT_PRE_COMMIT = 5 };
static const int64_t POSTGRES_EPOCH = 946684800000000;

#define REAL(f) ({ static __typeof__(f) *real; real ? real : (real = dlsym(RTLD_NEXT, #f)); })

static struct slot *me; // NULL unless this is a backend that takes turns
static bool accepted, is_backend;
static pid_t postmaster;
static uint64_t own_random;
static volatile int64_t alarm_time; // what the wall clock shows while SIGALRM is handled

__attribute__((constructor)) static void attach(void) {
	const char *path = getenv("SEEDBED_INTERNAL_PAGE");
	struct stat file;
	int fd = path ? open(path, O_RDWR) : -1;
	if (fd < 0 || fstat(fd, &file) < 0 ||
		(page = mmap(NULL, file.st_size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0)) == MAP_FAILED) {
		perror("the memory that is shared with the test");
		_exit(1);
	}
	close(fd);
	postmaster = syscall(SYS_getpid);
}

static void end_turn(uint32_t state) {
	me->state = state;
	__atomic_store_n(&me->turn, 0, __ATOMIC_SEQ_CST);
	syscall(SYS_futex, &me->turn, FUTEX_WAKE, 1, NULL);
}

// PostgreSQL has released all locks when it calls exit.
__attribute__((destructor)) static void leave(void) {
	if (me) end_turn(ENDED);
}

// Time.

static int64_t wall(void) { return alarm_time ? alarm_time : __atomic_load_n(&page->wall, __ATOMIC_RELAXED); }

int gettimeofday(struct timeval *t, void *zone) {
	if (!page) return syscall(SYS_gettimeofday, t, zone);
	int64_t now = wall();
	*t = (struct timeval){now / 1000000, now % 1000000};
	return 0;
}

int clock_gettime(clockid_t clock, struct timespec *t) {
	if (clock == CLOCK_REALTIME ? !is_backend : !me) return REAL(clock_gettime)(clock, t);
	int64_t now = clock == CLOCK_REALTIME ? wall() : page->monotonic;
	*t = (struct timespec){now / 1000000, now % 1000000 * 1000};
	return 0;
}

// The test reads the timeouts themselves: whether PostgreSQL sets its timer depends on earlier sessions.
int setitimer(int which, const void *value, void *old) { return 0; }

// Random numbers.

static uint64_t draw(void) {
	uint64_t z = *(me ? &me->random : &own_random) += 0x9e3779b97f4a7c15;
	z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
	z = (z ^ z >> 27) * 0x94d049bb133111eb;
	return z ^ z >> 31;
}

int RAND_bytes(unsigned char *bytes, int n) {
	while (n-- > 0) *bytes++ = draw();
	return 1;
}

// The extension uuid-ossp calls this function of libuuid.
void uuid_generate_random(unsigned char *uuid) {
	RAND_bytes(uuid, 16);
	uuid[6] = (uuid[6] & 0x0f) | 0x40;
	uuid[8] = (uuid[8] & 0x3f) | 0x80;
}

// Processes and signals.

int accept(int fd, void *address, void *size) {
	accepted = true;
	return syscall(SYS_accept4, fd, address, size, 0);
}

// The test offers a slot before it connects. A connection without one is that of a migration.
pid_t fork(void) {
	static uint64_t connections;
	bool backend = accepted;
	int offered = backend ? __atomic_exchange_n(&page->offered, 0, __ATOMIC_SEQ_CST) : 0;
	accepted = false;
	connections += backend;
	pid_t child = REAL(fork)();
	if (child == 0) {
		is_backend = backend;
		own_random = connections << 32;
		me = offered ? &page->slots[offered - 1] : NULL;
		if (me) me->real_pid = syscall(SYS_getpid);
	}
	return child;
}

pid_t getpid(void) { return me ? me->pid : syscall(SYS_getpid); }

// A signal for another backend waits for its turn. Linux has no process IDs as large as theirs.
int kill(pid_t pid, int number) {
	if (abs(pid) < FIRST_PID) return syscall(SYS_kill, pid, number);
	for (struct slot *s = page->slots; s < page->slots + page->used; s++) {
		if (s->pid != abs(pid) || s->state == ENDED) continue;
		if (s == me) return syscall(SYS_kill, me->real_pid, number);
		if (number > 0) __atomic_fetch_or(&s->signals, (uint64_t)1 << number, __ATOMIC_SEQ_CST);
		return 0;
	}
	errno = ESRCH;
	return -1;
}

// Turns.

static void await_turn(void) {
	while (!__atomic_load_n(&me->turn, __ATOMIC_SEQ_CST)) {
		struct timespec second = {1, 0};
		if (syscall(SYS_futex, &me->turn, FUTEX_WAIT, 0, &second) < 0 && getppid() != postmaster) _exit(1);
	}
}

// A backend prunes dead rows by what it last knew of the oldest transaction. That decides where new rows lie, and must
// not depend on its earlier sessions.
static void refresh_horizon(void) { GetOldestNonRemovableTransactionId(NULL); }

static void pass(uint32_t state, const char *wait, int64_t wake_at) {
	snprintf(me->wait, sizeof me->wait, "%s", wait);
	strncpy(me->query, debug_query_string ? debug_query_string : "", sizeof me->query - 1);
	for (int id = 1; id < TIMEOUTS; id++) {
		bool active = id != page->ignored_timeout && get_timeout_active(id);
		me->timeouts[id] = active ? get_timeout_finish_time(id) + POSTGRES_EPOCH : 0;
	}
	me->wake_at = wake_at;
	me->wrote |= GetTopTransactionIdIfAny() != 0;
	end_turn(state);
	await_turn();
	if (me->hold_commits) refresh_horizon();

	if (me->renew) { // forget what DISCARD ALL does not
		me->renew = 0;
		RelationCacheInvalidate(false); // the heights of indexes, which the planner reads
		smgrreleaseall(); // the blocks that it has inserted into last
		pg_global_prng_state[0] = draw();
		pg_global_prng_state[1] = draw();
	}
	uint64_t signals = __atomic_exchange_n(&me->signals, 0, __ATOMIC_SEQ_CST);
	for (int number = 1; number < 32; number++) {
		if (!(signals >> number & 1)) continue;
		if (number == SIGALRM) alarm_time = me->alarm_at;
		syscall(SYS_kill, me->real_pid, number);
		alarm_time = 0;
	}
}

// Lets virtual time pass in the middle of a request. A timeout or signal leaves this function by longjmp or exit.
static void hold(uint32_t state) {
	me->holding = 1;
	while (me->holding) {
		pass(state, "", 0);
		if (InterruptPending) ProcessInterrupts();
	}
}

static void on_transaction(int event, void *unused) {
	if (!GetTopTransactionIdIfAny()) return;
	if (event == XACT_EVENT_PRE_COMMIT && me->hold_commits) hold(COMMITS);
	if (event == XACT_EVENT_COMMIT) me->commits++;
	if (event == XACT_EVENT_COMMIT || event == XACT_EVENT_ABORT) me->wrote = 1;
}

static void (*next_hook)(void *, int);

static void on_statement(void *query, int flags) {
	if (me->hold_statements) {
		me->hold_statements--;
		hold(BEGINS_STATEMENT);
	}
	refresh_horizon();
	next_hook(query, flags);
}

static void add_hooks(void) {
	if (!&my_wait_event_info || !&pg_global_prng_state || !smgrreleaseall || !get_timeout_active) {
		fputs("this build of PostgreSQL does not export the symbols that Seedbed needs\n", stderr);
		_exit(1);
	}
	next_hook = ExecutorStart_hook ? ExecutorStart_hook : standard_ExecutorStart;
	ExecutorStart_hook = on_statement;
	RegisterXactCallback(on_transaction, NULL);
}

// All waits of a backend come here: for its client, for a lock, and for time to pass.
int epoll_wait(int fd, struct epoll_event *events, int most, int timeout) {
	if (!me) {
		if (!is_backend || timeout <= 0) return REAL(epoll_wait)(fd, events, most, timeout);
		int ready = REAL(epoll_wait)(fd, events, most, timeout < 10 ? timeout : 10);
		const char *wait = pgstat_get_wait_event(*my_wait_event_info);
		if (ready == 0 && wait && !strcmp(wait, "PgSleep")) page->wall += timeout * (int64_t)1000;
		return ready;
	}
	if (!next_hook) add_hooks();
	const char *wait = pgstat_get_wait_event(*my_wait_event_info);
	int64_t wake_at = timeout < 0 ? 0 : page->monotonic + timeout * (int64_t)1000;
	for (;;) {
		int ready = REAL(epoll_wait)(fd, events, most, 0);
		if (ready != 0 || (timeout >= 0 && page->monotonic >= wake_at)) return ready;
		pass(WAITS, wait ? wait : "", wake_at);
		if (wait && !strcmp(wait, "RegisterSyncRequest")) return 0; // it polls the checkpointer in real time
	}
}
