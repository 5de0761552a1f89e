// The clocks of the server.
//
// Each statement, each row that is written and each call of clock_timestamp takes a microsecond. Other readings of the
// clock take none, since their number depends on the past of a backend. So the server's clock can be ahead of that of
// the world, by as much as is cheaper than to end a turn.

enum { MOST_AHEAD = 200 }; // microseconds

static int64_t ahead(void) { return page->computed > page->monotonic ? page->computed - page->monotonic : 0; }

static void tick(void) {
	if (!in_session()) return;
	page->computed = page->monotonic + ahead() + 1;
	if (ahead() > MOST_AHEAD) hold(COMPUTES);
}

static int64_t wall(void) { return alarm_time ? alarm_time : __atomic_load_n(&page->wall, __ATOMIC_RELAXED) + ahead(); }

int own_gettimeofday(struct timeval *t, void *zone) REPLACES(gettimeofday);
int own_gettimeofday(struct timeval *t, void *zone) {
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
int own_setitimer(int which, const struct itimerval *value, struct itimerval *old) REPLACES(setitimer);
int own_setitimer(int which, const struct itimerval *value, struct itimerval *old) { return 0; }
