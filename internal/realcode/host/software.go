package host

import (
	"errors"
	"maps"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/realcode/seeded"
)

// A software is the [life.Software] of an actor that runs real code.
type software struct{ *actor }

// Stop implements [life.Software].
func (s software) Stop(grace time.Duration) { s.stop(grace, s.host.fullGrace) }

// HasLostData implements [life.Software].
func (s software) HasLostData() bool { return s.lives != nil && s.lives.Damaged }

// Snapshot implements [life.Software]. The files of a command are copied only once, so a machine whose disk is put back
// must also forget those that came later.
func (s software) Snapshot() (restore func()) {
	var installer *Command
	var installed map[string]*seeded.File
	if s.lives != nil {
		installer, installed = s.lives.installer, maps.Clone(s.lives.installed)
	}
	return func() {
		if s.lives != nil {
			s.lives.installer, s.lives.installed = installer, installed
		}
	}
}

// State implements [life.Software]. A program counts as waiting only if its goroutines wait for a mutex.
func (s software) State() life.State {
	state := life.State{Ended: s.endedWell()}
	if program, ok := s.program.(interface{ blocked() string }); ok {
		state.Waiting = program.blocked()
	}
	return state
}

// Threads implements [life.Software].
func (s software) Threads() []life.Wait { return s.host.BlockedGoroutines(int(s.ID())) }

var errExitedWell = errors.New("exit status 0")

// noteDeath records the ending of an actor with software that goes down.
func (a *actor) noteDeath(died engine.Event) {
	ending := a.server.EndingOf(died)
	exit, ofProgram := ending.Err.(exitError)
	switch {
	case ofProgram && a.unhealthy != nil:
		ending.How, ending.Err = life.ByExit, a.unhealthy
	case ofProgram && exit.error == errExitedWell:
		ending.Err = nil
	case ofProgram && exit.Error() == "signal: killed":
		ending.How, ending.Err = life.ByKill, nil
	}
	a.noteEnding(ending)
}

// noteEnding is also called for a program that exits with 0, although its server stays up until something stops it.
func (a *actor) noteEnding(e life.Ending) {
	ofTool := a.tool != nil && a.tool.running
	if ofTool {
		a.toolEnded(e.How, e.Err)
	}
	if ofTool && e.How != life.ByCrash {
		a.server.SkipEnding()
	} else {
		a.server.NoteEnding(e)
	}
	if a.server.StopEnds > 0 {
		a.server.StopEnds = min(a.server.StopEnds, a.host.Now())
		a.host.Notify()
	}
}
