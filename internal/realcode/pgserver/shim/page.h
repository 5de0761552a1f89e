// The memory that is shared with the test. page.go has the same structures, and describes their fields.

enum { WAITS = 1, BEGINS_STATEMENT, WRITES_ROW, COMPUTES, SENDS, COMMITS, ENDED };
enum { TIMEOUTS = 12, FIRST_PID = 5000000 };

struct slot {
	uint64_t signals, random, answer;
	int64_t wake_at, alarm_at, credit, timeouts[TIMEOUTS];
	uint32_t turn, state;
	int32_t pid, real_pid;
	uint32_t renew, spoiled, in_session, watched, advisory, standby;
	uint32_t holding, holds, hold_statements, hold_row, abandons, asynchronous;
	uint32_t commits, prepares, wrote, flushes;
	int32_t keepalive_idle, keepalive_interval, keepalive_count, user_timeout, wal_writer_delay;
	char wait[32], query[200], unsimulated[64];
};

// The kinds of causes for which a run needs its own server. own.go has a remedy for each.
enum { LASTS, REVEALS, DEFINES, TRUNCATES, TEMPORARY, CACHES_PLANS };
enum { MOST_CAUSES = 32 };

struct cause {
	uint32_t kind;
	char what[92], statement[200];
};

static struct page {
	int64_t wall, monotonic, computed, started;
	uint64_t flushed, definitions;
	int32_t offered, used, ignored_timeout, version, needs_own, crashed;
	char refused[96];
	int64_t noted;
	struct cause causes[MOST_CAUSES];
	struct slot slots[];
} *page;

static struct slot *me; // NULL unless this is a backend that takes turns

// Reports whether this backend serves a client of the simulation. Otherwise it does what the test asks, which may differ
// between two runs of a seed, and must leave no trace.
static bool in_session(void) { return me && me->in_session; }
