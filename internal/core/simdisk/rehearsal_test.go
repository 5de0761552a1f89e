package simdisk

import (
	"fmt"
	"maps"
	"testing"
	"time"

	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// filesOf returns the contents of all files of a disk.
func filesOf(d *Disk) map[string]string {
	files := make(map[string]string)
	for _, name := range d.root.Names() {
		data := make([]byte, d.root.entries[name].size)
		d.root.entries[name].data.read(data, 0)
		files[name] = string(data)
	}
	return files
}

// useAtRandom makes some operations, of which syncs may fail. It calls between after each.
func useAtRandom(seed choice.Seed, between func(*Disk)) *Disk {
	var now time.Duration
	d, draw := New(seed, "disk", instant{}), choice.NewStream(seed, "test", "operations")
	d.clock = func() time.Duration { return now }
	d.SetConditions(storage.Conditions{Lose: choice.Always, SyncFailure: 10 * choice.Percent})
	for i := range 40 {
		now += time.Duration(draw.N(4)) * time.Second
		name, other := fmt.Sprint(draw.N(3)), fmt.Sprint(draw.N(3))
		file, err := d.Open(name)
		switch operation := draw.N(9); {
		case err != nil || operation == 0:
			_, _ = d.Create(name)
		case operation <= 2:
			_, _ = file.Write(fmt.Appendf(nil, "%0*d", int(draw.N(700)), i))
		case operation == 3:
			_, _ = file.WriteAt(fmt.Append(nil, i), int64(draw.N(100_000)))
		case operation == 4:
			_ = file.Truncate(int64(draw.N(1000)))
		case operation == 5:
			_ = d.Rename(name, other)
		case operation == 6:
			_ = d.SyncDir()
		default:
			_ = file.Sync()
		}
		between(d)
	}
	return d
}

func TestCopyAfterCrashIsWhatACrashLeaves(t *testing.T) {
	lossy := 0
	for seed := range choice.Seed(200) {
		var copied map[string]string
		rehearsed := useAtRandom(seed, func(d *Disk) { copied = filesOf(d.AfterCrash()) })
		untouched := useAtRandom(seed, func(*Disk) {})
		before := filesOf(untouched)
		if !maps.Equal(filesOf(rehearsed), before) {
			t.Fatalf("seed %d: the copies have changed the disk", seed)
		}
		for _, d := range []*Disk{rehearsed, untouched} {
			d.source = choice.Zero{}
			d.subjects = make(map[string]*subject)
			d.moves++
			d.Crash()
			if !maps.Equal(filesOf(d), copied) {
				t.Fatalf("seed %d: a crash leaves other files than the copy has", seed)
			}
		}
		if !maps.Equal(before, copied) {
			lossy++
		}
	}
	if lossy < 100 {
		t.Errorf("only %d crashes have lost something", lossy)
	}
}

func TestOnlyTheLastSyncedWriteRots(t *testing.T) {
	for seed := range choice.Seed(50) {
		d := New(seed, "disk", instant{})
		d.SetConditions(storage.Conditions{LastWriteRot: choice.Always})
		file, _ := d.Create("log")
		for _, record := range []string{"first", "second"} {
			_, _ = file.Write([]byte(record))
			_ = file.Sync()
		}
		_, _ = file.Write([]byte("third"))
		data, _ := storage.ReadAll(file)
		again, _ := storage.ReadAll(file)
		if string(data[:5]) != "first" || string(data[5:11]) == "second" || string(data[11:]) != "third" ||
			string(again) != string(data) || !d.Corrupt() {
			t.Fatalf("seed %d: read %q, and then %q", seed, data, again)
		}
	}
}
