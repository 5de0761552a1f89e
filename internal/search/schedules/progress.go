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
}

// A Finding is what is known about a failure before it is shrunk.
type Finding struct {
	Test     string
	Seed     uint64
	Headline string
}

// Progress may be called while the search runs.
func (s *Search) Progress() Progress {
	s.failing.Lock()
	defer s.failing.Unlock()
	shrinking := slices.Sorted(maps.Values(s.unsettled))
	return Progress{
		Tests: s.tests.Load(), Done: s.done.Load(), Failures: s.failures.Load() + int64(len(shrinking)),
		Runs: s.runs.Load(), Shrinking: shrinking, Found: slices.Clone(s.found),
	}
}

// announce makes it known that a test has failed, since its report can take minutes.
func (s *Search) announce(t *Test, failed *result) {
	s.failing.Lock()
	defer s.failing.Unlock()
	name := failed.blamed()
	s.unsettled[t] = name
	s.found = append(s.found, Finding{name, failed.Seed, failed.headline()})
}

// withdraw ends what announce has begun.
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
		return
	}
	if s.FailFast && s.failures.Load() > 0 {
		t.Failure, t.LeftOut = nil, "-failfast has ended the search"
		return
	}
	t.LeftOut, t.Output = "", ""
	s.failures.Add(1)
	if s.Failed != nil {
		s.Failed(t)
	}
}
