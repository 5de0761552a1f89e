// How a backend gives its turn to the test, and gets it back.

static void end_turn(uint32_t state) {
	me->state = state;
	__atomic_store_n(&me->turn, 0, __ATOMIC_SEQ_CST);
	syscall(SYS_futex, &me->turn, FUTEX_WAKE, 1, NULL);
}

static void await_turn(void) {
	while (!__atomic_load_n(&me->turn, __ATOMIC_SEQ_CST)) {
		struct timespec second = {1, 0};
		if (syscall(SYS_futex, &me->turn, FUTEX_WAIT, 0, &second) < 0 && getppid() != postmaster) _exit(1);
	}
}

// A backend prunes dead rows by what it last knew of the oldest transaction. That decides where new rows lie, and must
// not depend on its earlier sessions.
static void refresh_horizon(void) { GetOldestNonRemovableTransactionId(NULL); }

// Tells the test what it has to do for this backend.
static void publish(const char *wait, int64_t wake_at) {
	snprintf(me->wait, sizeof me->wait, "%s", wait);
	strncpy(me->query, debug_query_string ? debug_query_string : "", sizeof me->query - 1);
	for (int id = 1; id < TIMEOUTS; id++) {
		bool active = id != page->ignored_timeout && get_timeout_active(id);
		me->timeouts[id] = active ? get_timeout_finish_time(id) + POSTGRES_EPOCH : 0;
	}
	me->wake_at = wake_at;
	me->wrote |= GetTopTransactionIdIfAny() != 0;
	me->keepalive_idle = tcp_keepalives_idle;
	me->keepalive_interval = tcp_keepalives_interval;
	me->keepalive_count = tcp_keepalives_count;
	me->user_timeout = tcp_user_timeout;
	me->wal_writer_delay = WalWriterDelay;
}

// Forgets what DISCARD ALL does not.
static void renew(void) {
	me->renew = 0;
	me->spoiled = is_spoiled();
	RelationCacheInvalidate(false); // the heights of indexes, which the planner reads
	smgrreleaseall();               // the blocks that it has inserted into last
	pg_global_prng_state[0] = draw();
	pg_global_prng_state[1] = draw();
	PgReloadTime = page->started - POSTGRES_EPOCH;
}

// Ends a turn, and returns in the next.
static void pass(uint32_t state, const char *wait, int64_t wake_at) {
	int error = errno;
	publish(wait, wake_at);
	end_turn(state);
	await_turn();
	PgStartTime = page->started - POSTGRES_EPOCH;
	if (me->in_session) refresh_horizon();
	if (me->renew) renew();
	if (state != COMMITS) deliver_signals();
	errno = error;
}

static void check_for_interrupts(void) {
	if (InterruptPending) ProcessInterrupts();
}

// Lets virtual time pass in the middle of a request. A timeout or signal leaves this function by longjmp or exit.
static void hold(uint32_t state) {
	me->holding = 1;
	me->holds++;
	while (me->holding) {
		pass(state, "", 0);
		check_for_interrupts();
	}
}

// Stands for the wait until the disk has a commit. The server itself waits a little later, where it holds locks that
// would stop other backends. Nothing can interrupt that wait, so signals are delivered only when the commit is done.
static void hold_commit(bool asynchronous) {
	check_for_interrupts();
	me->asynchronous = asynchronous;
	hold(COMMITS);
	if (me->abandons) {
		deliver_signals();
		check_for_interrupts();
	}
}
