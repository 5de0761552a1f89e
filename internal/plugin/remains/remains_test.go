package remains_test

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/remains"
	"seedbed.example/sim"
	"seedbed.example/storage"
)

func TestLastCrashesAndTheEndAreKept(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	remains.Keep((*engine.World)(w))
	var starts []string
	server := w.Serve("server", func(p *sim.Process) {
		starts = append(starts, "start"+strconv.Itoa(len(starts)))
		if _, err := storage.ReplaceFile(p.Disk(), starts[len(starts)-1], nil); err != nil {
			t.Error(err)
		}
		p.Sleep(time.Hour)
	})
	for range 4 {
		w.RunFor(time.Second)
		w.Crash(server)
		w.Restart(server)
	}
	w.RunFor(time.Second)
	w.Close()

	kept := remains.Of((*engine.World)(w), server)
	if len(kept.Crashes) != 3 {
		t.Fatalf("%d crashes are kept, want the last 3", len(kept.Crashes))
	}
	for i, crash := range kept.Crashes {
		lives := i + 2
		if crash.At != time.Duration(lives)*time.Second || !slices.Equal(crash.Files.Names(), starts[:lives]) {
			t.Errorf("the crash at %v has left %v, want %v", crash.At, crash.Files.Names(), starts[:lives])
		}
	}
	if !slices.Equal(kept.Files.Names(), starts) {
		t.Errorf("in the end there are %v, want %v", kept.Files.Names(), starts)
	}
}
