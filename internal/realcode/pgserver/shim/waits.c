// Where a backend would block.

// A backend sends only as much as the test has room for. The buffer of the real socket differs between computers, so it
// must not decide where a statement stops.
ssize_t send(int fd, const void *data, size_t size, int flags) {
	if (fd != client || !in_session()) return syscall(SYS_sendto, fd, data, size, flags, NULL, 0);
	if (me->credit <= 0) {
		errno = me->credit < 0 ? EPIPE : EAGAIN;
		return -1;
	}
	ssize_t sent = syscall(SYS_sendto, fd, data, size < (size_t)me->credit ? size : (size_t)me->credit, flags, NULL, 0);
	if (sent > 0) me->credit -= sent;
	return sent;
}

static const char *wait_event(void) {
	const char *name = pgstat_get_wait_event(*my_wait_event_info);
	return name ? name : "";
}

// A migration runs freely, but does not sleep in real time.
static int wait_in_migration(int fd, struct epoll_event *events, int most, int timeout, __typeof__(epoll_wait) *real) {
	int ready = real(fd, events, most, timeout < 10 ? timeout : 10);
	if (ready == 0 && !strcmp(wait_event(), "PgSleep")) page->wall += timeout * (int64_t)1000;
	return ready;
}

// All waits of a backend come here: for its client, for a lock, and for time to pass.
int epoll_wait(int fd, struct epoll_event *events, int most, int timeout) {
	if (!me) {
		if (!is_backend || timeout <= 0) return REAL(epoll_wait)(fd, events, most, timeout);
		return wait_in_migration(fd, events, most, timeout, REAL(epoll_wait));
	}
	if (!next_executor_start) add_hooks();
	const char *wait = wait_event();
	if (in_session() && me->credit == 0 && !strcmp(wait, "ClientWrite")) pass(SENDS, wait, 0);
	int64_t wake_at = timeout < 0 ? 0 : page->monotonic + timeout * (int64_t)1000;
	for (;;) {
		int ready = REAL(epoll_wait)(fd, events, most, 0);
		if (ready != 0 || (timeout >= 0 && page->monotonic >= wake_at)) return ready;
		pass(WAITS, wait, wake_at);
		if (!strcmp(wait, "RegisterSyncRequest")) return 0; // it polls the checkpointer in real time
	}
}
