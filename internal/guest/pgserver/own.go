package pgserver

// Most runs share a server and its backends. shim/watch.c notices when a run could tell, and [Server.undo] when it has
// changed the catalog.

// schemaNeedsOwn reports whether the schema has something that depends on the server's past, or that reloading its tables
// would set off.
func (s *Server) schemaNeedsOwn() bool {
	reasons := s.Ask(`
		select 'limit' from pg_roles where rolconnlimit >= 0
		union all select 'expiry' from pg_roles where rolvaliduntil < 'infinity'
		union all select 'limit' from pg_database where datconnlimit >= 0
		union all select 'database' from pg_database where datname <> current_database() and oid >= ` + firstUserOID + `
		union all select 'trigger' from pg_trigger where tgenabled in ('A', 'R')
		union all select 'trigger' from pg_event_trigger where evtevent = 'login'`)
	return len(reasons) > 0
}
