package executor

import (
	"context"

	"seedbed.example/internal/base/console"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A Supervisor makes the runs of a search that must call them on its own stack. Rapid does: it tells failures apart by
// the stacks of their panics. So the whole search has a goroutine that the watchdog can leave behind, and not each run.
type Supervisor struct {
	origin   string
	begun    chan *watchdog
	released chan struct{} // gets a value after each run that has ended in time
}

// Supervise calls search, and waits until it returns or ends its goroutine. If one of its runs does not end, Supervise
// returns a [StuckError], and the search makes no further run.
func (e Executor) Supervise(search func(*Supervisor)) error {
	defer KeepProcesses()()
	s := &Supervisor{origin: surroundings.NewOrigin(), begun: make(chan *watchdog), released: make(chan struct{})}
	go func() {
		defer close(s.begun)
		search(s)
	}()
	for dog := range s.begun {
		dog.stuckAfter = e.stuckAfter()
		err := dog.await(context.Background())
		dog.output.End()
		if err != nil {
			return err
		}
		s.released <- struct{}{}
	}
	return nil
}

// Run gives drive an empty world, and closes that afterwards, even if drive panics. A run that is to be reported has a
// trace, and a new process for each start of a program. Guard is [sim.Options.Guard].
func (s *Supervisor) Run(choices choice.Source, reported, guard bool, drive func(*sim.World)) {
	dog := &watchdog{watch: host.NewWatch(), done: make(chan struct{}), output: console.Divert(reported, 0)}
	s.begun <- dog
	defer func() {
		close(dog.done)
		<-s.released // for ever if the run was given up: its test may have ended by now
	}()

	// Only the search can repeat a run, so machines must be kept apart at the first attempt.
	around := surroundings.Run{AllVariables: true, Origin: s.origin, Watch: dog.watch, Output: dog.output}
	around.Processes.New = reported
	w := (*engine.World)(runner.NewWorld(sim.Options{Choices: choices, Record: reported, Guard: guard}))
	w.UseMonitor(&dog.monitor)
	surroundings.Set(w, around)
	watch.Guard(w, false)
	defer w.Close()
	drive((*sim.World)(w))
}
