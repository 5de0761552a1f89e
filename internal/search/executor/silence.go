package executor

import (
	"os"
	"time"

	"seedbed.example/internal/base/usage"
)

// A silence is a time in which a run has had no event. A run that computes is judged by its CPU time, so that honest work
// on a crowded computer is not ended. A run that waits uses next to none, and is judged by the real time.
type silence struct {
	real, computed time.Duration
	self, program  usage.Process // at the last look
}

// add extends the silence until now. Program is the child process for which the run waits, if there is one.
func (s *silence) add(sinceLast time.Duration, program usage.Process) {
	self := usage.Of(os.Getpid())
	s.real += sinceLast
	s.computed += min(self.CPUSince(s.self)+program.CPUSince(s.program), sinceLast) // other runs have other cores
	s.self, s.program = self, program
}

func (s *silence) exceeds(limit time.Duration) bool {
	const leastShare = 50 // even a crowded computer gives a process more than one part in so many
	waits := s.computed < s.real/leastShare
	return s.computed >= limit || s.real >= limit && waits
}
