package sqlite

import (
	"database/sql"
	"fmt"
	"log"
	"strings"
	"sync"
	"testing"
	"time"

	"example.com/standins/recipetest"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestCommitsSurvive(t *testing.T) { simtest.Run(t, 100, world(Open)) }

func TestSameRun(t *testing.T) { simtest.SameRun(t, world(Open), 1) }

func TestCommitsAreLostWithoutFsync(t *testing.T) {
	open := func(path string) (*sql.DB, error) {
		return sql.Open("sqlite", path+"?_txlock=immediate"+
			"&_pragma=busy_timeout(5000)&_pragma=journal_mode(WAL)&_pragma=synchronous(OFF)")
	}
	recipetest.Violated(t, 100, world(open), "^transactions: .*lost")
}

// After a failed fsync, Linux may drop the pages from its cache. If it does so between SQLite's recovery of the log
// and its checkpoint, SQLite copies the old contents into the database.
func TestFailedFsyncsCorrupt(t *testing.T) {
	recipetest.Violated(t, 2000, func(w *sim.World) scenarios.Setup {
		setup := world(Open)(w)
		setup.Without = []string{"bitrot", "misdirect", "unreadable", "syncignored"} // all of "baddisk" but "syncfailure"
		return setup
	}, "^transactions: the database is corrupt")
}

// world has a program whose goroutines move money between two accounts, each on its own connection.
func world(open func(path string) (*sql.DB, error)) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		b := &bank{open: open}
		w.Machine("bank", b.main)
		w.Go("auditor", func(p *sim.Process) {
			p.Sleep(5 * time.Second) // the span of the faults
			for before := b.known; b.known < before+2 && b.violation == nil; {
				p.Sleep(100 * time.Millisecond)
			}
			p.Sometimes("transactions were recovered", b.recovered)
		})
		check := recipetest.Check("transactions", func() error { return b.violation })
		return scenarios.Setup{Without: Without, Check: check}
	}
}

// A bank is what the test remembers across the crashes of the program.
type bank struct {
	open      func(path string) (*sql.DB, error)
	known     int  // the most transfers that were committed or read
	recovered bool // a start has found transfers
	violation error
}

// Each account has a table, and so a page, of its own: a torn transaction would leave them at odds.
const schema = `BEGIN;
	CREATE TABLE IF NOT EXISTS payer AS SELECT 0 AS balance;
	CREATE TABLE IF NOT EXISTS payee AS SELECT 0 AS balance;
	COMMIT`

func (b *bank) main() {
	db, err := b.open("/var/bank.db")
	b.must(err)
	_, err = db.Exec(schema)
	b.must(err)
	var integrity string
	b.must(db.QueryRow("PRAGMA integrity_check").Scan(&integrity))
	if integrity != "ok" {
		b.violation = fmt.Errorf("the database is corrupt: %s", integrity)
	}
	b.audit(db)
	b.recovered = b.recovered || b.known > 0
	var tellers sync.WaitGroup
	for range 2 {
		tellers.Go(func() {
			for range time.Tick(200 * time.Millisecond) {
				b.transfer(db)
				b.audit(db)
			}
		})
	}
	tellers.Wait()
}

func (b *bank) transfer(db *sql.DB) {
	tx, err := db.Begin()
	b.must(err)
	_, err = tx.Exec("UPDATE payer SET balance = balance - 1")
	b.must(err)
	var received int
	b.must(tx.QueryRow("UPDATE payee SET balance = balance + 1 RETURNING balance").Scan(&received))
	b.must(tx.Commit())
	b.known = max(b.known, received)
}

func (b *bank) audit(db *sql.DB) {
	known := b.known
	var paid, received int
	b.must(db.QueryRow("SELECT -payer.balance, payee.balance FROM payer, payee").Scan(&paid, &received))
	if paid != received {
		b.violation = fmt.Errorf("a transfer is torn: %d was paid and %d received", paid, received)
	} else if received < known {
		b.violation = fmt.Errorf("transfers were lost: %d of %d are left", received, known)
	}
	b.known = max(b.known, received)
}

// must ends the program after an error, so that it starts again and recovers the database.
func (b *bank) must(err error) {
	if err == nil {
		return
	}
	if strings.Contains(err.Error(), "malformed") || strings.Contains(err.Error(), "not a database") {
		b.violation = fmt.Errorf("the database is corrupt: %w", err)
	}
	log.Fatal(err)
}
