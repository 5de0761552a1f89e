// Most runs share a server and its backends, and can't tell. This file notices when one could: it reads something that
// counts on from run to run, or leaves something that neither DISCARD ALL nor reloading the tables removes. A false alarm
// only costs time. It goes by what the server executes, so views, triggers and dynamic SQL are covered. Changes of the
// catalog are noticed by the test, in the server's statistics.
//
// It also notices the use of what is not simulated.

// These lists have beginnings of names.

// A volatile function whose name begins with "pg" is taken to show the server's past, unless it is one of these.
static const char *const harmless_functions[] = {"pg_sleep", "pg_advisory_", "pg_try_advisory_", "pg_notify",
	"pg_is_in_recovery", "pg_sequence_last_value", "pg_partition_", "pgp_", NULL};

// These show it too. The function uuidv7 remembers the last time that it has used.
static const char *const revealing_functions[] = {"txid_", "pg_current_", "pg_stat_", "pg_backend_pid", "pg_get_replication_",
	"pg_replication_", "uuidv7", NULL};

// These change what no table has, or change the catalog in place.
static const char *const lasting_commands[] = {"ALTER SYSTEM", "PREPARE TRANSACTION", "VACUUM", "ANALYZE", "CREATE DATABASE",
	"DROP DATABASE", "CREATE TABLESPACE", "DROP TABLESPACE", NULL};

// These write large objects, which are in the catalog.
static const char *const object_functions[] = {"lo_creat", "lo_from_bytea", "lo_put", "lo_truncate", "lo_unlink",
	"lowrite", NULL};

// These answer with something of the real computer.
static const char *const unsimulated_functions[] = {"inet_client_", "inet_server_", "pg_control_", "pg_ls_",
	"pg_stat_get_io", "pg_stat_get_wal", "pg_stat_get_bgwriter", "pg_stat_get_checkpoint", "pg_stat_get_buf",
	"pg_stat_get_slru", "pg_current_wal_", "pg_last_wal_", "pg_last_xact_replay_", "uuid_generate_v1", NULL};

static bool begins(const char *name, const char *beginning) { return !strncmp(name, beginning, strlen(beginning)); }

static bool is_among(const char *name, const char *const *beginnings) {
	for (; *beginnings; beginnings++) {
		if (begins(name, *beginnings)) return true;
	}
	return false;
}

static bool is_watched(void) { return me && me->watched; }

// Keeps the first statement of each cause, for the summary of the test.
static void note_cause(int kind, const char *what) {
	if (!is_watched() || page->noted == MOST_CAUSES) return;
	for (int i = 0; i < page->noted; i++) {
		if (!strcmp(page->causes[i].what, what)) return;
	}
	struct cause *c = &page->causes[page->noted++];
	c->kind = kind;
	snprintf(c->what, sizeof c->what, "%s", what);
	snprintf(c->statement, sizeof c->statement, "%s", debug_query_string ? debug_query_string : "");
}

static void needs_own_server(int kind, const char *what) {
	if (is_watched()) page->needs_own = 1;
	note_cause(kind, what);
}

// Names a command that has written to the catalog. Whether the run needs its own server is up to the statistics.
static void note_definition(const char *tag, const char *sql) {
	if (is_among(tag, lasting_commands)) return; // which have their own names
	if (begins(tag, "TRUNCATE")) {
		note_cause(TRUNCATES, "TRUNCATE");
	} else if (strcasestr(sql, " temp ") || strcasestr(sql, " temporary ")) {
		note_cause(TEMPORARY, "a temporary table");
	} else {
		note_cause(DEFINES, "a change of the schema");
	}
}

static void uses_unsimulated(const char *what) {
	if (is_watched()) snprintf(me->unsimulated, sizeof me->unsimulated, "%s", what);
}

static void watch_function(Oid function) {
	char *name = is_watched() ? get_func_name(function) : NULL;
	if (!name) return;
	bool suspect = begins(name, "pg") && func_volatile(function) == 'v' && !is_among(name, harmless_functions);
	if (suspect || is_among(name, revealing_functions)) {
		char call[sizeof page->causes->what];
		snprintf(call, sizeof call, "a call of %s", name);
		needs_own_server(REVEALS, begins(name, "pg_stat_get_") ? "a query of the pg_stat views" : call); // one has dozens
	}
	if (is_among(name, object_functions)) note_cause(LASTS, "a large object");
	if (suspect) me->flushes = 1; // as pg_switch_wal does
	if (is_among(name, unsimulated_functions)) uses_unsimulated(name);
	if (strstr(name, "advisory")) me->advisory = 1;
	pfree(name);
}

static bool has_loaded; // LOAD has added a library, which stays

// Only the statistics tell which tables must be reloaded for the next run.
static void watch_counting(void) {
	if (!pgstat_track_counts) needs_own_server(LASTS, "track_counts = off");
}

static void watch_command(const char *tag) {
	watch_counting();
	if (is_among(tag, lasting_commands)) needs_own_server(LASTS, tag);
	if (is_watched() && !strcmp(tag, "LOAD")) has_loaded = true;
}

// In the other modes, a plan depends on how often the backend has run the statement of a function.
static void watch_statement(void) {
	if (plan_cache_mode != PLAN_CACHE_MODE_FORCE_CUSTOM_PLAN) needs_own_server(CACHES_PLANS, "another plan_cache_mode");
	watch_counting();
}

// Returns the number of settings such as app.tenant. Once a session has set one, it exists for the rest of the process.
static int count_custom_settings(void) {
	int all = 0, custom = 0;
	struct config_generic **settings = get_guc_variables(&all);
	if (GetNumConfigOptions) all = GetNumConfigOptions();
	for (int i = 0; i < all; i++) {
		custom += strchr(settings[i]->name, '.') != NULL;
	}
	if (!GetNumConfigOptions) pfree(settings);
	return custom;
}

// Languages such as PL/Python have variables that outlive a session.
static int is_other_language(struct dl_phdr_info *library, size_t size, void *unused) {
	const char *name = strrchr(library->dlpi_name, '/');
	return name && begins(name, "/pl") && !begins(name, "/plpgsql");
}

// Reports whether an earlier session has left something in this process. It is first called before any.
static bool is_spoiled(void) {
	static int first_count = -1;
	if (first_count < 0) {
		load_file("$libdir/plpgsql", false); // or pg_settings would show whether an earlier session has used it
		first_count = count_custom_settings();
		return false;
	}
	return count_custom_settings() != first_count || has_loaded || dl_iterate_phdr(is_other_language, NULL);
}
