package pgserver

import (
	"fmt"
	"time"
)

// The real server neither crashes nor restarts in a run. This file gives its data the state that recovery would leave.

// Start says that the server starts now, as sessions can ask.
func (s *Server) Start(now time.Time) {
	s.page.started, s.page.computed, s.page.crashed = now.UnixMicro(), 0, 0
}

// Crash says that the backends that are ended from now until [Server.Start] have been cut off.
func (s *Server) Crash() { s.page.crashed = 1 }

// A Loss says what a crash does to sequences.
type Loss int

// A sequence writes to the log only once for 32 values, and recovery sets it to the last of those.
const (
	KeepsSequences Loss = iota // a checkpoint has just saved them
	SkipsValues                // the usual case
	RepeatsValues              // also, a record is lost if no transaction has ended since
	KindsOfLoss
)

// Recover does what the recovery after a crash does that sessions can see. None may be open. Lost, which may be nil, are
// the commits that the disk does not have. It reports whether it has taken them back, and which sequences have changed.
func (s *Server) Recover(lost *Unflushed, loss Loss) (tookBack bool, changes []SequenceChange) {
	current, err := s.readSequences()
	s.fail(err)
	logged := current
	if lost != nil && lost.takeBack() {
		tookBack, logged, loss = true, lost.sequences, max(loss, SkipsValues)
	}
	sql := s.resetUnlogged()
	for i, q := range logged {
		change := q.afterCrash(loss)
		if loss != KeepsSequences && i < len(current) && change.Next != current[i].next() {
			change.Was = current[i].next()
			changes = append(changes, change)
			sql += change.statement
		} else if i < len(current) {
			sql += current[i].checkpoint()
		}
	}
	if s.own { // a shared server needs its counters, and its runs don't read them
		sql += "select pg_catalog.pg_stat_reset();"
	}
	s.Ask(asReplica + sql)
	return tookBack, changes
}

// ShutDownCleanly does what the checkpoint of a shutdown does: a later crash skips no value that was logged before it.
func (s *Server) ShutDownCleanly() {
	sequences, err := s.readSequences()
	s.fail(err)
	sql := ""
	for _, q := range sequences {
		sql += q.checkpoint()
	}
	s.Ask(sql)
}

// resetUnlogged returns the statements that empty unlogged tables and restart unlogged sequences. TRUNCATE would count as
// a change of the catalog.
func (s *Server) resetUnlogged() (sql string) {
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
