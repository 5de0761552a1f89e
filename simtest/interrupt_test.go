//seedbed:allow a run sends a real signal, to interrupt the shrink that it is part of

package simtest

import (
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// interruptedTest presses Ctrl-C in each run once its failure has a file.
func interruptedTest(t *testing.T) {
	arrived := make(chan os.Signal, 1)
	signal.Notify(arrived, os.Interrupt)
	self, _ := os.FindProcess(os.Getpid())
	var sending atomic.Bool
	dir := savedDir(t.Name())
	Run(t, 200, func(w *sim.World) scenarios.Setup {
		files, _ := os.ReadDir(dir)
		if len(files) > 0 && sending.CompareAndSwap(false, true) {
			_ = self.Signal(os.Interrupt)
			<-arrived
			sending.Store(false)
		}
		return unsyncedWorld(w)
	})
}

// terminatedTest sends SIGTERM in a run of a search that holds.
func terminatedTest(t *testing.T) {
	arrived := make(chan os.Signal, 1)
	signal.Notify(arrived, syscall.SIGTERM)
	self, _ := os.FindProcess(os.Getpid())
	var runs atomic.Int64
	Run(t, 1e9, func(w *sim.World) scenarios.Setup {
		if runs.Add(1) == 100 {
			_ = self.Signal(syscall.SIGTERM)
			<-arrived
		}
		return registerWorld(w, true)
	})
}

// endlessReportTest never ends a run that is recorded, as the one for the report is.
func endlessReportTest(t *testing.T) {
	Run(t, 200, func(w *sim.World) scenarios.Setup {
		if w.Trace() != nil {
			select {}
		}
		return unsyncedWorld(w)
	})
}

// lateBugWorld always panics in one function, but in few runs with another message.
func lateBugWorld(w *sim.World) scenarios.Setup {
	w.Go("client", func(p *sim.Process) {
		if p.Rand("bug").N(400) == 200 {
			panic("rare")
		}
		panic("frequent")
	})
	return scenarios.Setup{Faults: "calm"}
}
