package postgres

import (
	"errors"
	"fmt"
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/realcode/pgserver"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
)

// A Database is a PostgreSQL server in one run.
type Database struct {
	version, identity string // of the server, which is gone after the run

	world   *host.Host
	id      sim.NodeID
	address address
	server  *pgserver.Server // nil when the world is closed
	node    *node            // its latest life

	borrowed bool // the server is being migrated, and belongs to another world
	rebuilt  bool // the world was built a second time for that, so the run must be repeated

	boots    uint64
	sessions []*session    // in the order of their connections
	begun    int           // sessions that have had a backend
	numbers  map[int32]int // of the latest session of each backend, by its process ID
	logins   logins
	refused  bool // the run has ended as unknown

	log         log
	unsimulated []string // what the run has used of the real computer

	faults     faults
	invariants []invariant
	unchecked  bool // they have not been checked since the last commit
}

// Add adds a server to a world, and starts it. The URL is the one that its clients use, such as
// "postgres://shop:secret@postgres:5432/shop". Its host is the name of the server, and its user is a superuser who owns
// the database. Without a password, none is asked for. Parameters of the URL are ignored.
//
// If the server can't be started, the run ends with an error that says why.
func Add(w *sim.World, url string, o Options) *Database {
	d := newDatabase(host.Of((*engine.World)(w)))
	d.world.Prepare(func() error {
		if err := d.prepare(url, &o); err != nil {
			return fmt.Errorf("postgres: %w", err)
		}
		return nil
	})
	d.addNode()
	return d
}

func newDatabase(w *host.Host) *Database { return &Database{world: w, numbers: make(map[int32]int)} }

func (d *Database) addNode() {
	d.id = (*sim.World)(d.world.World).AddNode(d.address.host, func() sim.Node { return &node{Database: d} })
	d.world.SetDatabase(int(d.id), hosted{d})
}

func (d *Database) prepare(url string, o *Options) (err error) {
	if d.address, err = parseURL(url); err != nil {
		return err
	}
	if slices.ContainsFunc(d.world.Servers(), func(id sim.NodeID) bool { return d.world.Name(id) == d.address.host }) {
		return fmt.Errorf("the world has a server called %s already: want another host in the URL", d.address.host)
	}
	config, err := o.config(d.address, surroundings.Of(d.world.World).Origin)
	if err != nil {
		return err
	}
	m, inMigration := d.world.Purpose().(*migration)
	switch {
	case inMigration:
		err = m.join(d, config, o)
	case o.MigrateWith.Package != "":
		err = d.acquireMigrated(config, o.MigrateWith)
	default:
		err = d.acquire(config)
	}
	if err == nil {
		d.version, d.identity = d.server.Version(), d.server.Identity()
	}
	return err
}

func (d *Database) acquire(config pgserver.Config) (err error) {
	d.server, err = pgserver.Acquire(d.world.Context(), config) //seedbed:allow each run finds the same database
	return err
}

// ID returns the address of the server, for plans and scripts.
func (d *Database) ID() sim.NodeID { return d.id }

// A hosted implements [host.Database].
type hosted struct{ *Database }

// Version implements [host.Database].
func (d hosted) Version() string { return d.version }

// Identity implements [host.Database].
func (d hosted) Identity() string { return d.identity }

// Dump implements [host.Database].
func (d hosted) Dump() ([]byte, error) {
	if d.server == nil {
		return nil, errors.New("its server has not started")
	}
	d.endBackends() // they may hold locks
	return d.server.Dump()
}

// Snapshot implements [host.Database].
func (d hosted) Snapshot() (restore func()) {
	d.server.SetClock(d.world.Clock(int(d.id)))
	restoreRows := d.server.Snapshot()
	if restoreRows == nil {
		return nil
	}
	return func() {
		d.cutOff() // a crash leaves that to the next start
		d.log.flush()
		restoreRows()
	}
}

// Close implements [host.Database].
func (d hosted) Close() (again bool) {
	if d.server == nil {
		return false
	}
	if d.borrowed || !d.server.Own() { // otherwise it is restarted anyway
		d.endBackends()
		d.log.flush()
	}
	server := d.server
	d.server, d.sessions = nil, nil
	if d.borrowed {
		return false
	}
	return server.Release() || d.rebuilt
}

var errClosed = errors.New("the world is closed")

// endBackends ends all sessions at once, as a crash does. Those that wait end first, and none of them may run before
// all have their signal: it would get the locks of another one, and could commit.
func (d *Database) endBackends() {
	for _, s := range d.sessions {
		if s.backend != nil && !s.atRest() {
			s.backend.Signal(sigterm)
		}
	}
	for _, busy := range []bool{true, false} {
		for _, s := range d.sessions {
			if s.backend != nil && s.atRest() != busy {
				d.endBackend(s)
			}
		}
	}
}

// endBackend rolls back what a session has not committed, and gives up its backend.
func (d *Database) endBackend(s *session) {
	// A notification that waits for the end of a listener's transaction names the process that has sent it.
	delayed := slices.ContainsFunc(d.sessions, func(other *session) bool {
		return other != s && other.listens && other.backend != nil && !(other.atRest() && other.status == 'I')
	})
	if s.atRest() && !delayed {
		d.server.Finish(s.backend, s.status != 'I')
	} else {
		s.backend.End()
	}
	s.backend, s.over = nil, true
}

// checkServer ends the run as unknown if the real server is of no use any more.
func (d *Database) checkServer(during string) {
	if err := d.server.Err(); err != nil && d.world.Context().Err() == nil {
		d.refuse(err.Error() + during)
	}
}

// refuse ends the run as unknown.
func (d *Database) refuse(why string) {
	if !d.refused {
		d.refused = true
		d.world.Unsupported("postgres", "%s: %s", d.address.host, why)
	}
}
