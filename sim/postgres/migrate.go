package postgres

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/clock"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/pgserver"
	"seedbed.example/internal/guest/pgwire"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// These are the virtual times of [Options.MigrateWith].
const (
	quietTime        = 5 * time.Second  // without a change of the schema, after which a program has finished
	longestMigration = 10 * time.Minute // after which it has failed
	migrationGrace   = 30 * time.Second // for its shutdown
)

// migrateWith runs a program against a new server, in a world of their own. The database keeps what it commits.
func (d *Database) migrateWith(program sim.Command, server *pgserver.Server) error {
	program.Stdout = nil // which is for the runs
	return friend.Of(d.world).Aside(migrationChoices{}, func(w *sim.World) error {
		m := migration{Database: newDatabase(w)}
		m.address, m.server = d.address, server
		m.addNode()
		defer func() {
			m.endBackends()
			m.log.flush()
			m.server = nil // so that the end of this world does not release it
		}()
		m.program = w.Program(d.address.host+"-migration", program)
		for _, id := range w.Servers() { // what it writes is then in the past of each run
			w.AdjustClock(id, func(c *clock.Clock, now time.Duration) { c.Jump(now, -24*time.Hour) })
		}
		return m.run()
	})
}

// migrationChoices are benign, as those of a shrunk run are. But their random numbers are others, or such a run would draw
// the same UUIDs as the migration.
type migrationChoices struct{}

// Choose implements [choice.Source].
func (migrationChoices) Choose(topic *choice.Topic, index, n uint64) uint64 {
	if topic.Domain == "machine random" || strings.HasSuffix(topic.Subject, " "+saltTopic) {
		return choice.Seed(golden).Choose(topic, index, n)
	}
	return 0
}

// A migration is the run of [Options.MigrateWith].
type migration struct {
	*Database
	program sim.NodeID
}

func (m *migration) run() error {
	w := m.world
	running := func() bool { return len(w.Endings(m.program)) == 0 }
	var definitions uint64
	var changed time.Duration
	for running() && w.Now() < changed+quietTime && len(w.Violations()) == 0 {
		if err := cmp.Or(w.Context().Err(), m.server.Err()); err != nil {
			return err
		}
		if w.Now() > longestMigration {
			return m.timedOut()
		}
		w.RunWhile(running, w.Now()+time.Second)
		if m.begun == 0 || m.server.Definitions() != definitions || slices.ContainsFunc(m.sessions, (*session).works) {
			definitions, changed = m.server.Definitions(), w.Now()
		}
	}
	switch {
	case m.begun == 0 && m.loginProblem() != "":
		return errors.New(m.loginProblem())
	case len(w.Violations()) > 0:
		return m.failed(w.Violations()[0].Message)
	case !running() && w.Endings(m.program)[0].Err != nil:
		return m.failed(fmt.Sprintf("%v\n%s", w.Endings(m.program)[0].Err, friend.Of(w).LastOutput(int(m.program))))
	case m.begun == 0:
		return m.timedOut()
	}
	// It may give up a lease, or leave a list of members. Whether it stops well is for the runs to find.
	w.Stop(m.program, migrationGrace)
	w.RunWhile(running, w.Now()+2*migrationGrace)
	return nil
}

// works reports whether a session is in a request or a transaction.
func (s *session) works() bool { return s.backend != nil && !(s.atRest() && s.status == 'I') }

func (m *migration) failed(how string) error {
	return fmt.Errorf("the program has failed: %s\nIt runs without the other servers of the world. If it needs them, give it "+
		"arguments with which it only migrates, or use Options.Migrate", how)
}

func (m *migration) timedOut() error {
	output := friend.Of(m.world).LastOutput(int(m.program))
	if m.begun == 0 {
		return fmt.Errorf("the program has not connected to %s:%d: give it the URL of the database. %s",
			m.address.host, m.address.port, output)
	}
	doing := "changes the schema"
	i := slices.IndexFunc(m.sessions, (*session).works)
	if i >= 0 {
		doing = "is in a request or a transaction, whose last statement is " + pgwire.OneLine(m.sessions[i].sql)
	}
	return fmt.Errorf("after %v the program still %s: give it arguments with which it only migrates. %s",
		longestMigration, doing, output)
}
