package explore

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/gofrs/flock"

	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/prose"
)

// A Session is a hunt that can be resumed after any interruption, even a crash
// of the machine. It stores its progress in a directory:
//
//	hunt.json      the configuration of the hunt
//	results.jsonl  one line for each failure, and at intervals the number of runs
//	lock           locked while a hunt uses the directory
type Session struct {
	Runs     uint64    // made before the session was opened
	Failures []Failure // found by these runs
	Unknown  []uint64  // seeds of these runs whose verdict is unknown

	mixed     bool // see [scenarios.Config.Mixed]: a hunt goes on with the default profile that it began with
	basis     Basis
	undecided string            // why the first of Unknown is unknown
	madeBy    map[string]uint64 // number of runs by [Program]
	program   string            // this one
	repeated  uint64            // see repeatUnrecorded
	again     Basis             // of those runs

	path    string // of results.jsonl
	lock    *flock.Flock
	results *os.File
	err     error // first error of writing results

	// Results of the current hunt that have been written.
	failures int
	unknown  int
	saved    time.Time // when the number of runs was last written
}

const (
	huntName    = "hunt.json"
	resultsName = "results.jsonl"
	lockName    = "lock"
)

// A resultLine is a line of results.jsonl. It has exactly one of Failure, Unknown and Runs.
type resultLine struct {
	Failure *Failure `json:"failure,omitempty"`

	Unknown *uint64 `json:"unknown,omitempty"` // seed
	Reason  string  `json:"reason,omitempty"`  // with the first of them

	Runs    *uint64 `json:"runs,omitempty"`    // total number so far
	Program string  `json:"program,omitempty"` // that made the runs since the line before; version 1 has none
	Basis           // of all runs so far
}

// OpenSession opens the session in dir, or creates it. It returns an error if
// dir has the session of a different hunt, or if another process is using it.
// Close the session unless you call Run.
func OpenSession(dir string, h *Hunt) (*Session, error) {
	if !h.Divisible() {
		return nil, fmt.Errorf("a hunt with strategy %s cannot be resumed: its next run depends on earlier results", h.Strategy)
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	s := &Session{path: filepath.Join(dir, resultsName), lock: flock.New(filepath.Join(dir, lockName))}
	switch free, err := s.lock.TryLock(); {
	case err != nil:
		return nil, err
	case !free:
		return nil, fmt.Errorf("%s: in use by another hunt: wait until it has finished, or choose another directory", dir)
	}
	if err := s.open(filepath.Join(dir, huntName), h); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func (s *Session) open(path string, h *Hunt) (err error) {
	if s.program, err = Program(); err != nil {
		return err
	}
	if builds, _ := h.Builds(context.Background()); builds != "" { // the hunt reports an error
		s.program += "+" + builds
	}
	now := sessionConfig{sessionVersion, h.Define()}
	saved, err := readConfig(path, &now)
	if err != nil {
		return err
	}
	s.mixed = saved.Mixed
	if err := s.load(h); err != nil {
		return err
	}
	if s.basis.Ignored > 0 && now.Ignore != saved.Ignore && !strings.HasPrefix(now.Ignore, saved.Ignore+"|") {
		return fmt.Errorf("%s: --ignore %q has hidden the failures of %s so far: give the same pattern, "+
			"or append others to it with |, or choose another directory",
			path, saved.Ignore, prose.Count(int(s.basis.Ignored), "run"))
	}
	if saved.Version != now.Version || saved.Ignore != now.Ignore {
		return writeConfig(path, &now)
	}
	return nil
}

// Close releases the directory.
func (s *Session) Close() error {
	var err error
	if s.results != nil {
		err = s.results.Close()
	}
	return errors.Join(err, s.lock.Unlock())
}

// load reads the results. It removes those after the last saved number of runs, since
// these runs will be repeated, and a last line that is incomplete. This needs no space on
// the disk, which may still be full.
func (s *Session) load(h *Hunt) error {
	file, err := os.OpenFile(s.path, os.O_RDWR|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	s.results = file
	counted, err := s.read(file, h)
	if err != nil {
		return fmt.Errorf("%s: %w", s.path, err)
	}
	if err := file.Truncate(counted); err != nil {
		return err
	}
	_, err = file.Seek(counted, io.SeekStart)
	return err
}

// read reads results up to the last number of runs, which ends after counted bytes.
func (s *Session) read(results io.Reader, h *Hunt) (counted int64, err error) {
	in := bufio.NewReader(results)
	var failures []Failure
	var unknown []uint64
	read, undecided := int64(0), ""
	s.madeBy = make(map[string]uint64)
	for line := 1; ; line++ {
		text, err := in.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return counted, nil
		}
		if err != nil {
			return 0, err
		}
		read += int64(len(text))
		var r resultLine
		if err := json.Unmarshal(text, &r); err != nil {
			return 0, fmt.Errorf("line %d: %w", line, jsonfile.Explain(err))
		}
		switch {
		case r.Failure != nil && len(r.Failure.Violations) > 0:
			if f := r.Failure; f.Scenario == "" { // version 1 leaves out what all runs have in common
				f.Scenario, f.Mistake = h.Scenario.ID, h.Config.Mistake
			}
			failures = append(failures, *r.Failure)
		case r.Unknown != nil:
			unknown, undecided = append(unknown, *r.Unknown), cmp.Or(undecided, r.Reason)
		case r.Runs != nil:
			s.madeBy[r.Program] += *r.Runs - min(s.Runs, *r.Runs)
			s.Runs, s.Failures, s.Unknown, counted = *r.Runs, failures, unknown, read
			s.basis, s.undecided = r.Basis, undecided
		default:
			return 0, fmt.Errorf(`line %d: want a "failure" with violations, "unknown", or "runs"`, line)
		}
	}
}

// Run continues the hunt, saves its results and closes the session. h.Seeds is
// the total, including earlier runs. The report has the failures and unknown
// seeds of all runs; its other fields describe the runs made now. If the results
// can't be saved, the hunt ends, and Run returns both the report and an error.
func (s *Session) Run(ctx context.Context, h Hunt) (*Report, error) {
	defer s.Close()
	h.Config.Mixed = s.mixed
	if err := s.repeatUnrecorded(ctx, h); err != nil {
		return nil, err
	}
	rest := h
	rest.From += s.Runs
	rest.Guarded -= min(rest.Guarded, s.Runs)
	rest.KeepGoing = true
	if h.Seeds > 0 {
		rest.Seeds = h.Seeds - min(s.Runs, h.Seeds)
	}
	if h.Seeds > 0 && rest.Seeds == 0 {
		done := newReport(rest)
		done.finish(ctx)
		return s.addEarlier(done, &h), nil
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	rest.Progress = func(r *Report) {
		s.save(r, time.Second)
		if s.err != nil {
			stop()
		}
		if h.Progress != nil {
			h.Progress(r)
		}
	}
	report, err := rest.Run(ctx)
	if err != nil {
		return nil, err
	}
	s.save(report, 0)
	if s.err != nil {
		err = fmt.Errorf("the hunt has ended, because its results can't be saved: %w", s.err)
	}
	return s.addEarlier(report, &h), err
}

// mostRepeated is the number of runs of format version 1 up to which they are made again.
const mostRepeated = 1000

// repeatUnrecorded makes the runs of format version 1 again if they are few: nothing says which program made them, or
// which failures it ignored. More of them count as those of another build.
func (s *Session) repeatUnrecorded(ctx context.Context, h Hunt) error {
	if h.Seeds, h.KeepGoing, h.Progress = s.madeBy[""], true, nil; h.Seeds == 0 || h.Seeds > mostRepeated {
		return nil
	}
	report, err := h.Run(ctx)
	if err != nil {
		return err
	}
	s.repeated, s.again = report.Runs, report.Basis
	for _, f := range report.Failures {
		at, saved := slices.BinarySearchFunc(s.Failures, f,
			func(a, b Failure) int { return cmp.Compare(a.Seed, b.Seed) })
		if !saved {
			s.Failures = slices.Insert(s.Failures, at, f)
		}
	}
	s.Unknown = slices.Compact(slices.Sorted(slices.Values(slices.Concat(s.Unknown, report.Unknown))))
	s.undecided = cmp.Or(s.undecided, report.undecided)
	return nil
}

// addEarlier adds the results of earlier runs to the report.
func (s *Session) addEarlier(r *Report, h *Hunt) *Report {
	for i := range r.Failures {
		r.Failures[i].AfterRuns += s.Runs
	}
	r.Earlier, r.earlier, r.undecided = s.Runs, s.basis, cmp.Or(s.undecided, r.undecided)
	r.earlier.add(&s.again)
	r.Failures = slices.Concat(s.Failures, r.Failures)
	r.Unknown = slices.Concat(s.Unknown, r.Unknown)
	if s.repeated > 0 {
		r.Notes = append(r.Notes, fmt.Sprintf("An older version of Seedbed saved %s without the program or --ignore, "+
			"so they were made again.", prose.Count(int(s.repeated), "run")))
	}
	if others := s.Runs - s.repeated - s.madeBy[s.program]; others > 0 {
		text := fmt.Sprintf("another build of this program made %d of the %d runs, and they say nothing about this one",
			others, r.Earlier+r.Runs)
		if h.Seeds > 0 || r.Runs == 0 {
			r.Doubt(text + ": to run them again, choose another directory")
		} else { // no seeds were asked for, so the verdict is about those of this build
			r.Notes = append(r.Notes, "The code has changed: "+text+".")
		}
	}
	return r
}

// save writes the results that are new in the report, and the number of runs if
// it was last written at least interval ago. Runs since then are repeated when
// the session is resumed after a crash.
func (s *Session) save(r *Report, interval time.Duration) {
	for ; s.failures < len(r.Failures); s.failures++ {
		f := r.Failures[s.failures]
		f.AfterRuns += s.Runs
		s.write(resultLine{Failure: &f})
	}
	for ; s.unknown < len(r.Unknown); s.unknown++ {
		line := resultLine{Unknown: &r.Unknown[s.unknown]}
		if s.unknown == 0 {
			line.Reason = r.undecided
		}
		s.write(line)
	}
	if time.Since(s.saved) >= interval {
		line := resultLine{Runs: new(s.Runs + r.Runs), Program: s.program, Basis: s.basis}
		line.Basis.add(&r.Basis)
		s.write(line)
		s.saved = time.Now()
	}
}

// write appends a line. After an error it writes nothing more, so that only the
// last line can be incomplete.
func (s *Session) write(line resultLine) {
	if s.err != nil {
		return
	}
	text, err := json.Marshal(line)
	if err == nil {
		_, err = s.results.Write(append(text, '\n'))
	}
	s.err = err
}
