//go:build long || slow

package stepshrinker

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

func TestOnlyTheVictimsOfAPlanMayBePaused(t *testing.T) {
	s := runner.New("idle", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "b", "c"} {
			w.Serve(name, func(p *sim.Process) { p.Sleep(sim.MaxTime) })
		}
		return runner.Setup{Workload: runner.Workload{Clients: 2, Client: func(c *runner.Client) { c.Each(func(int) {}) }}}
	})
	for _, test := range []struct {
		fault faults.Fault
		want  []int
	}{
		{faults.Pause{Node: 2}, []int{1, 3}},
		{faults.DiskHang{Node: 1}, []int{2, 3}},
		{faults.Point{Node: 1, Times: 1, Passes: "p", Then: "pause", Nodes: []sim.NodeID{3}, Lasts: faults.Duration(time.Second)}, []int{1, 2}},
		{faults.ClientDeath{Client: "client 1", Operation: 1, Message: 1}, []int{1, 2, 3}},
		{faults.Crash{Nodes: []sim.NodeID{1}}, nil}, // its list has no pauses at all
	} {
		r, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{{At: time.Second, For: time.Second, Fault: test.fault}}})
		if err != nil {
			t.Fatal(err)
		}
		got := neverPaused(r)
		if !slices.Equal(got, test.want) {
			t.Errorf("%v: the servers %v are never paused, want %v", test.fault, got, test.want)
		}
	}
}
