package cli

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/search/schedules"
)

// A testSession is what the command test shares with the processes that run the tests of single
// packages. Go test knows only "ok" and "FAIL". So these processes fail only if a test does, and leave
// all other results in a directory.
type testSession struct {
	Start   string        // the directory of the command, to which the paths in messages are relative
	Timeout time.Duration // in a search: for the run as with go test

	directory string
}

// A packageResult is what go test can't tell about a package.
type packageResult struct {
	Package  string   // its import path
	Code     int      // the exit code that it deserves
	Searched int      // tests
	LeftOut  int      // of the search
	Notes    []string // to print at the end, since go test hides the output of a package that passes
}

const (
	sessionFile = "session.json"
	resultFile  = "result.json"
	commandLink = "seedbed-command" // to this program, for test binaries with saved schedules: see package overlay
)

// newTestSession creates the directory of a session, which the caller must remove.
func newTestSession(timeout time.Duration) (s *testSession, err error) {
	s = &testSession{Timeout: timeout}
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
	return s, errors.Join(err, storeJSON(filepath.Join(s.directory, sessionFile), s))
}

// joinTestSession returns the session that the environment names. Tests don't inherit it.
func joinTestSession() (*testSession, error) {
	s := &testSession{directory: os.Getenv(schedules.DirectoryVariable)}
	if s.directory == "" {
		return nil, fmt.Errorf("%s is for the command test", searchTests)
	}
	return s, errors.Join(os.Unsetenv(schedules.DirectoryVariable),
		loadJSON(filepath.Join(s.directory, sessionFile), s))
}

func storeJSON(path string, value any) error {
	data, err := json.Marshal(value)
	if err != nil {
		return err
	}
	if err := os.WriteFile(path+".new", data, 0o666); err != nil {
		return err
	}
	return os.Rename(path+".new", path) // another process may be reading
}

func loadJSON(path string, value any) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return json.Unmarshal(data, value)
}

// relative returns a path in the current directory as the user of the command would write it.
func (s *testSession) relative(path string) string {
	if absolute, err := filepath.Abs(path); err == nil {
		if relative, err := filepath.Rel(s.Start, absolute); err == nil {
			return relative
		}
	}
	return path
}

// results returns those of the packages that have ended, sorted by their import paths.
func (s *testSession) results() ([]packageResult, error) {
	entries, err := os.ReadDir(s.directory)
	var all []packageResult
	for _, entry := range entries {
		var r packageResult
		if !entry.IsDir() {
			continue
		}
		if err := loadJSON(filepath.Join(s.directory, entry.Name(), resultFile), &r); err == nil {
			all = append(all, r)
		} else if !errors.Is(err, os.ErrNotExist) {
			return nil, err
		}
	}
	slices.SortFunc(all, func(a, b packageResult) int { return strings.Compare(a.Package, b.Package) })
	return all, err
}

// execFlag returns the flag with which go test runs each test binary through this program.
func (s *testSession) execFlag(search search) (string, error) {
	program, err := os.Executable()
	if err != nil {
		return "", err
	}
	word, err := goWord(program)
	if err != nil {
		link := filepath.Join(s.directory, programName())
		if err := os.Symlink(program, link); err != nil {
			return "", err
		}
		word, err = goWord(link)
	}
	return fmt.Sprintf("-exec=%s %s %d %d", word, searchTests, search.from, search.seeds), err
}

// goWord quotes a word for GOFLAGS or -exec. The go command knows quotes around a word, but no escapes.
func goWord(word string) (string, error) {
	switch {
	case !strings.ContainsAny(word, " \t\r\n"):
		return word, nil
	case !strings.Contains(word, `"`):
		return `"` + word + `"`, nil
	case !strings.Contains(word, "'"):
		return "'" + word + "'", nil
	default:
		return "", fmt.Errorf("%s: the go command can't be given a path with a space and both kinds of quotes", word)
	}
}

// A verdictWriter passes on the output of go test. It corrects the "ok" of a package whose verdict is
// unknown, or that has an error.
type verdictWriter struct {
	out     io.Writer
	session *testSession
	held    []byte // the beginning of a line that may have to be corrected
	inLine  bool   // the beginning of the line has been passed on
}

const okLine = "ok  \t"

func (w *verdictWriter) Write(p []byte) (int, error) {
	for piece := range bytes.Lines(p) {
		w.held = append(w.held, piece...)
		whole := piece[len(piece)-1] == '\n'
		n := min(len(w.held), len(okLine))
		if !w.inLine && string(w.held[:n]) == okLine[:n] {
			if !whole {
				break
			}
			w.held = []byte(w.correct(string(w.held)))
		}
		w.inLine = !whole
		if err := w.flush(); err != nil {
			return 0, err
		}
	}
	return len(p), nil
}

func (w *verdictWriter) flush() error {
	_, err := w.out.Write(w.held)
	w.held = w.held[:0]
	return err
}

func (w *verdictWriter) correct(line string) string {
	words := map[int]string{exitUnknown: "unknown", exitError: "error"}
	results, _ := w.session.results() // the command reports the error at its end
	for _, r := range results {
		if words[r.Code] != "" && strings.HasPrefix(line, okLine+r.Package+"\t") {
			return words[r.Code] + "\t" + strings.TrimPrefix(line, okLine)
		}
	}
	return line
}
