//seedbed:allow a backend shares its signals with the test

package pgserver

import (
	"fmt"
	"slices"
	"strings"
	"syscall"

	"seedbed.example/internal/guest/pgwire"
)

// Process IDs. Those of Linux are smaller.
const (
	// FirstPID is that of the test's own session. The nth session of a run has the nth after it.
	FirstPID = 5_000_000
	// firstSharedPID is the first of the backends that serve one session after another.
	firstSharedPID = 1_000_000_000
)

// mostSpare limits the processes that wait for another session.
const mostSpare = 32

// Begin begins the nth session of a run. Its answer to the startup message is in Output. If it was refused, the backend
// has ended.
func (s *Server) Begin(n int, startup *pgwire.Startup, random uint64) *Backend {
	message := startup.Bytes()
	s.Examine(string(message))
	var b *Backend
	for _, spare := range slices.Backward(s.spare) {
		if spare.startup == string(message) {
			b = spare
			break
		}
	}
	switch s.spare = slices.DeleteFunc(s.spare, func(other *Backend) bool { return other == b }); {
	case b != nil:
	case s.own:
		b = s.fork(FirstPID+int32(n), message)
	default:
		s.forks++
		b = s.fork(firstSharedPID+s.forks, message)
	}
	if b.State() != Ended {
		if err := b.renew(random); err != nil {
			s.fail(fmt.Errorf("beginning a session: %w", err))
		}
		b.slot.holdCommits = 1
	}
	b.Output = slices.Clone(b.greeting)
	return b
}

// renew makes the random numbers and the timeouts of a backend those of a new session.
func (b *Backend) renew(random uint64) error {
	b.slot.random, b.slot.renew = random, 1
	_, err := b.exchange(query(fmt.Sprintf("set seed = '0.%09d'", random%1e9)))
	b.TakeWrites()
	return err
}

// Finish ends the session of a backend that has answered all requests. Starting one takes far longer than a request, so
// it is kept for another session if that is possible.
func (s *Server) Finish(b *Backend, inTransaction bool) {
	if s.own || len(s.spare) >= mostSpare {
		b.End()
		return
	}
	b.slot.holdCommits, b.slot.holdStatements = 0, 0
	b.slot.signals.And(^uint64(1<<syscall.SIGINT | 1<<syscall.SIGALRM))
	requests := [][]byte{query("discard all"), query(flushStatistics)}
	if inTransaction {
		requests = slices.Insert(requests, 0, query("rollback"))
	}
	if _, err := b.exchange(requests...); err != nil {
		b.End()
		return
	}
	s.spare = append(s.spare, b)
}

const flushStatistics = "select pg_catalog.pg_stat_force_next_flush()"

// adminSession returns the session of the test itself, which it opens if there is none.
func (s *Server) adminSession() *Backend {
	if s.admin != nil && s.admin.Signaled() { // pg_terminate_backend may have ended it
		s.admin.Run()
		s.admin.Output = nil
	}
	if s.admin == nil || s.admin.State() == Ended {
		s.admin = s.fork(FirstPID, (&pgwire.Startup{Code: pgwire.Version3, Parameters: map[string]string{
			"user": s.User, "database": s.Database, "application_name": "seedbed", "client_encoding": "UTF8",
			"default_transaction_isolation": "read committed", "default_transaction_read_only": "off",
			"track_activities": "off", // or pg_stat_activity would show what only a recorded run asks
		}}).Bytes())
		if m, _ := pgwire.Cut(s.admin.greeting); s.admin.State() == Ended && m != nil {
			s.fail(fmt.Errorf("the test can't connect to its database: %q", s.admin.greeting))
		}
	}
	return s.admin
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
	answers, err := s.adminSession().exchange(query("begin read only"), pgwire.New('P', "", sql, int16(0)),
		pgwire.New('B', append(bind, int16(0))...), pgwire.New('D', byte('P'), ""), pgwire.New('E', "", int32(0)),
		pgwire.New('S'), query(endOfQuery(sql)))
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

// endOfQuery returns what undoes a query, and has no rows.
func endOfQuery(sql string) string {
	if strings.Contains(strings.ToLower(sql), "advisory") {
		return "rollback; do $$ begin perform pg_catalog.pg_advisory_unlock_all(); end $$"
	}
	return "rollback"
}

// Ask runs SQL of Seedbed itself, and returns the rows of all its statements. After an error the server is of no use.
func (s *Server) Ask(sql string) (rows [][]string) {
	answers, err := s.adminSession().exchange(query(sql))
	if err != nil {
		s.fail(fmt.Errorf("%s: %w", pgwire.OneLine(sql), err))
		return nil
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
	return rows
}

// Verifier returns what a password of a role is checked against. It is "" if the role has none.
func (s *Server) Verifier(role string) (verifier string, exists bool) {
	if verifier, exists = s.start.verifiers[role]; s.own {
		verifier, exists = s.verifiers()[role]
	}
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

// Recover does what the recovery after a crash does that sessions can see. None may be open.
func (s *Server) Recover() {
	sql := s.start.recovery
	if s.own {
		sql = s.recovery()
	}
	if sql != "" {
		s.Ask(asReplica + sql)
	}
}

// asReplica turns off triggers and foreign keys for the rest of a transaction.
const asReplica = "set local session_replication_role = replica;"

// recovery returns the statements that empty unlogged tables and restart unlogged sequences. TRUNCATE would count as a
// change of the catalog.
func (s *Server) recovery() (sql string) {
	for _, row := range s.Ask(`select ` + qualifiedName + `, seqrelid, seqstart
		from pg_catalog.pg_class left join pg_catalog.pg_sequence on seqrelid = oid
		where relkind in ('r', 'S') and relpersistence = 'u' order by oid`) {
		if row[1] == "" {
			sql += "delete from only " + row[0] + ";"
		} else {
			sql += fmt.Sprintf("select pg_catalog.setval(%s, '%s', false);", row[1], row[2])
		}
	}
	return sql
}

const qualifiedName = "pg_catalog.format('%s.%I', relnamespace::pg_catalog.regnamespace, relname)"
