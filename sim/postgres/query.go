package postgres

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/realcode/pgserver"
	"seedbed.example/internal/realcode/pgwire"
)

// Query runs one statement for a check, and returns its rows as psql prints them. NULL is "". Arguments are sent as
// text; they can be nil, strings, numbers, booleans, times and bytes.
//
// The query sees what is committed, takes no virtual time, and works while the server is down. It can't write. If it
// would have to wait for a lock, it fails instead. Call it in Setup.Check or Setup.Done, in a function of
// [sim.World.AfterEach] or [sim.World.At], or in a client outside of Run.
func (d *Database) Query(sql string, args ...any) ([][]string, error) {
	_, values, err := d.query(sql, args)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", pgwire.OneLine(sql), err)
	}
	rows := make([][]string, len(values))
	for i, row := range values {
		for _, value := range row {
			rows[i] = append(rows[i], string(value))
		}
	}
	return rows, nil
}

func (d *Database) query(sql string, args []any) (columns []string, rows [][][]byte, err error) {
	if d.server == nil {
		return nil, nil, errClosed
	}
	if d.world.InProgram() {
		return nil, nil, errors.New("Query was called on a machine, which must use a driver: call it outside of Run")
	}
	texts := make([][]byte, len(args))
	for i, arg := range args {
		switch arg := arg.(type) {
		case nil:
		case []byte:
			texts[i] = fmt.Appendf(nil, `\x%x`, arg)
		case time.Time:
			texts[i] = []byte(arg.Format(time.RFC3339Nano))
		default:
			texts[i] = fmt.Append([]byte{}, arg)
		}
	}
	if !d.world.Up(d.id) {
		d.cutOff() // and their locks
	}
	d.server.SetClock(d.world.Clock(int(d.id)))
	columns, rows, err = d.server.Query(sql, texts...)
	if refusal := d.server.TakeRefusal(); refusal != nil {
		d.refuse(fmt.Sprintf("%v.\nThe query of the check was: %s", refusal, pgwire.OneLine(sql)))
	}
	d.checkServer("")
	if d.node != nil && d.signaled() { // the query has waited for a lock, and so may have been in the way of another
		d.node.soon()
	}
	return columns, rows, err
}

// An invariant is a query that must have no rows.
type invariant struct{ what, sql string }

// Never asserts that a query never has a row. It is run after each start and each commit, and a row is a violation:
//
//	db.Never("negative stock", "select item, stock from items where stock < 0")
//
// The explanation of the failure shows the transactions that mention the first value of the first row. If the query
// fails, the verdict is unknown.
func (d *Database) Never(what, sql string) {
	if d.world.Purpose() != nil { // the world of a migration, which has no schema yet
		return
	}
	d.invariants, d.unchecked = append(d.invariants, invariant{what, sql}), true
	d.countCommits(0)
}

// countCommits adds to the evidence of the invariants. Without a commit, they have only seen what the migrations made.
func (d *Database) countCommits(n uint64) {
	if len(d.invariants) > 0 {
		d.world.Examined.Count("Never of "+d.address.host, evidence.Commits, n)
	}
}

// checkInvariants checks them if something was committed.
func (d *Database) checkInvariants() {
	if !d.unchecked || len(d.world.Violations()) > 0 {
		return
	}
	d.unchecked = false
	for _, v := range d.invariants {
		switch columns, rows, err := d.query(v.sql, nil); {
		case errors.Is(err, pgserver.ErrWaits):
			d.unchecked = true
		case err != nil:
			d.refuse(fmt.Sprintf("the query of Never(%q) fails: %v", v.what, err))
		case len(rows) > 0:
			about := ""
			if len(rows[0]) > 0 {
				about = string(rows[0][0])
			}
			d.world.ViolateAbout(about, "postgres", v.what, "%s: %s", v.what, describeRows(columns, rows))
			return
		}
	}
}

// End implements [host.Database]. It also checks the invariants that a lock has kept from being checked.
func (d hosted) End() {
	if d.checkLogins(); d.server == nil || len(d.invariants) == 0 {
		return
	}
	if d.checkInvariants(); d.unchecked && len(d.world.Violations()) == 0 {
		d.endBackends()
		d.checkInvariants()
	}
	if d.unchecked && len(d.world.Violations()) == 0 {
		d.refuse("a query of Never still has to wait when all sessions have ended")
	}
}

func describeRows(columns []string, rows [][][]byte) string {
	const shown = 3
	var texts []string
	for _, row := range rows[:min(len(rows), shown)] {
		var values []string
		for i, value := range row {
			values = append(values, strings.TrimPrefix(columns[i]+" = "+pgwire.Plain(value), "?column? = "))
		}
		texts = append(texts, strings.Join(values, ", "))
	}
	if len(rows) > shown {
		texts = append(texts, fmt.Sprint("and ", len(rows)-shown, " more"))
	}
	return strings.Join(texts, "; ")
}
