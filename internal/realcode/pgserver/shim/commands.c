// What the test needs done, and SQL can't do. It sends these commands as LOAD 'seedbed COMMAND OID'.

// Empties a table and its indexes. Unlike TRUNCATE it keeps their files, and so changes nothing in the catalog.
static void empty_table(Oid oid) {
	void *table = relation_open(oid, AccessExclusiveLock);
	heap_truncate_one_rel(table);
	relation_close(table, AccessExclusiveLock);
}

// Returns where the write-ahead log has the last record about a sequence.
static uint64_t position_in_log(Oid oid) {
	void *sequence = relation_open(oid, AccessShareLock);
	int buffer = ReadBuffer(sequence, 0);
	uint64_t position = BufferGetLSNAtomic(buffer);
	ReleaseBuffer(buffer);
	relation_close(sequence, AccessShareLock);
	return position;
}

// Reports whether a statement is such a command, and carries it out.
static bool run_command(const char *sql) {
	Oid oid;
	if (me->watched || !begins(sql, "load 'seedbed ")) return false;
	if (sscanf(sql, "load 'seedbed empty %u'", &oid) == 1) empty_table(oid);
	if (sscanf(sql, "load 'seedbed position %u'", &oid) == 1) me->answer = position_in_log(oid);
	return true;
}
