package wal_test

import (
	"slices"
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

// The first process halts because its sync fails. The second one finds the record in the page cache. Then the power fails.
func TestWhatOpenReadsAfterAFailedSyncIsDurable(t *testing.T) {
	healthy := storage.Conditions{Lose: choice.Always}
	w := sim.NewWorld(sim.Options{Disk: healthy})
	defer w.Close()
	var found []int
	id := w.Serve("a", func(p *sim.Process) {
		log, records, err := wal.Open(p.Disk(), "log")
		if err != nil {
			t.Errorf("at %v: %v", w.Now(), err)
			return
		}
		found = append(found, len(records))
		if len(found) == 1 {
			w.Disk(p.ID()).SetConditions(storage.Conditions{Lose: choice.Always, SyncFailure: choice.Always})
			log.Append([]byte("record"))
			err := log.Sync()
			w.Disk(p.ID()).SetConditions(healthy)
			p.Halt(err)
		}
	})
	w.At(5*time.Second, func() { w.Crash(id); w.Restart(id) })
	w.RunFor(time.Minute)
	if !slices.Equal(found, []int{0, 1, 1}) {
		t.Errorf("the three processes find %v records, want none, and then one twice", found)
	}
}

func TestLoadSyncsTheDirectory(t *testing.T) {
	w := sim.NewWorld(sim.Options{Disk: storage.Conditions{SyncLatency: storage.Latency{Min: time.Second}}})
	defer w.Close()
	var took time.Duration
	w.Serve("a", func(p *sim.Process) {
		_, _ = wal.Load(p.Disk(), "file")
		took = w.Now()
	})
	w.RunFor(time.Minute)
	if took != time.Second {
		t.Errorf("Load has taken %v of virtual time, want that of one sync", took)
	}
}
