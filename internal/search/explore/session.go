package explore

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/store"
)

// A Session is a hunt that goes on from a saved one, and saves its own progress there.
type Session struct {
	*store.SavedHunt

	program    string // the hash of this one, of the binaries of its world, and see worldHash
	identified bool   // no interruption has left that incomplete

	// Results of the current hunt that have been written.
	failures int
	unknown  int
	saved    time.Time // when the number of runs was last written
}

// OpenSession opens the session in dir, or creates it. It returns an error if
// dir has the session of a different hunt, or if another process is using it.
// Close the session unless you call Run.
func OpenSession(dir string, h *Hunt) (*Session, error) {
	if !h.Divisible() {
		return nil, fmt.Errorf("a hunt with strategy %s cannot be resumed: its next run depends on earlier results", h.Strategy)
	}
	program, err := executor.Program()
	if err != nil {
		return nil, err
	}
	saved, err := store.OpenHunt(dir, h.Define())
	if err != nil {
		return nil, err
	}
	builds, _ := h.Builds(context.Background()) // the hunt reports an error
	if builds != "" {
		program += "+" + builds
	}
	return &Session{SavedHunt: saved, program: program}, nil
}

// Run continues the hunt, saves its results and closes the session. h.Seeds is
// the total, including earlier runs. The report has the failures and unknown
// seeds of all runs; its other fields describe the runs made now. If the results
// can't be saved, the hunt ends, and Run returns both the report and an error.
func (s *Session) Run(ctx context.Context, h Hunt) (*Report, error) {
	defer s.Close()
	s.program += worldHash(ctx, &h)
	s.identified = ctx.Err() == nil
	rest := h.After(s.Runs)
	rest.KeepGoing, rest.resumable = true, true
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
		if s.Err() != nil {
			stop()
		}
		if h.Progress != nil {
			h.Progress(r)
		}
	}
	report, err := rest.Run(ctx)
	if report == nil {
		earlier := newReport(rest)
		earlier.finish(ctx)
		return s.addEarlier(earlier, &h).ifFailed(), err
	}
	s.save(report, 0)
	if s.Err() != nil {
		err = fmt.Errorf("the hunt has ended, because its results can't be saved: %w", s.Err())
	}
	return s.addEarlier(report, &h), err
}

// worldHash identifies what a world takes from outside of the binaries. Only its commands and databases are known in
// full. The trace of the first run stands for whatever else its code reads.
func worldHash(ctx context.Context, h *Hunt) string {
	config := h.Config
	config.Seed = h.From
	result, err := h.executor().Try(ctx, config)
	if err != nil || result.World == nil {
		return "" // the hunt reports an error
	}
	sum := sha256.New()
	fmt.Fprintln(sum, result.Hash, result.Verdict)
	executor.WriteInputs(sum, result)
	return fmt.Sprintf("+%.8x", sum.Sum(nil))
}

// addEarlier adds the results of earlier runs to the report.
func (s *Session) addEarlier(r *Report, h *Hunt) *Report {
	for i := range r.Failures {
		r.Failures[i].AfterRuns += s.Runs
	}
	if s.Undecided != "" { // the file has only the text of the reason
		r.undecided = reason.New(reason.Undecided, s.Undecided)
	}
	if len(s.Failures) > 0 {
		r.repeated = nil // it is no longer the first
	}
	r.Earlier, r.earlier, r.covered = s.Runs, s.Basis, s.Covered
	r.Failures = slices.Concat(s.Failures, r.Failures)
	r.Unknown = slices.Concat(s.Unknown, r.Unknown)
	if !s.identified && s.Runs > 0 {
		r.Doubt(reason.New(reason.Incomplete, "the hunt has ended before it knew whether the earlier runs are those of this build"))
		return r
	}
	if others := s.Runs - s.MadeBy[s.program]; others > 0 {
		text := fmt.Sprintf("another build of this program made %d of the %d runs, and they say nothing about this one",
			others, r.Earlier+r.Runs)
		if h.Seeds > 0 || r.Runs == 0 {
			r.Doubt(reason.New(reason.Incomplete, text+": to run them again, choose another directory"))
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
		s.AddFailure(f)
	}
	for ; s.unknown < len(r.Unknown); s.unknown++ {
		why := ""
		if s.unknown == 0 {
			why = r.undecided.Text
		}
		s.AddUnknown(r.Unknown[s.unknown], why)
	}
	if time.Since(s.saved) >= interval {
		s.Checkpoint(s.program, &r.Tally, interval == 0)
		s.saved = time.Now()
	}
}
