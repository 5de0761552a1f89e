package pgserver

import (
	"strings"
)

// Unflushed stands for the asynchronous commits that the disk does not have yet. A session of the test, the witness, keeps
// a snapshot from before the first of them. That costs little, and has all that is needed to take them back.
type Unflushed struct {
	server    *Server
	sequences []sequence // before the first
}

// BeginUnflushed is called just before such a commit, if there is no earlier one. It returns nil if the commit can't be
// taken back, and so has to count as flushed.
func (s *Server) BeginUnflushed() *Unflushed {
	sequences, err := s.readSequences()
	if err != nil {
		return nil
	}
	s.witness = s.ownSession(s.witness, witnessPID)
	s.witness.ask("begin isolation level repeatable read read only; select")
	return &Unflushed{server: s, sequences: sequences}
}

// Flush says that the disk has the commits.
func (u *Unflushed) Flush() {
	if u.witnessed() {
		u.server.witness.ask("rollback")
	}
}

// witnessed reports whether the witness is still there: a client may terminate all sessions.
func (u *Unflushed) witnessed() bool {
	witness := u.server.witness
	if witness.Signaled() {
		witness.Run()
		witness.Output = nil
	}
	return witness.State() != Ended
}

// takeBack puts back the rows of the snapshot, and reports whether it could. No session of a client may be open.
func (u *Unflushed) takeBack() bool {
	defer u.Flush()
	s := u.server
	// A prepared transaction keeps its locks, and these triggers would take the changes for new ones.
	obstacles := s.Ask(`select 1 from pg_catalog.pg_prepared_xacts
		union all select 1 from pg_catalog.pg_trigger where tgenabled in ('A', 'R')`)
	if len(obstacles) > 0 || !u.witnessed() {
		return false
	}
	requests := [][]byte{query("begin;" + asReplica + portableText)}
	for _, row := range s.Ask(`select ` + qualifiedName + `, (select pg_catalog.string_agg(pg_catalog.quote_ident(attname), ', ' order by attnum)
			from pg_catalog.pg_attribute where attrelid = oid and attnum > 0 and not attisdropped and attgenerated = '')
		from pg_catalog.pg_class where relkind = 'r' and relpersistence = 'p' and oid >= ` + firstUserOID + ` order by oid`) {
		table, columns := row[0], row[1]
		// No new row can have the place of one that the snapshot sees, so the places tell the rows apart.
		places := "select ctid from only " + table
		before, now := s.witness.ask(places), s.Ask(places)
		added, removed := without(now, before), without(before, now)
		if len(added) > 0 {
			requests = append(requests, query("delete from only "+table+amongPlaces(added)))
		}
		if len(removed) > 0 {
			rows := s.witness.copyOut("(select " + columns + " from only " + table + amongPlaces(removed) + ")")
			requests = append(requests, copyIn(table, rows)...)
		}
	}
	// An old row may violate a constraint that is NOT VALID. Then the commit rolls all of this back.
	_, err := s.adminSession().exchange(append(requests, query("commit"))...)
	return err == nil
}

// without returns the places in the rows of one result that are not in those of another.
func without(rows, except [][]string) (places []string) {
	excepted := make(map[string]bool, len(except))
	for _, row := range except {
		excepted[row[0]] = true
	}
	for _, row := range rows {
		if !excepted[row[0]] {
			places = append(places, row[0])
		}
	}
	return places
}

func amongPlaces(places []string) string {
	return ` where ctid = any('{"` + strings.Join(places, `","`) + `"}')`
}
