//seedbed:allow it runs a real server

package pgserver

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// prepared is the time at which the database is made: a day before the clocks of a world start.
var prepared = time.Date(2019, 12, 31, 0, 0, 0, 0, time.UTC)

// A Server is a real server with its database. One run uses it at a time.
type Server struct {
	Config
	installation
	compiler []string

	key    key
	home   *home
	memory []byte
	page   *page
	slots  []slot
	saved  *snapshot
	start  *contents // of the database, when a run begins

	ctx        context.Context // of the run
	postmaster *exec.Cmd       // nil while the server is down
	ended      chan struct{}
	backends   []*Backend // by slot; nil for a free one
	spare      []*Backend // whose sessions have ended, the latest last
	admin      *Backend
	witness    *Backend // see [Unflushed]
	forks      int32
	runs       int     // since the server has started
	own        bool    // the run has a server that no other run has used, and a new backend for each session
	causes     []Cause // why
	err        error   // after which the server is of no use
}

// newServer makes a database, and leaves its server running.
func newServer(ctx context.Context, c Config, k key) (_ *Server, err error) {
	s := &Server{Config: c, key: k, ctx: ctx}
	if s.installation, err = findInstallation(); err != nil {
		return nil, err
	}
	if s.compiler, err = findCompiler(); err != nil {
		return nil, err
	}
	if s.home, err = newHome(); err != nil {
		return nil, err
	}
	for _, step := range []func() error{
		s.compileShim, s.mapPage, s.initialize, s.boot, s.migrate, s.saveContents,
	} {
		if err := step(); err != nil {
			s.remove()
			return nil, err
		}
	}
	return s, nil
}

func (s *Server) mapPage() error {
	file, err := os.OpenFile(s.home.path("page"), os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer file.Close()
	slots := s.Config.backends()
	if _, err := file.Write(make([]byte, pageSize(slots))); err != nil {
		return err
	}
	if s.memory, err = mapFile(file, pageSize(slots)); err != nil {
		return err
	}
	s.page, s.slots = pageIn(s.memory, slots)
	s.page.ignoredTimeout.Store(s.statisticsTimeout())
	s.page.version = int32(s.major)
	return file.Chown(s.home.uid, s.home.gid)
}

func (s *Server) initialize() error {
	data := s.home.path("data")
	if err := errors.Join(os.Mkdir(data, 0o700), os.Chown(data, s.home.uid, s.home.gid)); err != nil {
		return err
	}
	return s.runWithUserName(s.home.command(s.ctx, true, filepath.Join(s.dir, "initdb"), "--pgdata="+data, "--auth=trust",
		"--username="+s.User, "--no-sync", "--no-locale", "--encoding=UTF8", "--wal-segsize=1"))
}

// boot starts the server, and waits until it accepts connections.
func (s *Server) boot() error {
	clear(s.slots)
	s.page.used.Store(0)
	s.page.offered.Store(0)
	s.resetClock()
	s.backends, s.forks, s.runs = make([]*Backend, len(s.slots)), 0, 0
	log, err := os.Create(s.home.path("log"))
	if err != nil {
		return err
	}
	defer log.Close()
	args := append([]string{"-D", s.home.path("data")}, s.flags(s.major)...)
	cmd := s.home.command(context.Background(), true, filepath.Join(s.dir, "postgres"), args...)
	cmd.Env = append(cmd.Env, "LD_PRELOAD="+s.home.path("shim.so"), "SEEDBED_INTERNAL_PAGE="+s.home.path("page"))
	cmd.Stderr = log
	if s.ended, err = s.home.start(cmd); err != nil {
		return err
	}
	s.postmaster = cmd
	for limit := time.After(time.Minute); ; {
		if status, _ := os.ReadFile(s.home.path("data/postmaster.pid")); bytes.Contains(status, []byte("\nready")) {
			break
		}
		select {
		case <-s.ended:
			return fmt.Errorf("the server does not start: %s", s.log())
		case <-limit:
			return fmt.Errorf("the server has not started within a minute: %s", s.log())
		case <-s.ctx.Done():
			return s.ctx.Err()
		case <-time.After(time.Millisecond):
		}
	}
	if strings.Contains(s.log(), "LD_PRELOAD") {
		return fmt.Errorf("%s\nIf %s is mounted with noexec, set TMPDIR to another directory", s.log(), tempDir())
	}
	return nil
}

// log returns the end of what the server has printed.
func (s *Server) log() string {
	text, _ := os.ReadFile(s.home.path("log"))
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	return strings.Join(lines[max(0, len(lines)-8):], "\n")
}

// shutDown ends the server: cleanly with SIGINT, or at once with SIGQUIT.
func (s *Server) shutDown(signal syscall.Signal) {
	if s.postmaster != nil {
		_ = s.postmaster.Process.Signal(signal) // it may have ended
		<-s.ended
	}
	for _, b := range s.backends {
		if b != nil {
			b.forget()
		}
	}
	s.postmaster, s.admin, s.witness = nil, nil, nil
}

// migrate makes the database and its schema. The sessions of psql and Migrate don't take turns.
func (s *Server) migrate() error {
	setup := "select 1;"
	if s.Password != "" {
		setup += fmt.Sprintf("alter role current_user password %s;", quoteText(s.Password))
	}
	if s.Database != "postgres" {
		setup += fmt.Sprintf(`create database "%s";`, strings.ReplaceAll(s.Database, `"`, `""`))
	}
	if err := s.psql("postgres", Script{"making the database", setup}); err != nil {
		return err
	}
	for _, script := range s.Migrations {
		if err := s.psql(s.Database, script); err != nil {
			return err
		}
	}
	if s.Simulate != nil {
		if err := s.simulate(); err != nil {
			return fmt.Errorf("Options.MigrateWith: %w", err)
		}
	}
	if s.Schema != "" {
		if err := s.psql(s.Database, Script{"Options.Schema", s.Schema}); err != nil {
			return err
		}
	}
	if s.Migrate != nil {
		if err := s.Migrate(s.url(s.Database)); err != nil {
			return fmt.Errorf("Options.Migrate: %w", err)
		}
	}
	if err := s.TakeRefusal(); err != nil {
		return fmt.Errorf("a migration has caught an error: %w", err)
	}
	s.Migrate, s.Simulate = nil, nil // the server outlives its test
	return nil
}

// simulate lends the server to a world that migrates it.
func (s *Server) simulate() error {
	s.own, s.start = true, new(contents)
	err := s.Simulate(s)
	s.own = false
	return cmp.Or(err, s.err)
}

func (s *Server) url(database string) string {
	query := url.Values{"host": {s.home.socketDir()}, "port": {"5432"}, "sslmode": {"disable"}}
	u := url.URL{Scheme: "postgres", User: url.User(s.User), Path: "/" + database, RawQuery: query.Encode()}
	return u.String()
}

// psql runs a script with the program of that name, which knows the dumps of pg_dump, and the lines of errors.
func (s *Server) psql(database string, script Script) error {
	cmd := s.home.command(s.ctx, false, filepath.Join(s.dir, "psql"), "--no-psqlrc", "--quiet", "--no-password",
		"--set=ON_ERROR_STOP=1", "--file=-", "--dbname="+s.url(database))
	cmd.Env = append(cmd.Env, "PGCLIENTENCODING=UTF8", "PGOPTIONS=-c client_min_messages=error")
	cmd.Stdin = strings.NewReader(script.Text)
	err := s.home.run(cmd)
	if err == nil {
		return nil
	}
	if _, message, found := strings.Cut(err.Error(), "psql:<stdin>"); found {
		return errors.New(script.Name + strings.ReplaceAll(message, "psql:<stdin>", script.Name))
	}
	return fmt.Errorf("%s: %w", script.Name, err)
}

func quoteText(text string) string {
	return "E'" + strings.NewReplacer(`'`, `''`, `\`, `\\`).Replace(text) + "'"
}

// remove ends the server for good.
func (s *Server) remove() {
	s.shutDown(syscall.SIGQUIT)
	s.home.remove()
	if s.memory != nil {
		unmap(s.memory)
	}
}

// Version returns that of PostgreSQL, such as "15.18".
func (s *Server) Version() string { return s.version }

// SetClock sets what backends see of the time from their next turn on.
func (s *Server) SetClock(wall time.Time, elapsed time.Duration) {
	s.page.wall.Store(wall.UnixMicro())
	s.page.monotonic.Store(monotonicOrigin + elapsed.Microseconds())
}

// resetClock sets the clocks for what happens between runs.
func (s *Server) resetClock() {
	s.SetClock(prepared, 0)
	s.page.computed = 0
}

// Ahead returns by how much the work of the backends has put the server's clock ahead of what SetClock has said.
func (s *Server) Ahead() time.Duration {
	return time.Duration(max(s.page.computed-s.page.monotonic.Load(), 0)) * time.Microsecond
}

// monotonicOrigin keeps the monotonic clock from 0, which means "no time".
const monotonicOrigin = 1_000_000

// Definitions returns how many statements of sessions have changed the schema, or tried to.
func (s *Server) Definitions() uint64 { return s.page.definitions }

// TakeRefusal returns an error if the server has refused SQL that would act on the real computer, since the last call.
func (s *Server) TakeRefusal() error {
	if s.page.refused[0] == 0 {
		return nil
	}
	what := string(text(s.page.refused[:]))
	s.page.refused[0] = 0
	return fmt.Errorf("the simulation refuses %s, which would act on the real computer. Leave it out of the test, or do that "+
		"work in a program", what)
}

// Err returns why the server is of no use any more. All its backends then count as ended.
func (s *Server) Err() error { return s.err }

func (s *Server) fail(err error) {
	if s.err == nil {
		s.err = err
	}
}
