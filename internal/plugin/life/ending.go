package life

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
)

// An Ending says how one start of a server has ended. Package sim has the details.
type Ending struct {
	Began, At time.Duration // when it was started, and when it ended
	How       string
	Err       error
}

// The values of [Ending.How].
const (
	ByStop  = "stop"
	ByExit  = "exit"
	ByKill  = "kill"
	ByCrash = "crash"
)

// EndingOf returns the ending that the event [engine.Died] means for the server.
func (s *Server) EndingOf(died engine.Event) Ending {
	switch {
	case died.Name == string(faultkind.Crash):
		return Ending{At: died.Time, How: ByCrash}
	case died.Name == string(faultkind.Kill):
		return Ending{At: died.Time, How: ByKill}
	case s.actor.Stopping != engine.NotStopping:
		return Ending{At: died.Time, How: ByStop, Err: s.actor.HaltReason}
	default:
		return Ending{At: died.Time, How: ByExit, Err: s.actor.HaltReason}
	}
}

// NoteEnding records that the latest start is over, and fills in [Ending.Began].
func (s *Server) NoteEnding(e Ending) {
	switch {
	case !s.over:
		e.Began = min(s.actor.Booted, e.At)
		s.endings = append(s.endings, e)
	case e.How == ByCrash: // a crash empties the page cache even if the program has ended before
		e.Began = e.At
		s.endings = append(s.endings, e)
	}
	s.over = true
}

// SkipEnding says that the latest start is over, and was none of the server's own code.
func (s *Server) SkipEnding() { s.over = true }

// MayKeepHalting reports whether a node has halted, and has not yet stayed up for long enough to show that it has recovered.
// It is false of programs, whose host judges their exits.
func (s *Server) MayKeepHalting() bool {
	isProgram := s.Software != nil && !s.actor.IsProcess()
	n := len(s.endings)
	if isProgram || n == 0 || s.endings[n-1].How != ByExit {
		return false
	}
	// Most nodes that can't work notice that at once. One that has halted twice in a row may take as long as it did before.
	needed := 300 * time.Millisecond
	if n > 1 && s.endings[n-2].How == ByExit {
		last := s.endings[n-1]
		needed += 2 * (last.At - last.Began)
	}
	return !s.actor.Up || s.actor.World().Now()-s.actor.Booted < needed
}
