package pgserver

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// contents are what a run starts with, as far as that can be put back without a restart: rows and sequences.
type contents struct {
	tables    []table
	sequences string // the statement that sets them
	counting  string // the query for the changes of the catalog, and then of each table
	counts    [][]string
	verifiers map[string]string
	logged    uint64 // where the log was at the last checkpoint
	firstXID  int64  // on a server that has just started
	laterXID  int64  // in this run
}

type table struct {
	oid, name string
	rows      []byte     // as messages for COPY
	relations []relation // nil unless its files are put back, and not its rows
}

// firstUserOID is FirstNormalObjectId.
const firstUserOID = "16384"

// saveContents remembers the rows and sequences, and saves the files of the server.
func (s *Server) saveContents() (err error) {
	s.resetClock()
	c := &contents{verifiers: s.verifiers()}
	s.start = c
	catalog := c.readRows(s)
	var oids []string
	for _, t := range c.tables {
		oids = append(oids, t.oid)
	}
	const changes = `pg_stat_get_tuples_inserted(o) + pg_stat_get_tuples_updated(o) + pg_stat_get_tuples_deleted(o)`
	c.counting = fmt.Sprintf(`select sum(%[1]s) from unnest('{%[2]s}'::oid[]) o; select %[1]s from unnest('{%[3]s}'::oid[]) o`,
		changes, strings.Join(catalog, ","), strings.Join(oids, ","))
	// Rows then lie where later runs will find them. If they can't be put back, each run starts the server again.
	causes := s.causesInSchema()
	if len(causes) == 0 {
		causes = s.causesInRows()
	}
	if len(causes) > 0 {
		setNeedsOwn(s.key, causes)
	}
	c.findRelations(s)
	s.adminSession().End()
	if s.witness != nil { // the shutdown would wait for it
		s.witness.End()
	}
	if s.err != nil {
		return s.err
	}
	postmaster := s.postmaster
	if s.shutDown(syscall.SIGINT); !postmaster.ProcessState.Success() {
		return fmt.Errorf("the server has not shut down cleanly: %s", s.log())
	}
	s.saved, err = s.home.save()
	return err
}

// readRows fills in the tables and sequences, and returns the IDs of the tables of the catalog.
func (c *contents) readRows(s *Server) (catalog []string) {
	var sequences []string
	for _, row := range s.Ask(`select oid, ` + qualifiedName + `, relkind, oid >= ` + firstUserOID + `
		from pg_catalog.pg_class where relkind in ('r', 'S') and relpersistence <> 't' order by oid`) {
		switch oid, name := row[0], row[1]; {
		case row[3] == "f":
			catalog = append(catalog, oid)
		case row[2] == "r":
			c.tables = append(c.tables, table{oid: oid, name: name, rows: s.adminSession().copyOut(name)})
		default:
			for _, state := range s.Ask("select last_value, is_called from " + name) {
				sequences = append(sequences, fmt.Sprintf("(%s, '%s'::int8, '%s'::bool)", oid, state[0], state[1]))
			}
		}
	}
	if len(sequences) > 0 {
		c.sequences = "select pg_catalog.count(pg_catalog.setval(o, v, c)) from (values " +
			strings.Join(sequences, ", ") + ") s (o, v, c);"
	}
	return catalog
}

// resetEstimates empties all tables, so that the planner's estimates are those that reloading a table leaves as they are.
// If it fails, it has changed nothing.
func (c *contents) resetEstimates(s *Server) error {
	if len(c.tables) == 0 {
		return nil
	}
	var names []string
	var requests [][]byte
	for _, t := range c.tables {
		names = append(names, "only "+t.name)
		requests = append(requests, copyIn(t.name, t.rows)...)
	}
	// The rows are put back in the same transaction, to see that this is possible before any are lost.
	begin := query("begin;" + asReplica + portableText + "truncate " + strings.Join(names, ", ") + " cascade")
	_, err := s.adminSession().exchange(slices.Concat([][]byte{begin}, requests, [][]byte{query("commit")})...)
	return err
}

// reload empties some tables, and puts their rows back. It also sets all sequences. It leaves the catalog as it is, so
// that a run may read that without a server of its own.
func (c *contents) reload(s *Server, tables []table) error {
	requests := [][]byte{query("begin;" + asReplica + portableText + c.sequences)}
	for _, t := range tables {
		requests = append(requests, query("load 'seedbed empty "+t.oid+"'"))
		if len(t.rows) > 0 {
			requests = append(requests, copyIn(t.name, t.rows)...)
		}
	}
	_, err := s.adminSession().exchange(append(requests, query("commit"), query(flushStatistics))...)
	return err
}

// noteStart notes the state from which a run begins.
func (s *Server) noteStart() {
	c := s.start
	rows := s.Ask("select pg_catalog.pg_snapshot_xmax(pg_catalog.pg_current_snapshot()), " + endOfLog + ";" + c.counting)
	if len(rows) == 0 {
		return
	}
	c.laterXID, _ = strconv.ParseInt(rows[0][0], 10, 64)
	s.page.flushed, _ = strconv.ParseUint(rows[0][1], 10, 64)
	c.counts = rows[1:]
	if s.runs == 0 {
		c.firstXID, c.logged = c.laterXID, s.page.flushed
	}
	const longestLog = 16 << 20
	if s.page.flushed-c.logged > longestLog {
		s.Ask("checkpoint")
		c.logged = s.page.flushed
	}
}

const endOfLog = "pg_catalog.pg_current_wal_insert_lsn() - '0/0'"

// RepeatableXID returns the ID that a transaction would have on a server that no other run has used.
func (s *Server) RepeatableXID(xid int64) int64 { return xid - s.start.laterXID + s.start.firstXID }

// undo undoes the changes of a run whose sessions have ended. It reports false if the run has changed the catalog, even
// in a transaction that was rolled back.
func (s *Server) undo() bool {
	c := s.start
	s.resetClock()
	s.Ask(flushStatistics)
	counts := s.Ask(c.counting)
	if s.err != nil {
		return true
	}
	if counts[0][0] != c.counts[0][0] {
		return false
	}
	var changed []table
	var large []relation
	for i, t := range c.tables {
		switch {
		case counts[1+i][0] == c.counts[1+i][0]:
		case t.relations != nil:
			large = append(large, t.relations...)
		default:
			changed = append(changed, t)
		}
	}
	if err := errors.Join(s.copyBack(large), c.reload(s, changed)); err != nil {
		s.fail(fmt.Errorf("restoring the rows: %w", err))
	}
	return true
}
