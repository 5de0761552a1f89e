// What the library needs of PostgreSQL. It is declared here, because the server's headers are often not installed, and
// it is the same in versions 15 to 18 unless a comment says otherwise.

#define OF_POSTGRES extern __attribute__((weak))

typedef uint32_t Oid;
typedef uintptr_t Datum;

static const int64_t POSTGRES_EPOCH = 946684800000000; // in microseconds since 1970

// The state of a backend.
OF_POSTGRES uint32_t *my_wait_event_info;
OF_POSTGRES const char *pgstat_get_wait_event(uint32_t);
OF_POSTGRES const char *debug_query_string;
OF_POSTGRES volatile sig_atomic_t InterruptPending;
OF_POSTGRES void ProcessInterrupts(void);
OF_POSTGRES bool get_timeout_active(int);
OF_POSTGRES int64_t get_timeout_finish_time(int);
OF_POSTGRES int64_t PgStartTime, PgReloadTime;
OF_POSTGRES uint64_t pg_global_prng_state[2];
OF_POSTGRES void smgrreleaseall(void);
OF_POSTGRES void RelationCacheInvalidate(bool);
OF_POSTGRES void pfree(void *);
OF_POSTGRES void load_file(const char *library, bool restricted);

// Errors.
enum { ERROR = 21 };
OF_POSTGRES bool errstart(int level, const char *domain);
OF_POSTGRES int errcode(int sqlstate), errmsg(const char *, ...), errdetail(const char *, ...), errhint(const char *, ...);
OF_POSTGRES void errfinish(const char *file, int line, const char *function);

// Settings.
OF_POSTGRES int tcp_keepalives_idle, tcp_keepalives_interval, tcp_keepalives_count, tcp_user_timeout;
OF_POSTGRES int synchronous_commit, plan_cache_mode, WalWriterDelay;
OF_POSTGRES bool pgstat_track_counts;
enum { SYNCHRONOUS_COMMIT_OFF = 0, PLAN_CACHE_MODE_FORCE_CUSTOM_PLAN = 2 };
struct config_generic { const char *name; }; // and more
OF_POSTGRES struct config_generic **get_guc_variables(int *count); // 15 has no argument, and returns no copy
OF_POSTGRES int GetNumConfigOptions(void);                         // only 15

// Transactions.
enum { XACT_EVENT_COMMIT = 0, XACT_EVENT_ABORT = 2, XACT_EVENT_PREPARE = 4, XACT_EVENT_PRE_COMMIT, XACT_EVENT_PRE_PREPARE = 7 };
enum { XACT_SERIALIZABLE = 3 };
OF_POSTGRES int XactIsoLevel;
OF_POSTGRES bool XactReadOnly;
OF_POSTGRES void RegisterXactCallback(void (*)(int event, void *), void *);
OF_POSTGRES uint32_t GetTopTransactionIdIfAny(void);
OF_POSTGRES uint32_t GetCurrentCommandId(bool used);
OF_POSTGRES uint32_t GetOldestNonRemovableTransactionId(void *);
OF_POSTGRES uint64_t GetXLogInsertRecPtr(void);

// Statements.
typedef void executor_start(void *query, int flags);
OF_POSTGRES executor_start *ExecutorStart_hook, standard_ExecutorStart;
typedef void process_utility(void *statement, const char *sql, bool read_only, int context, void *parameters,
	void *environment, void *receiver, void *completion);
OF_POSTGRES process_utility *ProcessUtility_hook, standard_ProcessUtility;
OF_POSTGRES int CreateCommandTag(void *statement);
OF_POSTGRES const char *GetCommandTagName(int tag);
enum { LOGSTMT_DDL = 1, LOGSTMT_MOD };
OF_POSTGRES int GetCommandLogLevel(void *statement);
enum { FIRST_POINTER_OF_PLAN = 5 }; // from this word on, a PlannedStmt has only pointers up to its parsed command
struct copy_command { int tag; void *table, *query, *columns; bool is_from, is_program; char *file; };          // and more
struct language_command { int tag; bool replace; void *name, *handler, *inliner, *validator; bool trusted; };
struct tablespace_command { int tag; void *name, *owner; char *directory; };                                    // and more

// The catalog.
enum { PG_PROC = 1255, FDW_HANDLER = 3115, FIRST_USER_OID = 16384 };
OF_POSTGRES int get_object_catcache_oid(Oid catalog);
OF_POSTGRES void *SearchSysCache1(int cache, Datum key);
OF_POSTGRES Datum SysCacheGetAttr(int cache, void *row, int16_t column, bool *is_null);
OF_POSTGRES void ReleaseSysCache(void *row);
OF_POSTGRES int16_t get_attnum(Oid table, const char *column);
OF_POSTGRES char *text_to_cstring(const void *text);

// Functions.
enum { OAT_FUNCTION_EXECUTE = 4 };
typedef void object_access(int access, Oid catalog, Oid object, int part, void *argument);
OF_POSTGRES object_access *object_access_hook;
OF_POSTGRES char *get_func_name(Oid);
OF_POSTGRES char func_volatile(Oid);
OF_POSTGRES Oid get_func_rettype(Oid);
OF_POSTGRES bool (*needs_fmgr_hook)(Oid);
typedef Datum sql_function(void *call);
struct function_info { sql_function *address; Oid oid; }; // and more
struct function_call {
	void *function, *context, *result;
	Oid collation;
	bool is_null;
	short count;
	struct { Datum value; bool is_null; } arguments[2]; // as many as it has
};
struct builtin {
	Oid oid;
	short arguments;
	bool strict, returns_set;
	const char *name;
	sql_function *function;
};
OF_POSTGRES struct builtin fmgr_builtins[];
OF_POSTGRES const int fmgr_nbuiltins;

// Tables. A table_method stands for any function in a TableAmRoutine: all their arguments are passed as integers.
enum { AccessShareLock = 1, AccessExclusiveLock = 8 };
OF_POSTGRES void *relation_open(Oid, int lock);
OF_POSTGRES void relation_close(void *relation, int lock);
OF_POSTGRES char get_rel_persistence(Oid);
typedef void relation_info(void *planner, Oid table, bool inherited, void *relation);
OF_POSTGRES relation_info *get_relation_info_hook;
OF_POSTGRES void heap_truncate_one_rel(void *relation);
OF_POSTGRES void RelationTruncate(void *relation, uint32_t blocks);
OF_POSTGRES void CacheInvalidateRelcache(void *relation);
OF_POSTGRES int ReadBuffer(void *relation, uint32_t block);
OF_POSTGRES uint64_t BufferGetLSNAtomic(int buffer);
OF_POSTGRES void ReleaseBuffer(int buffer);
typedef long table_method(long, long, long, long, long, long, long, long, long, long);
OF_POSTGRES table_method **GetHeapamTableAmRoutine(void);
enum { TUPLE_INSERT = 20, TUPLE_INSERT_SPECULATIVE, TUPLE_DELETE = 24, TUPLE_UPDATE, TUPLE_LOCK, LAST_KNOWN_VERSION = 18 };
