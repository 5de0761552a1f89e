// Where the server calls this library: at statements, rows, commits and some functions.

// Commits.

static bool changes_catalog; // in this transaction

// Notes that the log would soon be on the disk up to here.
static void note_flush(void) { page->flushed = GetXLogInsertRecPtr(); }

static void end_commit(void) {
	me->wrote = 1;
	note_flush();
	deliver_signals();
}

static void on_transaction(int event, void *unused) {
	// The test can take back only rows, so it lets the log be flushed after a change of the catalog.
	bool asynchronous = synchronous_commit == SYNCHRONOUS_COMMIT_OFF && !changes_catalog;
	if (event == XACT_EVENT_COMMIT || event == XACT_EVENT_ABORT || event == XACT_EVENT_PREPARE) changes_catalog = false;
	if (!GetTopTransactionIdIfAny()) return;
	switch (event) {
	case XACT_EVENT_PRE_COMMIT:
	case XACT_EVENT_PRE_PREPARE:
		if (on_standby()) refuse("XX000", "cannot assign TransactionIds during recovery", NULL, NULL); // no write gets past
		if (in_session()) hold_commit(asynchronous && event == XACT_EVENT_PRE_COMMIT);
		break;
	case XACT_EVENT_COMMIT:
		me->commits++;
		end_commit();
		break;
	case XACT_EVENT_PREPARE:
		me->prepares++;
		end_commit();
		break;
	case XACT_EVENT_ABORT:
		me->wrote = 1;
		if (!page->crashed) note_flush();
		break;
	}
}

// Statements.

static executor_start *next_executor_start;
static bool has_written_row; // in the latest statement

static void on_statement(void *query, int flags) {
	check_standby_statement();
	watch_statement();
	has_written_row = false;
	tick();
	if (me->hold_statements) {
		me->hold_statements--;
		hold(BEGINS_STATEMENT);
	}
	refresh_horizon();
	next_executor_start(query, flags);
}

static process_utility *next_process_utility;

static void on_command(void *statement, const char *sql, bool read_only, int context, void *parameters, void *environment,
	void *receiver, void *completion) {
	if (run_command(sql)) return;
	const char *tag = GetCommandTagName(CreateCommandTag(statement));
	check_standby_command(statement, tag, sql);
	int isolation = XactIsoLevel;
	watch_command(tag);
	tick();
	bool defines = GetCommandLogLevel(statement) == LOGSTMT_DDL;
	page->definitions += defines;
	changes_catalog |= defines || begins(tag, "TRUNCATE") || begins(tag, "VACUUM");

	// This ends another transaction than its own, so the server calls on_transaction in vain.
	bool commits = in_session() && !strcmp(tag, "COMMIT PREPARED");
	if (commits) hold_commit(false);

	// The counter of commands advances only after a write, so CREATE TABLE IF NOT EXISTS may leave it as it is.
	bool may_define = defines || begins(tag, "TRUNCATE") || begins(tag, "REINDEX");
	uint32_t counter = GetCurrentCommandId(false);
	if (may_define && strcasestr(sql, "concurrently")) note_definition(tag, sql); // its transactions each count from 0
	next_process_utility(statement, sql, read_only, context, parameters, environment, receiver, completion);
	if (may_define && GetCurrentCommandId(false) != counter) note_definition(tag, sql);
	check_standby_modes(tag, isolation);
	if (commits) {
		me->commits++;
		end_commit();
	}
	if (!strcmp(tag, "CHECKPOINT")) {
		me->flushes = 1;
		note_flush();
	}
}

static object_access *next_object_access;

static void on_access(int access, Oid catalog, Oid object, int part, void *argument) {
	keep_read_only();
	if (access == OAT_FUNCTION_EXECUTE) watch_function(object);
	if (next_object_access) next_object_access(access, catalog, object, part, argument);
}

// The server has no hooks for the rest, so this replaces pointers in its constant tables.
static void make_writable(void *pointer) {
	uintptr_t size = sysconf(_SC_PAGESIZE);
	void *memory = (void *)((uintptr_t)pointer / size * size);
	// Some linkers put constants beside code, and some systems forbid memory that is both.
	if (mprotect(memory, size, PROT_READ | PROT_WRITE | PROT_EXEC) < 0 && mprotect(memory, size, PROT_READ | PROT_WRITE) < 0) {
		perror("changing a table of PostgreSQL");
		_exit(1);
	}
}

// Rows. A backend may wait for a lock in each of these methods, so it can as well wait before them.

static void on_row(void) {
	has_written_row = true;
	tick();
	if (me->hold_row > 0 && --me->hold_row == 0) hold(WRITES_ROW);
}

#define TABLE_METHOD(name) \
	static table_method *real_##name; \
	static long name(long a, long b, long c, long d, long e, long f, long g, long h, long i, long j) { \
		on_row(); \
		return real_##name(a, b, c, d, e, f, g, h, i, j); \
	}
TABLE_METHOD(insert_row)
TABLE_METHOD(upsert_row)
TABLE_METHOD(delete_row)
TABLE_METHOD(update_row)
TABLE_METHOD(lock_row)

// Returns the method that it has replaced.
static table_method *wrap_method(int index, table_method *wrapper) {
	table_method **method = &GetHeapamTableAmRoutine()[index];
	table_method *real = *method;
	make_writable(method);
	*method = wrapper;
	return real;
}

static void wrap_methods(void) {
	real_insert_row = wrap_method(TUPLE_INSERT, insert_row);
	real_upsert_row = wrap_method(TUPLE_INSERT_SPECULATIVE, upsert_row);
	real_delete_row = wrap_method(TUPLE_DELETE, delete_row);
	real_update_row = wrap_method(TUPLE_UPDATE, update_row);
	real_lock_row = wrap_method(TUPLE_LOCK, lock_row);
}

// Functions of which each call matters, or which the server calls without on_access.

static void on_clock(void) {
	if (is_backend && !me) page->wall++; // in a migration
	tick();
}

static void on_id(void) { needs_own_server(REVEALS, "the ID of a transaction, such as xmin"); }

// A row keeps the ID of a transaction of an earlier run that has only locked it. That can't show in RETURNING xmax = 0,
// by which an upsert tells whether it has inserted.
static void on_comparison_of_ids(void) {
	if (!has_written_row) on_id();
}

#define FUNCTION(name, before) \
	static sql_function *real_##name; \
	static Datum wrapped_##name(void *call) { \
		before(); \
		return real_##name(call); \
	}
FUNCTION(clock_timestamp, on_clock)
FUNCTION(timeofday, on_clock)
FUNCTION(xidout, on_id) // only through these can a client see an ID such as xmin
FUNCTION(xidsend, on_id)
FUNCTION(xid_age, on_id)
FUNCTION(xideq, on_comparison_of_ids)
FUNCTION(xidneq, on_comparison_of_ids)

static void wrap_function(const char *name, sql_function *wrapper, sql_function **real) {
	for (struct builtin *b = fmgr_builtins; b < fmgr_builtins + fmgr_nbuiltins; b++) {
		if (strcmp(b->name, name)) continue;
		*real = b->function;
		make_writable(&b->function);
		b->function = wrapper;
	}
}

static void wrap_standby_functions(void) {
	int count = 0;
	for (struct builtin *b = fmgr_builtins; b < fmgr_builtins + fmgr_nbuiltins; b++) {
		if (!is_among(b->name, standby_functions) || count == MOST_STANDBY_FUNCTIONS) continue;
		functions_of_primary[count] = *b;
		make_writable(&b->function);
		b->function = standby_wrappers[count++];
	}
}

// Is called in the postmaster, from which all backends inherit the changes.
static void wrap_functions(void) {
	wrap_function("clock_timestamp", wrapped_clock_timestamp, &real_clock_timestamp);
	wrap_function("timeofday", wrapped_timeofday, &real_timeofday);
	wrap_function("xidout", wrapped_xidout, &real_xidout);
	wrap_function("xidsend", wrapped_xidsend, &real_xidsend);
	wrap_function("xid_age", wrapped_xid_age, &real_xid_age);
	wrap_function("xideq", wrapped_xideq, &real_xideq);
	wrap_function("xidneq", wrapped_xidneq, &real_xidneq);
	wrap_standby_functions();
}

// Is called in a backend that takes turns, before its first.
static void add_hooks(void) {
	if (!&my_wait_event_info || !&pg_global_prng_state || !smgrreleaseall || !get_timeout_active || !get_guc_variables ||
		!heap_truncate_one_rel || !&tcp_keepalives_idle) {
		fputs("this build of PostgreSQL does not export the symbols that Seedbed needs\n", stderr);
		_exit(1);
	}
	next_executor_start = ExecutorStart_hook ? ExecutorStart_hook : standard_ExecutorStart;
	ExecutorStart_hook = on_statement;
	next_process_utility = ProcessUtility_hook ? ProcessUtility_hook : standard_ProcessUtility;
	ProcessUtility_hook = on_command;
	next_object_access = object_access_hook;
	object_access_hook = on_access;
	add_standby_hooks();
	RegisterXactCallback(on_transaction, NULL);
	if (page->version <= LAST_KNOWN_VERSION) wrap_methods();
}
