package store

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/gofrs/flock"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
)

// A SavedHunt is the progress of a hunt in a directory. It survives any interruption, even a crash of the computer:
//
//	hunt.json      the configuration of the hunt
//	results.jsonl  one line for each failure, and at intervals the number of runs
//	lock           locked while a hunt uses the directory
//
// The exported fields are what the directory had when it was opened. Adding results does not change them.
type SavedHunt struct {
	Runs      uint64
	Failures  []Failure
	Unknown   []uint64 // seeds whose verdict is unknown
	Undecided string   // why the first of them is
	Basis     judge.Basis
	Covered   judge.Tally       // of the sessions that came to their last checkpoint
	MadeBy    map[string]uint64 // the number of runs by the hash of the program; version 1 has only ""

	path    string // of results.jsonl
	lock    *flock.Flock
	results *os.File
	err     error // the first of writing results
}

// A Failure is a run that violates a property.
type Failure struct {
	runspec.RunSpec
	AfterRuns  uint64               `json:"afterRuns"` // number of runs up to and including this one
	Violations []checkers.Violation `json:"violations"`
	Hash       sim.Hash             `json:"traceHash"`
	Stuck      bool                 `json:"stuck,omitempty"` // the run did not end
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

	Runs        *uint64 `json:"runs,omitempty"`    // total number so far
	Program     string  `json:"program,omitempty"` // that made the runs since the line before; version 1 has none
	judge.Basis         // of all runs so far

	Session *judge.Tally `json:"session,omitempty"` // of the runs since the hunt was last opened
}

// OpenHunt opens the saved hunt in dir, or creates it. It returns an error if dir has a different hunt, or if another
// process is using it.
func OpenHunt(dir string, h HuntSpec) (*SavedHunt, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	s := &SavedHunt{path: filepath.Join(dir, resultsName), lock: flock.New(filepath.Join(dir, lockName))}
	locked, err := s.lock.TryLock()
	if err != nil {
		return nil, err
	}
	if !locked {
		return nil, fmt.Errorf("%s: in use by another hunt: wait until it has finished, or choose another directory", dir)
	}
	if err := s.open(filepath.Join(dir, huntName), h); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func (s *SavedHunt) open(path string, h HuntSpec) error {
	now := sessionConfig{Version: sessionVersion, HuntSpec: h}
	saved, err := readConfig(path, &now)
	if err != nil {
		return err
	}
	if err := s.load(&now.HuntSpec); err != nil {
		return err
	}
	if s.Basis.Ignored > 0 && now.Ignore != saved.Ignore && !strings.HasPrefix(now.Ignore, saved.Ignore+"|") {
		return fmt.Errorf("%s: --ignore %q has hidden the failures of %s so far: give the same pattern, "+
			"or append others to it with |, or choose another directory",
			path, saved.Ignore, prose.Count(int(s.Basis.Ignored), "run"))
	}
	if saved.Version != now.Version || saved.Ignore != now.Ignore {
		return writeConfig(path, &now)
	}
	return nil
}

// Close releases the directory.
func (s *SavedHunt) Close() error {
	var err error
	if s.results != nil {
		err = s.results.Close()
	}
	return errors.Join(err, s.lock.Unlock())
}

// load reads the results. It removes those after the last saved number of runs, since
// these runs will be repeated, and a last line that is incomplete. This needs no space on
// the disk, which may still be full.
func (s *SavedHunt) load(h *HuntSpec) error {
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
func (s *SavedHunt) read(results io.Reader, h *HuntSpec) (counted int64, err error) {
	in := bufio.NewReader(results)
	var failures []Failure
	var unknown []uint64
	read, undecided := int64(0), ""
	s.MadeBy = make(map[string]uint64)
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
				f.Scenario, f.Mistake = h.Scenario, h.Mistake
			}
			failures = append(failures, *r.Failure)
		case r.Unknown != nil:
			unknown, undecided = append(unknown, *r.Unknown), cmp.Or(undecided, r.Reason)
		case r.Runs != nil:
			s.MadeBy[r.Program] += *r.Runs - min(s.Runs, *r.Runs)
			s.Runs, s.Failures, s.Unknown, counted = *r.Runs, failures, unknown, read
			s.Basis, s.Undecided = r.Basis, undecided
			if len(unknown) > 0 && undecided == "" { // version 1 has such seeds without a reason
				s.Undecided = "an earlier session could not decide it"
			}
			if r.Session != nil {
				s.Covered.Add(r.Session)
			}
		default:
			return 0, fmt.Errorf(`line %d: want a "failure" with violations, "unknown", or "runs"`, line)
		}
	}
}

// write appends a line. After an error it writes nothing more, so that only the
// last line can be incomplete.
func (s *SavedHunt) write(line resultLine) {
	if s.err != nil {
		return
	}
	text, err := json.Marshal(line)
	if err == nil {
		text = redact.JSON(text, "failure") // the names of situations and checks may have secrets, but a failure must replay
		_, err = s.results.Write(append(text, '\n'))
	}
	s.err = err
}

// AddFailure appends a failure. It counts only after the next [SavedHunt.Checkpoint].
func (s *SavedHunt) AddFailure(f Failure) { s.write(resultLine{Failure: new(f.Redacted())}) }

// AddUnknown likewise appends a seed whose verdict is unknown. Only the first needs a reason.
func (s *SavedHunt) AddUnknown(seed uint64, why string) {
	s.write(resultLine{Unknown: &seed, Reason: redact.Text(why)})
}

// Checkpoint records the runs that a program has made since the hunt was opened. Their situations and faults take too much
// room for a line that is written each second, so only the last checkpoint has those.
func (s *SavedHunt) Checkpoint(program string, made *judge.Tally, last bool) {
	line := resultLine{Runs: new(s.Runs + made.Runs), Program: program, Basis: s.Basis}
	line.Basis.Add(&made.Basis)
	if last {
		line.Session = made
	}
	s.write(line)
}

// Err returns the first error of adding to the hunt.
func (s *SavedHunt) Err() error { return s.err }
