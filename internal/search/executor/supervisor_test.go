package executor

import (
	"errors"
	"runtime"
	"strings"
	"testing"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestSupervisedRunThatNeverEndsIsGivenUp(t *testing.T) {
	outside := make(chan struct{})
	defer close(outside)
	err := Executor{StuckAfter: 200 * time.Millisecond}.Supervise(func(s *Supervisor) {
		s.Run(choice.Zero{}, false, false, func(w *sim.World) {
			w.At(0, func() { <-outside }) //seedbed:allow it is meant to get stuck
			w.RunFor(time.Second)
		})
		panic("the search goes on after its test")
	})
	stuck, ok := errors.AsType[*StuckError](err)
	if !ok || !strings.Contains(stuck.Stacks, "supervisor_test.go") || strings.HasPrefix(err.Error(), "seed") {
		t.Errorf("got %v, want the stack of a stuck run without a seed", err)
	}
}

func TestStuckRunHasOnlyItsOwnStack(t *testing.T) {
	outside := make(chan struct{})
	defer close(outside)
	for _, name := range []string{"first", "second"} { // the first is still stuck during the second
		t.Run(name, func(t *testing.T) {
			err := Executor{StuckAfter: 200 * time.Millisecond}.Supervise(func(s *Supervisor) {
				s.Run(choice.Zero{}, false, false, func(w *sim.World) {
					w.Go("client", func(*sim.Process) { <-outside }) //seedbed:allow it is meant to get stuck
					w.RunFor(time.Second)
				})
			})
			if err == nil || strings.Count(err.Error(), "[chan receive") != 1 {
				t.Errorf("want one stack: %v", err)
			}
		})
	}
}

func TestSupervisedSearchSurvivesPanicsAndMayEndItsGoroutine(t *testing.T) {
	var thrown any
	var trace *sim.Trace
	err := Executor{}.Supervise(func(s *Supervisor) {
		func() {
			defer func() { thrown = recover() }()
			s.Run(choice.Zero{}, false, false, func(*sim.World) { panic("falsified") })
		}()
		s.Run(choice.Zero{}, true, false, func(w *sim.World) {
			trace = w.Trace()
			runtime.Goexit()
		})
	})
	if err != nil || thrown != "falsified" || trace == nil {
		t.Errorf("got the error %v, the panic %v and the trace %v", err, thrown, trace)
	}
}
