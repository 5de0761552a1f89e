//go:build linux

package raft

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestCrashesOfPrograms(t *testing.T) {
	run(t, cluster{faults: "crash", repair: true, programs: true}.world)
}

// BenchmarkPrograms measures the CPU time of runs whose servers are binaries, beside that of the same seeds with machines
// in the test's process. An operation is 20 seeds of each.
func BenchmarkPrograms(b *testing.B) {
	const seeds = 20
	for _, faults := range []string{"crash", "network"} {
		b.Run(faults, func(b *testing.B) {
			var used [2]time.Duration
			measure := func(i int, seeds uint64) {
				s := runner.Unwrap(scenarios.New("raft", cluster{faults: faults, repair: true, programs: i == 1}.world))
				before, release := cpuTime(b), child.Keep()
				for seed := range seeds {
					if _, err := s.Run(b.Context(), runner.Config{Seed: seed}); err != nil {
						b.Fatal(err)
					}
				}
				release() // the time of a child counts when it has ended
				used[i] += cpuTime(b) - before
			}
			measure(0, seeds) // finds the package variables that machines change
			measure(1, 1)     // builds the binary
			used = [2]time.Duration{}
			for b.Loop() {
				measure(0, seeds)
				measure(1, seeds)
			}
			b.ReportMetric(used[0].Seconds()*1000/seeds/float64(b.N), "machines-cpu-ms/run")
			b.ReportMetric(used[1].Seconds()*1000/seeds/float64(b.N), "programs-cpu-ms/run")
			b.ReportMetric(float64(used[1])/float64(used[0]), "ratio")
		})
	}
}

// cpuTime returns the user and system time of this process, and of its children that have ended.
func cpuTime(t testing.TB) (total time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var usage syscall.Rusage
		if err := syscall.Getrusage(who, &usage); err != nil {
			t.Fatal(err)
		}
		total += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	return total
}

// family returns the number of children of this process, the bytes of memory that it and they use, and its descriptors.
func family(t *testing.T) (children int, memory uint64, descriptors int) {
	files, _ := filepath.Glob("/proc/[0-9]*/status")
	for _, file := range files {
		text, _ := os.ReadFile(file) // the process may have ended
		if !strings.Contains(string(text), fmt.Sprintf("\nPPid:\t%d\n", os.Getpid())) {
			continue
		}
		var kilobytes uint64
		_, resident, _ := strings.Cut(string(text), "\nVmRSS:")
		if _, err := fmt.Sscan(resident, &kilobytes); err != nil {
			t.Errorf("%s is of a child that has ended, but was not collected", file)
		}
		children, memory = children+1, memory+kilobytes<<10
	}
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	open, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Fatal(err)
	}
	return children, memory + stats.HeapAlloc + stats.StackInuse, len(open)
}

func TestManyStarts(t *testing.T) {
	const starts, looks = 10_000, 10
	s := runner.Unwrap(scenarios.New("starts", func(w *sim.World) scenarios.Setup {
		for _, name := range servers {
			id := w.Program(name, sim.Command{Package: "./server", Args: settings{repair: true}.arguments(name)})
			for i := range 9 {
				w.At(time.Duration(i+1)*300*time.Millisecond, func() { w.Crash(id); w.Restart(id) })
			}
		}
		return scenarios.Setup{Faults: "calm", Span: 3 * time.Second}
	}))
	others, _, _ := family(t) // an earlier search has started the shell that prints a node's last words
	release := child.Keep()
	defer release()
	var used []uint64
	firstDescriptors := 0
	for seed, done := uint64(0), 0; done < starts; seed++ {
		r, err := s.Run(t.Context(), runner.Config{Seed: seed})
		if err != nil || len(r.Violations) > 0 {
			t.Fatalf("seed %d: %v, %v", seed, r, err)
		}
		for _, n := range host.Of(r.World).Children().Starts() {
			done += n
		}
		if done >= (len(used)+1)*starts/looks {
			children, memory, descriptors := family(t)
			t.Logf("%d starts: %d children, %d MB, %d descriptors", done, children, memory>>20, descriptors)
			if used = append(used, memory); len(used) == 1 {
				firstDescriptors = descriptors
			}
			if children > others+len(servers) || descriptors > firstDescriptors+10 {
				t.Errorf("processes or descriptors pile up")
			}
		}
	}
	// The heap of a child goes up and down with its collections, so this compares the peaks.
	if early, late := slices.Max(used[:looks/2]), slices.Max(used[looks/2:]); late > early*3/2 {
		t.Errorf("memory has grown from %d to %d MB", early>>20, late>>20)
	}
	release()
	children, _, _ := family(t)
	if children > others {
		t.Errorf("%d processes are left", children-others)
	}
}
