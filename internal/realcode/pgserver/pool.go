//seedbed:allow a run does not depend on which server it gets

package pgserver

import (
	"context"
	"slices"
	"sync"
	"syscall"
)

const (
	// mostIdle limits the servers that wait for another run.
	mostIdle = 3
	// mostRuns limits what a server gathers from run to run, such as the states of transactions.
	mostRuns = 300
)

var pool struct {
	sync.Mutex
	idle     []*Server       // the latest last
	needsOwn map[key][]Cause // the first that were found
}

func setNeedsOwn(k key, causes []Cause) {
	pool.Lock()
	defer pool.Unlock()
	if pool.needsOwn == nil {
		pool.needsOwn = make(map[key][]Cause)
	}
	pool.needsOwn[k] = causes
}

// Acquire returns a server for one run. Its database is as the configuration describes it.
func Acquire(ctx context.Context, c Config) (s *Server, err error) {
	k := c.key()
	pool.Lock()
	if i := slices.IndexFunc(pool.idle, func(s *Server) bool { return s.key == k }); i >= 0 {
		s = pool.idle[i]
		pool.idle = slices.Delete(pool.idle, i, i+1)
	}
	pool.Unlock()
	if s == nil {
		if s, err = newServer(ctx, c, k); err != nil {
			return nil, err
		}
	}
	pool.Lock()
	s.causes = slices.Clone(pool.needsOwn[k])
	pool.Unlock()
	s.ctx, s.own = ctx, len(s.causes) > 0 || c.Temporary
	s.page.needsOwn, s.page.noted = 0, 0
	if s.postmaster == nil || s.own || s.runs >= mostRuns {
		s.shutDown(syscall.SIGQUIT)
		if s.fail(s.saved.restore()); s.err == nil {
			s.fail(s.boot())
		}
	}
	s.noteStart()
	if s.err == nil {
		s.fail(s.renewAdminSession())
	}
	if s.err != nil {
		s.remove()
		return nil, s.err
	}
	s.runs++
	return s, nil
}

// Own reports whether the run has a server that no other run has used.
func (s *Server) Own() bool { return s.own }

// Connects is called with the database of each session. Only the configured one is put back without a restart. But many
// programs first ask the database "postgres" whether theirs exists, and to read there leaves nothing to put back.
func (s *Server) Connects(database string) {
	if database != s.Database && database != "postgres" {
		s.usesOtherDatabase("a connection to", database)
	}
}

// Wrote is called with the database of a session that has written.
func (s *Server) Wrote(database string) {
	if database != s.Database {
		s.usesOtherDatabase("a write to", database)
	}
}

func (s *Server) usesOtherDatabase(how, database string) {
	s.page.needsOwn = 1
	s.addCause(Cause{What: how + " another database", Example: database, Remedy: oneDatabase})
}

// Release ends a run, whose sessions must have ended unless it has its own server. It reports whether the run has
// turned out to need one, and must be repeated.
func (s *Server) Release() (again bool) {
	s.ctx = context.Background() // the end of a hunt is no reason to give up the server
	again = !s.own && (s.page.needsOwn != 0 || !s.undo())
	if again {
		if len(s.Causes()) == 0 {
			s.addCause(Cause{What: "DDL that has failed halfway, or a direct write to pg_catalog", Remedy: migrateOnce})
		}
		setNeedsOwn(s.key, s.Causes())
	}
	if s.err != nil || s.Temporary {
		s.remove()
		return again
	}
	pool.Lock()
	defer pool.Unlock()
	if pool.idle = append(pool.idle, s); len(pool.idle) > mostIdle {
		pool.idle[0].remove()
		pool.idle = slices.Delete(pool.idle, 0, 1)
	}
	return again
}
