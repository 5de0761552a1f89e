package wal_test

import (
	"testing"
	"time"

	"seedbed.example/protocols/wal"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// The first process is killed while it syncs the directory, after its rename. Then the power fails.
func TestWhatIsReadAfterAKillIsDurable(t *testing.T) {
	for name, read := range map[string]func(d storage.Disk) bool{
		"Load": func(d storage.Disk) bool { record, _ := wal.Load(d, "file"); return record != nil },
		"Open": func(d storage.Disk) bool { _, records, _ := wal.Open(d, "file"); return len(records) > 0 },
	} {
		disk := storage.Conditions{Lose: choice.Always, SyncLatency: storage.Latency{Min: time.Second}}
		w := sim.NewWorld(sim.Options{Disk: disk})
		var found []bool
		id := w.Serve("a", func(p *sim.Process) {
			if w.Now() == 0 {
				_ = wal.Save(p.Disk(), "file", []byte("record"))
			}
			found = append(found, read(p.Disk()))
		})
		w.At(1500*time.Millisecond, func() { w.Kill(id); w.Restart(id) })
		w.At(5*time.Second, func() { w.Crash(id); w.Restart(id) })
		w.RunFor(time.Minute)
		w.Close()
		if len(found) != 2 || !found[0] || !found[1] {
			t.Errorf("%s found the record after the kill and after the crash: %v", name, found)
		}
	}
}
