// Which process is a backend, its ID, and signals between backends.

static pid_t postmaster;
static bool accepted, is_backend;
static int client = -1;       // the socket of a backend
static uint64_t own_random;   // for processes without a slot

int own_accept(int fd, struct sockaddr *address, socklen_t *size) REPLACES(accept);
int own_accept(int fd, struct sockaddr *address, socklen_t *size) {
	accepted = true;
	client = syscall(SYS_accept4, fd, address, size, 0);
	return client;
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

static volatile int64_t alarm_time; // what the wall clock shows while SIGALRM is handled

static void deliver_signals(void) {
	uint64_t signals = __atomic_exchange_n(&me->signals, 0, __ATOMIC_SEQ_CST);
	for (int number = 1; number < 32; number++) {
		if (!(signals >> number & 1)) continue;
		if (number == SIGALRM) alarm_time = me->alarm_at;
		syscall(SYS_kill, me->real_pid, number);
		alarm_time = 0;
	}
}
