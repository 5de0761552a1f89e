package schedules

import (
	"maps"
	"slices"
)

// Progress is how far a search has come.
type Progress struct {
	Tests, Done, Failures, Runs int64

	Shrinking []string  // the tests among the failures whose reports are not ready
	Found     []Finding // in the order in which they were found
	RealTime  bool      // the tests are running as with go test
}

// A Finding is what is known about a failure before it is shrunk.
type Finding struct {
	Test     string
	Seed     uint64
	Headline string
	Path     string // of its schedule; "" if that is not saved

	leak string
}

// Progress may be called while the search runs.
func (s *Search) Progress() Progress {
	s.failing.Lock()
	defer s.failing.Unlock()
	shrinking := slices.Sorted(maps.Values(s.unsettled))
	shrinking = slices.DeleteFunc(shrinking, func(name string) bool { return name == "" })
	return Progress{
		Tests: s.tests.Load(), Done: s.done.Load(), Failures: s.failures.Load() + int64(len(s.unsettled)),
		Runs: s.runs.Load(), Shrinking: shrinking, Found: slices.Clone(s.found), RealTime: s.realTime.Load(),
	}
}

// announce makes it known that a test has failed, since its report can take minutes.
func (s *Search) announce(f *Failure) {
	path := s.offer(f)
	s.failing.Lock()
	defer s.failing.Unlock()
	known := f.Leak != "" && slices.ContainsFunc(s.found, func(other Finding) bool { return other.leak == f.Leak })
	if !known {
		s.found = append(s.found, Finding{f.Test, f.Schedule.Seed, f.Headline, path, f.Leak})
	}
}

// offer has a failure saved whose report is not ready, and returns the path.
func (s *Search) offer(f *Failure) string {
	if s.SaveDraft == nil {
		return ""
	}
	s.failing.Lock()
	defer s.failing.Unlock()
	return s.SaveDraft(f)
}

// noteShrinking counts a failure that is not settled yet. The name is that of its test, or "" once it is shrunk.
func (s *Search) noteShrinking(t *Test, name string) {
	s.failing.Lock()
	defer s.failing.Unlock()
	s.unsettled[t] = name
}

// withdraw ends what noteShrinking has begun.
func (s *Search) withdraw(t *Test) {
	s.failing.Lock()
	defer s.failing.Unlock()
	delete(s.unsettled, t)
}

// settle counts the failure of a test whose search has ended, if it has one.
func (s *Search) settle(t *Test) {
	s.failing.Lock()
	defer s.failing.Unlock()
	delete(s.unsettled, t)
	if t.Failure == nil {
		if t.Unconfirmed != nil && s.Doubted != nil {
			s.Doubted(t)
		}
		return
	}
	if s.failedFast() {
		t.Failure, t.LeftOut = nil, endedByFailFast
		return
	}
	t.LeftOut, t.Output = "", ""
	s.failures.Add(1)
	if s.Failed != nil {
		s.Failed(t)
	}
}
