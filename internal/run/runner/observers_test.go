package runner_test

import (
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A scribe writes each message to a file, and answers before it syncs.
type scribe struct{ env sim.Env }

func (s *scribe) Start(env sim.Env) { s.env = env }

func (s *scribe) Receive(from sim.NodeID, m sim.Message) {
	file, _ := s.env.Disk().Create("notes")
	_, _ = file.Write([]byte("note"))
	s.env.Send(from, m)
	_ = file.Sync()
}

func TestCrashAfterAWriteStopsTheNextSendWhoeverWatches(t *testing.T) {
	s := runner.New("scribe", func(w *sim.World) runner.Setup {
		server := w.AddNode("scribe", func() sim.Node { return new(scribe) })
		w.Go("client", func(p *sim.Process) {
			p.Sleep(time.Second)
			_, err := p.Call(server, "note", time.Second)
			p.Always("the crash comes before the answer", err != nil)
		})
		return runner.Setup{}
	})
	crash := faults.Place{
		Node: 1, Operation: "write", Times: 1, After: true, Then: "crash", Lasts: faults.Duration(time.Millisecond), Strike: true,
	}
	for _, sweep := range []int{0, 1} {
		r := mustRun(t, s, runner.Config{Plan: faults.Plan{{Fault: crash}}, Sweep: sweep})
		if len(r.Violations) > 0 {
			t.Errorf("Sweep %d: %v", sweep, r.Violations)
		}
	}
}
