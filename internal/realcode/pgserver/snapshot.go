package pgserver

import (
	"fmt"
	"slices"
)

// Snapshot returns a function that puts back the rows and sequences that are committed now, and drops the tables that
// were made since. No session may be open when it is called. It is nil if a session has locked a table against readers.
func (s *Server) Snapshot() (restore func()) {
	locks := s.Ask("select 1 from pg_catalog.pg_locks where locktype = 'relation' and mode = 'AccessExclusiveLock'")
	if len(locks) > 0 {
		return nil
	}
	saved := new(contents)
	saved.readRows(s)
	return func() {
		var now contents
		now.readRows(s)
		for _, t := range now.tables {
			if !saved.has(t) {
				s.Ask("drop table if exists " + t.name + " cascade")
			}
		}
		saved.tables = slices.DeleteFunc(saved.tables, func(t table) bool { return !now.has(t) })
		if err := saved.reload(s, saved.tables); err != nil {
			s.fail(fmt.Errorf("restoring earlier rows: %w", err))
		}
	}
}

// has reports whether the contents have a table, with the same name.
func (c *contents) has(t table) bool {
	return slices.ContainsFunc(c.tables, func(other table) bool { return other.oid == t.oid && other.name == t.name })
}
