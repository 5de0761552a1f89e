// Sessions of a hot standby. Their backends belong to the one real server, so the standby never lags. The server can't
// be told that one backend is in recovery, since that would take its snapshots from the log. So this file repeats the
// checks of a standby, with their errors.

static bool on_standby(void) { return in_session() && me->standby; }

// Raises an error, and does not return. The detail and the hint may be NULL.
static void refuse(const char *sqlstate, const char *message, const char *detail, const char *hint) {
	int code = 0;
	for (int i = 0; i < 5; i++) {
		code |= (sqlstate[i] - '0') << (6 * i);
	}
	errstart(ERROR, NULL);
	errcode(code);
	errmsg("%s", message);
	if (detail) errdetail("%s", detail);
	if (hint) errhint("%s", hint);
	errfinish("standby.c", 0, "refuse"); // the client gets these, so they must not change with this file
}

static void refuse_in_recovery(const char *what) {
	char message[100];
	snprintf(message, sizeof message, "cannot execute %s during recovery", what);
	refuse("25006", message, NULL, NULL);
}

// Statements.

// No hook is called when a transaction begins, so this is called before anything in it can write.
static void keep_read_only(void) {
	if (on_standby()) XactReadOnly = true;
}

static const char not_serializable[] = "cannot use serializable mode in a hot standby";

static void check_standby_statement(void) {
	keep_read_only();
	if (!on_standby() || XactIsoLevel != XACT_SERIALIZABLE) return;
	refuse("0A000", not_serializable, "\"default_transaction_isolation\" is set to \"serializable\".",
		"You can use \"SET default_transaction_isolation = 'repeatable read'\" to change the default.");
}

// A read-only transaction of a primary may run these.
static const char *const commands_of_primary[] = {"LISTEN", "NOTIFY", "VACUUM", "ANALYZE", "REINDEX", "CLUSTER",
	"PREPARE TRANSACTION", "COMMIT PREPARED", "ROLLBACK PREPARED", NULL};

// Reports whether a LOCK has one of the three modes that a standby allows. Where the parsed statement has its mode
// differs between versions.
static bool is_weak_lock(const char *sql) {
	if (strcasestr(sql, "share row exclusive")) return false;
	return strcasestr(sql, "access share") || strcasestr(sql, "row share") || strcasestr(sql, "row exclusive");
}

static void check_standby_command(void *statement, const char *tag, const char *sql) {
	if (!on_standby()) return;
	keep_read_only();
	bool copies_in = !strcmp(tag, "COPY") && GetCommandLogLevel(statement) == LOGSTMT_MOD;
	bool locks = !strcmp(tag, "LOCK TABLE") && !is_weak_lock(sql);
	if (copies_in || locks || is_among(tag, commands_of_primary)) refuse_in_recovery(tag);
}

// Is called after a command, with the isolation level that the transaction had before it.
static void check_standby_modes(const char *tag, int isolation) {
	static const char *const commands_with_modes[] = {"BEGIN", "START TRANSACTION", "SET", NULL};
	if (!on_standby() || !is_among(tag, commands_with_modes)) return;
	if (XactIsoLevel == XACT_SERIALIZABLE && isolation != XACT_SERIALIZABLE) {
		refuse("0A000", not_serializable, NULL, "You can use REPEATABLE READ instead.");
	}
	if (!XactReadOnly) refuse("0A000", "cannot set transaction read-write mode during recovery", NULL, NULL);
}

static relation_info *next_relation_info;

static void on_planned_table(void *planner, Oid table, bool inherited, void *relation) {
	if (on_standby() && get_rel_persistence(table) != 'p') {
		refuse("0A000", "cannot access temporary or unlogged relations during recovery", NULL, NULL);
	}
	if (next_relation_info) next_relation_info(planner, table, inherited, relation);
}

// Functions.

// These are beginnings of their names in C.
static const char *const standby_functions[] = {"pg_is_in_recovery", "pg_notify", "pg_current_xact_id", "pg_current_wal_",
	"pg_switch_wal", "pg_advisory_", "pg_try_advisory_", NULL};

// The entries of fmgr_builtins for them, as they were.
enum { MOST_STANDBY_FUNCTIONS = 40 };
static struct builtin functions_of_primary[MOST_STANDBY_FUNCTIONS];

// Each server has its own advisory locks, so those of the standby get other keys.
static Datum lock_on_standby(sql_function *real, const struct function_call *call) {
	struct function_call other; // the caller may use its arguments again
	memcpy(&other, call, offsetof(struct function_call, arguments) + call->count * sizeof *call->arguments);
	other.arguments[0].value ^= 0x5eedbed5;
	return real(&other);
}

static Datum call_on_either_server(const struct builtin *real, struct function_call *call) {
	const char *name = real->name;
	if (!on_standby()) return real->function(call);
	if (!strcmp(name, "pg_is_in_recovery")) return true;
	if (!strcmp(name, "pg_notify")) refuse_in_recovery("NOTIFY");
	if (!strcmp(name, "pg_current_xact_id")) refuse_in_recovery("pg_current_xact_id()");
	if (strstr(name, "_wal")) {
		refuse("55000", "recovery is in progress", NULL, "WAL control functions cannot be executed during recovery.");
	}
	if (strstr(name, "advisory") && call->count > 0) return lock_on_standby(real->function, call);
	return real->function(call);
}

// One wrapper for each entry. A call does not say which function it is of, since LANGUAGE internal can make aliases.
// The indexes are pasted together as octal numbers.
#define EIGHT(f, high) f(high##0) f(high##1) f(high##2) f(high##3) f(high##4) f(high##5) f(high##6) f(high##7)
#define EACH_INDEX(f) EIGHT(f, 00) EIGHT(f, 01) EIGHT(f, 02) EIGHT(f, 03) EIGHT(f, 04)
#define DEFINE_WRAPPER(i) \
	static Datum standby_wrapper_##i(void *call) { return call_on_either_server(&functions_of_primary[i], call); }
#define LIST_WRAPPER(i) standby_wrapper_##i,
EACH_INDEX(DEFINE_WRAPPER)
static sql_function *const standby_wrappers[MOST_STANDBY_FUNCTIONS] = {EACH_INDEX(LIST_WRAPPER)};

// The setting in_hot_standby.

static const char *show_in_hot_standby(void) { return on_standby() ? "on" : "off"; }

// Returns a setting as an array of words.
static void **find_setting(const char *name) {
	int all = 0;
	struct config_generic **settings = get_guc_variables(&all), *found = NULL;
	if (GetNumConfigOptions) all = GetNumConfigOptions();
	for (int i = 0; i < all; i++) {
		if (!strcmp(settings[i]->name, name)) found = settings[i];
	}
	if (!GetNumConfigOptions) pfree(settings);
	return (void **)found;
}

// Is called in a backend that takes turns, before its first.
static void add_standby_hooks(void) {
	if (&get_relation_info_hook) {
		next_relation_info = get_relation_info_hook;
		get_relation_info_hook = on_planned_table;
	}

	// A boolean setting has a header whose size depends on the version, and then the address of its variable, its default
	// and the hooks that check, assign and show it. A setting whose variable is known tells the size.
	enum { LONGEST_HEADER = 32, SHOW_HOOK = 4 };
	void **known = find_setting("transaction_read_only");
	for (int header = 0; header < LONGEST_HEADER; header++) {
		if (known[header] != &XactReadOnly) continue;
		find_setting("in_hot_standby")[header + SHOW_HOOK] = show_in_hot_standby;
		return;
	}
}
