// SQL that would act on the real computer is refused, in sessions and migrations alike. This goes by what the server
// executes, so functions, triggers and dynamic SQL are covered. It guards against accidents, and is no sandbox: the user
// is a superuser, and the C code of an extension can do anything.
//
// Foreign tables and the functions of dblink may be defined, since a schema may have some that the test never uses.

// Tells the test, since the SQL or its client may catch the error.
static void note_refusal(const char *what) {
	if (!page->refused[0]) snprintf(page->refused, sizeof page->refused, "%s", what);
}

// Raises an error, and does not return.
static void refuse_outside(const char *what) {
	char message[200];
	note_refusal(what);
	snprintf(message, sizeof message, "the simulation refuses %s, which would act on the real computer", what);
	refuse("0A000", message, NULL, "Leave it out of the test, or do that work in a program.");
}

// Commands.

// Returns the parsed command in a PlannedStmt. Its place depends on the version, but all pointers before it are null.
static void *parsed_command(void *statement) {
	void **word = (void **)statement + FIRST_POINTER_OF_PLAN;
	while (!*word) word++;
	return *word;
}

static void check_command(void *statement) {
	const char *tag = GetCommandTagName(CreateCommandTag(statement));
	if (!strcmp(tag, "COPY")) {
		const struct copy_command *copy = parsed_command(statement);
		if (copy->is_program) refuse_outside("COPY with a program");
		if (copy->file) refuse_outside("COPY with a file of the server");
	} else if (!strcmp(tag, "CREATE LANGUAGE")) {
		const struct language_command *language = parsed_command(statement);
		if (!language->trusted) refuse_outside("an untrusted language");
	} else if (!strcmp(tag, "CREATE TABLESPACE")) {
		const struct tablespace_command *tablespace = parsed_command(statement);
		if (tablespace->directory[0]) refuse_outside("a tablespace with a directory");
	} else if (!strcmp(tag, "CREATE SUBSCRIPTION")) {
		refuse_outside("a subscription");
	}
}

static void on_any_command(void *statement, const char *sql, bool read_only, int context, void *parameters,
	void *environment, void *receiver, void *completion) {
	check_command(statement);
	standard_ProcessUtility(statement, sql, read_only, context, parameters, environment, receiver, completion);
}

// Functions.

// These are beginnings of their names in C.
static const char *const file_functions[] = {"pg_read_file", "pg_read_binary_file", "pg_ls_dir", "pg_stat_file",
	"be_lo_import", "be_lo_export", NULL};

// The functions of these libraries open connections or write files.
static const char *const outside_libraries[] = {"dblink", "adminpack", NULL};

static void refuse_function(Oid function) {
	char what[sizeof page->refused];
	snprintf(what, sizeof what, "the function %s", get_func_name(function));
	refuse_outside(what);
}

static Datum refuse_call(void *call) {
	const struct function_info *info = ((struct function_call *)call)->function;
	refuse_function(info->oid);
	return 0;
}

// Reports whether a function is in one of those libraries.
static bool is_of_outside_library(Oid function) {
	if (function < FIRST_USER_OID) return false;
	int cache = get_object_catcache_oid(PG_PROC);
	void *row = SearchSysCache1(cache, function);
	if (!row) return false;
	bool is_null, found = false;
	Datum value = SysCacheGetAttr(cache, row, get_attnum(PG_PROC, "probin"), &is_null);
	if (!is_null) {
		char *library = text_to_cstring((void *)value);
		const char *slash = strrchr(library, '/');
		found = is_among(slash ? slash + 1 : library, outside_libraries);
		pfree(library);
	}
	ReleaseSysCache(row);
	return found;
}

static void on_any_access(int access, Oid catalog, Oid object, int part, void *argument) {
	if (access == OAT_FUNCTION_EXECUTE && is_of_outside_library(object)) refuse_function(object);
}

// Is called before the server itself uses a function that is not built in, such as the handler of a foreign data wrapper.
// It asks whether the calls need a hook, and none does.
static bool on_lookup(Oid function) {
	if (get_func_rettype(function) == FDW_HANDLER) refuse_outside("a foreign table");
	return false;
}

// What other extensions try. An error of SQL can't be raised from the midst of their libraries.

int own_connect(int fd, const struct sockaddr *address, socklen_t size) REPLACES(connect);
int own_connect(int fd, const struct sockaddr *address, socklen_t size) {
	if (!is_backend) return syscall(SYS_connect, fd, address, size);
	// Libraries ask local services for UUIDs or the names of users, and do without them.
	if (address->sa_family != AF_UNIX) note_refusal("a connection to another server");
	errno = EACCES;
	return -1;
}

FILE *popen(const char *command, const char *mode) {
	if (!is_backend) return REAL(popen)(command, mode);
	note_refusal("the start of a program");
	errno = EACCES;
	return NULL;
}

// Is called in the postmaster, from which all backends inherit the changes. The hooks of others come before these.
static void keep_inside(void) {
	ProcessUtility_hook = on_any_command;
	object_access_hook = on_any_access;
	needs_fmgr_hook = on_lookup;
	for (struct builtin *b = fmgr_builtins; b < fmgr_builtins + fmgr_nbuiltins; b++) {
		if (!is_among(b->name, file_functions)) continue;
		make_writable(&b->function);
		b->function = refuse_call;
	}
}
