package pgserver

import (
	"slices"

	"seedbed.example/internal/realcode/pgwire"
)

// Most runs share a server and its backends. shim/watch.c notices when a run could tell, and [Server.undo] when it has
// changed the catalog.

// A Cause is why runs can't share a server.
type Cause struct {
	What    string // such as "a call of pg_backend_pid"
	Example string // a statement, a name or an error; it may be ""
	Remedy  string // a sentence
}

const (
	migrateOnce = "Unless this is what you test, do it before the runs, with Options.MigrateWith or Options.Migrations"
	oneDatabase = "Use only the database of the URL, and call postgres.Add for each other one"
	leaveOut    = "Leave that out in tests if you can"
)

// remedies are those for the kinds of causes in shim/page.h, in their order.
var remedies = []string{
	leaveOut,
	"Leave it out in tests if you can. Options.Schema can replace a default, view or function that has it",
	migrateOnce,
	"DELETE does not have this cost",
	"An ordinary table or a WITH query does not have this cost",
	"Leave that setting at force_custom_plan in tests",
}

// Causes returns those that made runs need a server of their own, and those that this run has added so far.
func (s *Server) Causes() []Cause {
	for i := range s.page.noted {
		c := &s.page.causes[i]
		s.addCause(Cause{
			What: string(text(c.what[:])), Example: pgwire.OneLine(string(text(c.statement[:]))), Remedy: remedies[c.kind],
		})
	}
	return s.causes
}

func (s *Server) addCause(c Cause) {
	if !slices.ContainsFunc(s.causes, func(other Cause) bool { return other.What == c.What }) {
		s.causes = append(s.causes, c)
	}
}

// causesInSchema returns what the schema has that depends on the server's past, or that reloading its tables would set
// off.
func (s *Server) causesInSchema() (causes []Cause) {
	const undo = "Options.Schema can undo that for tests, with "
	for _, c := range []struct{ what, names, remedy string }{
		{"a role with a connection limit", "rolname from pg_roles where rolconnlimit >= 0",
			undo + "ALTER ROLE ... CONNECTION LIMIT -1"},
		{"a role that expires", "rolname from pg_roles where rolvaliduntil < 'infinity'",
			undo + "ALTER ROLE ... VALID UNTIL 'infinity'"},
		{"a database with a connection limit", "datname from pg_database where datconnlimit >= 0",
			undo + "ALTER DATABASE ... CONNECTION LIMIT -1"},
		{"a second database", "datname from pg_database where datname <> current_database() and oid >= " + firstUserOID,
			oneDatabase},
		{"a trigger with ENABLE ALWAYS or REPLICA", "tgname from pg_trigger where tgenabled in ('A', 'R')",
			undo + "ALTER TABLE ... ENABLE TRIGGER"},
		{"a login trigger", "evtname from pg_event_trigger where evtevent = 'login'", undo + "DROP EVENT TRIGGER"},
	} {
		for _, row := range s.Ask("select " + c.names + " order by 1 limit 1") {
			causes = append(causes, Cause{What: c.what, Example: row[0], Remedy: c.remedy})
		}
	}
	return causes
}

// causesInRows reloads all tables, and returns a cause if that fails.
func (s *Server) causesInRows() []Cause {
	err := s.start.resetEstimates(s)
	if err == nil {
		err = s.start.reload(s, s.start.tables)
	}
	if err == nil {
		return nil
	}
	return []Cause{{
		What: "rows that can't be loaded again", Example: err.Error(), Remedy: "Correct or delete them in Options.Schema",
	}}
}
