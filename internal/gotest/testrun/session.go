package testrun

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/gotest/schedules"
)

// A Session is what the command test shares with the processes that run the tests of single
// packages. Go test knows only "ok" and "FAIL". So these processes fail only if a test does, and leave
// all other results in a directory.
type Session struct {
	Start string // the directory of the command, to which the paths in messages are relative
	Options

	directory string
}

// Options are the settings of a search.
type Options struct {
	Timeout  time.Duration // that of go test; below 0 for none
	For      time.Duration // the time for all packages together; 0 for no limit
	Packages int           // how many share that time
	Parallel int           // how many of them go test runs at once

	Leaks, IgnoreLeaks, KeepGoing bool // see [schedules.Search]
	SkipPlain                     bool // no test runs in real time
	Verbose                       bool // the user has set -v
}

// A Result is what go test can't tell about a package.
type Result struct {
	Package string // its import path
	Code    int    // the exit code that it deserves
	Counts
	Notes []string // to print at the end, since go test hides the output of a package that passes
	Table []Row    // of a search that keeps going
}

const (
	endFile     = "end.json"
	stopFile    = "interrupted"
	sessionFile = "session.json"
	resultFile  = "result.json"
	commandLink = "seedbed-command" // to this program, for test binaries with saved schedules: see package overlay
)

// NewSession creates the directory of a session, which the caller must close.
func NewSession(options Options) (s *Session, err error) {
	s = &Session{Options: options}
	if s.Start, err = os.Getwd(); err != nil {
		return nil, err
	}
	if s.directory, err = os.MkdirTemp("", "seedbed-test-*"); err != nil {
		return nil, err
	}
	if s.directory, err = filepath.Abs(s.directory); err != nil {
		return nil, err
	}
	program, err := os.Executable()
	if err == nil {
		err = os.Symlink(program, filepath.Join(s.directory, commandLink))
	}
	return s, errors.Join(err, jsonfile.Write(filepath.Join(s.directory, sessionFile), s))
}

// Close removes the directory of the session.
func (s *Session) Close() error { return os.RemoveAll(s.directory) }

// Setting returns the entry for the environment of go test with which its children find the session.
func (s *Session) Setting() string { return schedules.DirectoryVariable + "=" + s.directory }

// Interrupt ends the work on all packages. Go test passes no signal on, and only that of a terminal reaches them anyway.
func (s *Session) Interrupt() error {
	return os.WriteFile(filepath.Join(s.directory, stopFile), nil, 0o666)
}

// untilInterrupted returns a context that [Session.Interrupt] cancels from another process.
func (s *Session) untilInterrupted(ctx context.Context) (limited context.Context, release func()) {
	limited, cancel := context.WithCancel(ctx)
	stop := progress.Every(250*time.Millisecond, func() {
		if _, err := os.Stat(filepath.Join(s.directory, stopFile)); err == nil {
			cancel()
		}
	})
	return limited, func() {
		stop()
		cancel()
	}
}

// joinSession returns the session that the environment names. Tests don't inherit it.
func joinSession() (*Session, error) {
	s := &Session{directory: os.Getenv(schedules.DirectoryVariable)}
	if s.directory == "" {
		return nil, fmt.Errorf("%s is for the command test", Command)
	}
	return s, errors.Join(os.Unsetenv(schedules.DirectoryVariable),
		jsonfile.Read(filepath.Join(s.directory, sessionFile), s))
}

// relative returns a path in the current directory as the user of the command would write it.
func (s *Session) relative(path string) string {
	if absolute, err := filepath.Abs(path); err == nil {
		if relative, err := filepath.Rel(s.Start, absolute); err == nil {
			return relative
		}
	}
	return path
}

// Results returns those of the packages that have ended, sorted by their import paths.
func (s *Session) Results() ([]Result, error) {
	var all []Result
	for _, directory := range s.packages() {
		var r Result
		if err := jsonfile.Read(filepath.Join(directory, resultFile), &r); err == nil {
			all = append(all, r)
		} else if !errors.Is(err, os.ErrNotExist) {
			return nil, err
		}
	}
	slices.SortFunc(all, func(a, b Result) int { return strings.Compare(a.Package, b.Package) })
	return all, nil
}

// packages returns the directories of those that have begun.
func (s *Session) packages() (directories []string) {
	entries, _ := os.ReadDir(s.directory) // if it is gone, the packages report that
	for _, entry := range entries {
		if entry.IsDir() {
			directories = append(directories, filepath.Join(s.directory, entry.Name()))
		}
	}
	return directories
}

// share returns when the search of a package that begins now must end, or the zero time. The time counts from the first
// package on, and what one does not need is left to those that follow.
func (s *Session) share() (time.Time, error) {
	if s.For == 0 {
		return time.Time{}, nil
	}
	end, path := time.Now().Add(s.For), filepath.Join(s.directory, endFile)
	own := fmt.Sprint(path, os.Getpid())
	if err := jsonfile.Write(own, end); err != nil {
		return end, err
	}
	if os.Link(own, path) != nil { // another package was first
		if err := jsonfile.Read(path, &end); err != nil {
			return end, err
		}
	}
	waiting := max(s.Packages-len(s.packages()), 0)
	rounds := 1 + (waiting+s.Parallel-1)/s.Parallel
	least := s.For / time.Duration(2*max(s.Packages, 1)) // even if building has used up the time
	return time.Now().Add(max(time.Until(end)/time.Duration(rounds), least)), nil
}

// ExecFlag returns the flag with which go test runs each test binary through this program, which has a name.
func (s *Session) ExecFlag(name string, from, seeds uint64) (string, error) {
	program, err := os.Executable()
	if err != nil {
		return "", err
	}
	word, err := goflags.Quote(program)
	if err != nil {
		link := filepath.Join(s.directory, name)
		if err := os.Symlink(program, link); err != nil {
			return "", err
		}
		word, err = goflags.Quote(link)
	}
	return fmt.Sprintf("-exec=%s %s %d %d", word, Command, from, seeds), err
}
