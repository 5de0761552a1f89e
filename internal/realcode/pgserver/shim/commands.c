// What the test needs done, and SQL can't do. It sends these commands as LOAD 'seedbed COMMAND OID'.

// Empties a table and its indexes. Unlike TRUNCATE it keeps their files, and so changes nothing in the catalog.
static void empty_table(Oid oid) {
	void *table = relation_open(oid, AccessExclusiveLock);
	heap_truncate_one_rel(table);
	relation_close(table, AccessExclusiveLock);
}

// Makes the server forget the pages of a table or an index, and empties its files. The test then puts other ones in their place.
static void forget_relation(Oid oid) {
	void *relation = relation_open(oid, AccessExclusiveLock);
	RelationTruncate(relation, 0);
	CacheInvalidateRelcache(relation); // which has the root of an index
	relation_close(relation, AccessExclusiveLock);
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
	if (sscanf(sql, "load 'seedbed forget %u'", &oid) == 1) forget_relation(oid);
	if (sscanf(sql, "load 'seedbed position %u'", &oid) == 1) me->answer = position_in_log(oid);
	return true;
}
