package sim_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// An appender adds a byte to its file at each start, which takes 10 ms, and then one more. It never syncs them.
type appender struct{ found *[]int64 }

func (a appender) Start(env sim.Env) { appendTwice(env.Disk(), a.found) }

func (appender) Receive(sim.NodeID, sim.Message) {}

func appendTwice(disk storage.Disk, found *[]int64) {
	file, err := disk.Open("log")
	if err != nil {
		file, _ = disk.Create("log")
		_ = disk.SyncDir()
	}
	size, _ := file.Size()
	*found = append(*found, size)
	_, _ = file.Write([]byte{1})
	_, _ = file.Write([]byte{2})
}

func TestKillLeavesThePageCache(t *testing.T) {
	for name, test := range map[string]struct {
		do   func(w *sim.World, id sim.NodeID)
		want []int64 // the sizes that its starts find
	}{
		"kill":              {func(w *sim.World, id sim.NodeID) { w.RunFor(time.Second); w.Kill(id) }, []int64{0, 2}},
		"kill in a handler": {func(w *sim.World, id sim.NodeID) { w.KillAt(25*time.Millisecond, id) }, []int64{0, 1}},
		"canceled": {func(w *sim.World, id sim.NodeID) {
			w.KillAt(time.Second, id)
			(*engine.World)(w).CancelCrashes(id)
		}, []int64{0}},
		"crash while down": {func(w *sim.World, id sim.NodeID) {
			w.KillAt(time.Second, id)
			w.CrashAt(2*time.Second, id)
		}, []int64{0, 0}},
		"crash after the restart": {func(w *sim.World, id sim.NodeID) {
			w.KillAt(time.Second, id)
			w.At(2*time.Second, func() { w.Restart(id) })
			w.CrashAt(3*time.Second, id)
		}, []int64{0, 2, 0}},
		"crash after the writeback": {func(w *sim.World, id sim.NodeID) {
			w.KillAt(time.Second, id)
			w.CrashAt(31*time.Second, id)
		}, []int64{0, 2}},
	} {
		for _, process := range []bool{false, true} {
			disk := storage.Conditions{Lose: choice.Always, WriteLatency: storage.Latency{Min: 10 * time.Millisecond}}
			w := sim.NewWorld(sim.Options{Disk: disk})
			var found []int64
			var id sim.NodeID
			if process {
				id = w.Serve("a", func(p *sim.Process) { appendTwice(p.Disk(), &found); p.Sleep(time.Hour) })
			} else {
				id = w.AddNode("a", func() sim.Node { return appender{&found} })
			}
			test.do(w, id)
			w.RunFor(time.Minute)
			w.Restart(id)
			if !w.RunFor(time.Second) || !slices.Equal(found, test.want) {
				t.Errorf("%s, process %v: found %v, want %v; %v", name, process, found, test.want, w.Violations())
			}
			w.Close()
		}
	}
}

func TestKillCancelsRestart(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	server, boots := bootTimes(w)
	w.RunFor(0)
	w.Kill(server)
	w.Restart(server)
	w.Kill(server)
	w.RunFor(time.Second)
	expect(t, "boots", *boots, []time.Duration{0})
	expect(t, "up", w.Up(server), false)
}
