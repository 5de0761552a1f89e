package sqlite

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"example.com/standins/recipetest"
	"seedbed.example/sim"
)

// idle is a server that does nothing. The scripts open their databases on the client's own machine.
func idle(w *sim.World) sim.NodeID { return w.Machine("idle", func() { select {} }) }

func TestNow(t *testing.T) {
	recipetest.Script(t, idle, func() error {
		db, err := Open("/var/test.db")
		if err != nil {
			return err
		}
		time.Sleep(25 * time.Hour)
		var now string
		if err := db.QueryRow("SELECT datetime('now')").Scan(&now); err != nil || now != "2020-01-02 01:00:01" {
			return fmt.Errorf("got %q, %v, want the time 25 hours and a second after the start", now, err)
		}
		return nil
	})
}

func TestBusyTimeout(t *testing.T) {
	recipetest.Script(t, idle, func() error {
		db, err := Open("/var/test.db")
		if err != nil {
			return err
		}
		holder, err := db.Begin()
		if err != nil {
			return err
		}
		start := time.Now()
		time.AfterFunc(7*time.Second, func() { holder.Rollback() })
		_, err = db.Begin()
		took := time.Since(start).Round(time.Second)
		if !strings.Contains(fmt.Sprint(err), "SQLITE_BUSY") || took != 5*time.Second {
			return fmt.Errorf("got %v after %v, want SQLITE_BUSY after 5s", err, took)
		}
		_, err = db.Begin()
		if took := time.Since(start).Round(time.Second); err != nil || took != 7*time.Second {
			return fmt.Errorf("got %v after %v, want the lock when its holder ends, after 7s", err, took)
		}
		return nil
	})
}
