package pgserver

import (
	"fmt"

	"seedbed.example/internal/realcode/pgwire"
)

// This file has the sessions of the test itself.

// adminSession returns the session of the test itself, which it opens if there is none.
func (s *Server) adminSession() *Backend {
	s.admin = s.ownSession(s.admin, FirstPID)
	return s.admin
}

// ownSession returns b, which may be nil, or a new session of the test if that is not open.
func (s *Server) ownSession(b *Backend, pid int32) *Backend {
	if b != nil && b.Signaled() { // pg_terminate_backend may have ended it
		b.Run()
		b.Output = nil
	}
	if b != nil && b.State() != Ended {
		return b
	}
	b = s.fork(pid, (&pgwire.Startup{Code: pgwire.Version3, Parameters: map[string]string{
		"user": s.User, "database": s.Database, "application_name": "seedbed", "client_encoding": "UTF8",
		"default_transaction_isolation": "read committed", "default_transaction_read_only": "off",
		"track_activities": "off", // or pg_stat_activity would show what only a recorded run asks
	}}).Bytes())
	answer, _ := pgwire.Cut(b.greeting)
	if b.State() == Ended && answer != nil {
		s.fail(fmt.Errorf("the test can't connect to its database: %q", b.greeting))
	}
	return b
}

// renewAdminSession makes that session as it is in each run.
func (s *Server) renewAdminSession() error {
	err := s.adminSession().renew(1)
	if err == nil && s.admin.slot.spoiled != 0 {
		s.admin.End()
		err = s.adminSession().renew(1)
	}
	return err
}

// Query runs one statement in a read-only transaction of its own. Arguments and values are text, and NULL is nil.
func (s *Server) Query(sql string, args ...[]byte) (columns []string, rows [][][]byte, err error) {
	bind := []any{"", "", int16(0), int16(len(args))}
	for _, arg := range args {
		if arg == nil {
			bind = append(bind, int32(-1))
		} else {
			bind = append(bind, int32(len(arg)), arg)
		}
	}
	admin := s.adminSession()
	admin.slot.watched, admin.slot.advisory = 1, 0
	answers, err := admin.exchange(query("begin read only"), pgwire.New('P', "", sql, int16(0)),
		pgwire.New('B', append(bind, int16(0))...), pgwire.New('D', byte('P'), ""), pgwire.New('E', "", int32(0)),
		pgwire.New('S'), query("rollback"))
	admin.slot.watched = 0
	if admin.slot.advisory != 0 {
		s.Ask("select pg_catalog.pg_advisory_unlock_all()")
	}
	if err != nil {
		return nil, nil, err
	}
	for _, m := range answers {
		switch f := m.Fields(); m.Type() {
		case 'T':
			for range f.Uint16() {
				columns = append(columns, f.Text())
				f.Bytes(18)
			}
		case 'D':
			rows = append(rows, f.Values())
		}
	}
	return columns, rows, nil
}

// Ask runs SQL of Seedbed itself, and returns the rows of all its statements. After an error the server is of no use.
func (s *Server) Ask(sql string) [][]string { return s.adminSession().ask(sql) }

func (b *Backend) ask(sql string) [][]string {
	rows, err := b.try(sql)
	if err != nil {
		b.server.fail(fmt.Errorf("%s: %w", pgwire.OneLine(sql), err))
	}
	return rows
}

// try is ask for SQL that may have to wait for a session.
func (b *Backend) try(sql string) (rows [][]string, err error) {
	answers, err := b.exchange(query(sql))
	if err != nil {
		return nil, err
	}
	for _, m := range answers {
		if m.Type() == 'D' {
			var row []string
			for _, value := range m.Fields().Values() {
				row = append(row, string(value))
			}
			rows = append(rows, row)
		}
	}
	return rows, nil
}

// copyOut returns the rows of a table, or of a query in parentheses, as messages for COPY.
func (b *Backend) copyOut(source string) (rows []byte) {
	answers, err := b.exchange(query(portableText + "copy " + source + " to stdout"))
	if err != nil {
		b.server.fail(fmt.Errorf("reading %s: %w", pgwire.OneLine(source), err))
	}
	for _, m := range answers {
		if m.Type() == 'd' {
			rows = append(rows, m...)
		}
	}
	return rows
}

// copyIn returns the requests that add such rows to a table.
func copyIn(table string, rows []byte) [][]byte {
	return [][]byte{query("copy " + table + " from stdin"), rows, pgwire.New('c')}
}

const (
	// portableText makes values survive their conversion to text and back, whatever the settings of the database are.
	portableText = "set local datestyle = iso; set local extra_float_digits = 3; set local intervalstyle = postgres;"
	// asReplica turns off triggers and foreign keys for the rest of a transaction.
	asReplica = "set local session_replication_role = replica;"

	qualifiedName = "pg_catalog.format('%s.%I', relnamespace::pg_catalog.regnamespace, relname)"
)

// Verifier returns what a password of a role is checked against. It is "" if the role has none.
func (s *Server) Verifier(role string) (verifier string, exists bool) {
	verifiers := s.start.verifiers
	if s.own { // only such a run can have changed a role
		verifiers = s.verifiers()
	}
	verifier, exists = verifiers[role]
	return verifier, exists
}

func (s *Server) verifiers() map[string]string {
	all := make(map[string]string)
	for _, row := range s.Ask(`select rolname, case when rolvaliduntil < pg_catalog.now() and rolpassword is not null
		then 'expired' else rolpassword end from pg_catalog.pg_authid`) {
		all[row[0]] = row[1]
	}
	return all
}
