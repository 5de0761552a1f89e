//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"log"
	"os"
	"runtime"
	"sync"
	"testing"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// busy is a program with goroutines that are blocked in all ways.
func busy() {
	var mu sync.Mutex
	var group sync.WaitGroup
	group.Add(1)
	condition := sync.NewCond(new(sync.Mutex))
	mu.Lock()
	for range 3 {
		go mu.Lock()
		go group.Wait()
		go time.Sleep(time.Hour)
		go func() {
			condition.L.Lock()
			condition.Wait()
		}()
		go func() {
			defer panic("not reached")
			select {
			case <-make(chan int):
			case <-time.After(time.Hour):
			}
		}()
	}
	file, err := os.Create("/tmp/log")
	if err != nil {
		log.Fatal(err)
	}
	for {
		if _, err := file.Write(make([]byte, 1000)); err != nil {
			log.Fatal(err)
		}
		time.Sleep(time.Millisecond)
	}
}

func TestCrashesLeaveNothingInMemory(t *testing.T) {
	const crashes = 10_000
	w := sim.NewWorld(sim.Options{Choices: choice.Seed(1), EventLimit: 100 * crashes})
	defer w.Close()
	server := w.Machine("server", busy)
	used := func() (int, uint64) {
		runtime.GC()
		runtime.GC() // the first one leaves the stacks of ended goroutines in caches
		var stats runtime.MemStats
		runtime.ReadMemStats(&stats)
		return runtime.NumGoroutine(), stats.HeapInuse + stats.StackInuse
	}
	var goroutines int
	var memory uint64
	for i := range crashes {
		if i == crashes/10 {
			goroutines, memory = used()
		}
		if !w.RunFor(10 * time.Millisecond) {
			t.Fatal(w.Violations())
		}
		w.Crash(server)
		w.Restart(server)
	}
	g, m := used()
	t.Logf("after %d crashes: %d goroutines, %d KB; after %d crashes: %d goroutines, %d KB", crashes/10, goroutines, memory>>10, crashes, g, m>>10)
	if g > goroutines+20 || m > memory+4<<20 {
		t.Error("crashes leave something in memory")
	}
}

// BenchmarkLog measures a run of a program that appends to a file and syncs it 300 times, while its machine
// crashes twice. The floor is the program without a simulation, on the real disk of this machine.
func BenchmarkLog(b *testing.B) {
	for b.Loop() {
		w := sim.NewWorld(sim.Options{Choices: choice.Seed(1)})
		server := w.Machine("server", func() { appendLog("/tmp/log") })
		for i := range 2 {
			w.At(time.Duration(i+1)*100*time.Millisecond, func() {
				w.Crash(server)
				w.Restart(server)
			})
		}
		w.RunFor(time.Second)
		w.Close()
	}
}

func BenchmarkLogFloor(b *testing.B) {
	path := b.TempDir() + "/log"
	for b.Loop() {
		appendLog(path)
		os.Remove(path)
	}
}

// appendLog appends to a file until it has 300 entries.
func appendLog(path string) {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o666)
	if err != nil {
		log.Fatal(err)
	}
	defer file.Close()
	for {
		info, err := file.Stat()
		if err != nil {
			log.Fatal(err)
		}
		if info.Size() >= 300*100 {
			return
		}
		if _, err := fmt.Fprintf(file, "%099d\n", info.Size()); err != nil {
			log.Fatal(err)
		}
		if err := file.Sync(); err != nil {
			log.Fatal(err)
		}
		time.Sleep(time.Millisecond)
	}
}
