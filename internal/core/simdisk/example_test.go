package simdisk_test

import (
	"fmt"
	"time"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A machine is a host that adds up the latencies of its disk.
type machine struct{ spent time.Duration }

func (m *machine) Spend(d time.Duration) { m.spent += d }

// A crash loses the write that was not synced.
func Example() {
	d := simdisk.New(choice.Seed(1), "node 1", &machine{})
	d.SetConditions(storage.Conditions{Lose: choice.Always})
	f, _ := d.Create("log")
	_ = d.SyncDir()
	_, _ = f.Write([]byte("synced "))
	_ = f.Sync()
	_, _ = f.Write([]byte("not synced"))
	d.Crash()
	f, _ = d.Open("log")
	data := make([]byte, 32)
	n, _ := f.ReadAt(data, 0)
	fmt.Printf("%q\n", data[:n])
	// Output: "synced "
}
