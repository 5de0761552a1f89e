package explore

import (
	"iter"

	"seedbed.example/scenarios"
)

// A scheduler turns the runs that a search chooses into numbered jobs. Between
// two generations it waits until the search has learned from all runs of the
// first, so that the choice of runs does not depend on the speed of workers.
type scheduler struct {
	search    search
	number    uint64 // of the next job
	left      uint64 // jobs that may still be started, if limited
	limited   bool
	running   int // jobs started from which the search has not learned yet
	pull      func() (scenarios.Config, bool)
	stop      func()
	pending   *job // next job, nil until it is known
	exhausted bool // the search has no more runs
}

// newScheduler returns a scheduler of at most limit jobs; 0 means no limit.
func newScheduler(s search, from, limit uint64) *scheduler {
	return &scheduler{search: s, number: from, left: limit, limited: limit > 0, stop: func() {}}
}

// next returns the next job, or nil if none can start now.
func (s *scheduler) next() *job {
	for s.pending == nil && !s.exhausted && !(s.limited && s.left == 0) {
		if s.pull == nil {
			if s.running > 0 {
				return nil
			}
			s.nextGeneration()
			continue
		}
		config, ok := s.pull()
		if !ok {
			s.pull = nil
			continue
		}
		s.pending = &job{s.number, config}
		s.number++
		s.left--
	}
	return s.pending
}

func (s *scheduler) nextGeneration() {
	if g := s.search.generation(); g != nil {
		s.pull, s.stop = iter.Pull(g)
	} else {
		s.exhausted = true
	}
}

// started records that a worker has taken the pending job.
func (s *scheduler) started() {
	s.pending = nil
	s.running++
}

// learn passes the outcome of a job to the search.
func (s *scheduler) learn(o *outcome) {
	s.running--
	s.search.learn(o)
}

// done reports whether all jobs are done and the search has no more.
func (s *scheduler) done() bool { return s.next() == nil && s.running == 0 }
