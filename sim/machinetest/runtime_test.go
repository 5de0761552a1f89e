//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"io"
	"iter"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"runtime/pprof"
	"runtime/trace"
	"strings"
	"syscall"
	"testing"
	"time"

	"seedbed.example/sim"
)

// printed returns the output of a machine.
func printed(t *testing.T, main func()) []string {
	t.Helper()
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID { return w.Machine("m", main) })
	if n := len(lines) - 1; n >= 0 && lines[n] == "the program has ended" {
		return lines[:n]
	}
	return lines
}

// printStatistics prints all that the runtime tells about the process.
func printStatistics() {
	for range 3 {
		go idle()
	}
	runtime.GC()
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	var collections debug.GCStats
	debug.ReadGCStats(&collections)
	fmt.Println(memory, collections, runtime.NumCgoCall())
	var samples []metrics.Sample
	for _, d := range metrics.All() {
		samples = append(samples, metrics.Sample{Name: d.Name})
	}
	metrics.Read(samples)
	for _, s := range samples {
		switch s.Value.Kind() {
		case metrics.KindUint64:
			fmt.Println(s.Name, s.Value.Uint64())
		case metrics.KindFloat64:
			fmt.Println(s.Name, s.Value.Float64())
		default:
			fmt.Println(s.Name, s.Value.Float64Histogram().Counts)
		}
	}
	for _, p := range pprof.Profiles() {
		fmt.Println(p.Name(), p.Count())
		p.WriteTo(os.Stdout, 1)
	}
	pprof.Lookup("goroutine").WriteTo(os.Stdout, 2)
}

func TestStatisticsAreTheSameInEachRun(t *testing.T) {
	first := printed(t, printStatistics)
	stop := make(chan bool)
	defer close(stop)
	for range 10 {
		go func() { <-stop }()
	}
	runtime.GC()
	equal(t, printed(t, printStatistics), first...)
	for _, want := range []string{"/sched/goroutines:goroutines 4", "goroutine 4", "/gc/cycles/total:gc-cycles 1"} {
		if !strings.Contains(strings.Join(first, "\n"), "\n"+want+"\n") {
			t.Errorf("no line %q in\n%s", want, strings.Join(first, "\n"))
		}
	}
}

func TestAMachineCountsItsOwnGoroutines(t *testing.T) {
	equal(t, printed(t, func() {
		done := make(chan bool)
		go func() { <-done }()
		go idle()
		next, stop := iter.Pull(func(yield func(int) bool) { yield(1) })
		next()
		fmt.Println(runtime.NumGoroutine())
		stop()
		close(done)
		time.Sleep(time.Second)
		fmt.Println(runtime.NumGoroutine())
		stacks := make([]byte, 1<<16)
		stacks = stacks[:runtime.Stack(stacks, true)]
		fmt.Printf("%q\n", regexp.MustCompile(`goroutine \d+( \[.*)?`).FindAll(stacks, -1))
	}), "4", "2", `["goroutine 1 [running]:" "goroutine 3 [select (no cases)]:" "goroutine 1"]`)
}

func TestSettingsOfTheRuntimeStayInOneLife(t *testing.T) {
	set := func(n int) string {
		return fmt.Sprint(debug.SetGCPercent(n), debug.SetMemoryLimit(int64(n)), debug.SetMaxThreads(n),
			debug.SetMaxStack(n), runtime.GOMAXPROCS(n), runtime.SetMutexProfileFraction(n))
	}
	real := func() string {
		return fmt.Sprint(debug.SetMemoryLimit(-1), runtime.GOMAXPROCS(0), runtime.SetMutexProfileFraction(-1))
	}
	before := real()
	for range 2 {
		equal(t, printed(t, func() {
			fmt.Println(set(3)) // so few threads and so small a stack would end the real process
			fmt.Println(set(4))
			fmt.Println(pprof.StartCPUProfile(io.Discard))
			pprof.StopCPUProfile()
			fmt.Println(trace.Start(io.Discard))
			trace.Stop()
		}), "100 9223372036854775807 10000 1000000000 1 0", "3 3 3 3 3 3", "a simulated machine has no CPU profile",
			"runtime error: a simulated machine can't be traced")
	}
	equal(t, []string{real()}, before)
}

func TestTheClockOfPackageSyscallIsTheMachines(t *testing.T) {
	equal(t, printed(t, func() {
		var now syscall.Timeval
		syscall.Gettimeofday(&now)
		seconds, _ := syscall.Time(nil)
		fmt.Println(time.Now().Unix()-now.Sec, time.Now().Unix()-int64(seconds))
	}), "0 0")
}

func TestEachMachineHasItsOwnTimeZone(t *testing.T) {
	// A file of version 1 with one zone, which is nine hours ahead.
	tokyo := "TZif" + strings.Repeat("\x00", 32) + "\x00\x00\x00\x01\x00\x00\x00\x04" + "\x00\x00\x7e\x90\x00\x00JST\x00"
	ours := time.Unix(0, 0).String()
	equal(t, printed(t, func() {
		os.WriteFile("/etc/localtime", []byte(tokyo), 0o644)
		fmt.Println(time.Unix(0, 0))
	}), "1970-01-01 09:00:00 +0900 JST")
	equal(t, printed(t, func() { fmt.Println(time.Unix(0, 0)) }), "1970-01-01 00:00:00 +0000 UTC")
	equal(t, []string{time.Unix(0, 0).String()}, ours)
}

func TestTheHostsTimeZoneAndTemporaryDirectoryStayOutside(t *testing.T) {
	show := func() { fmt.Printf("%q %q\n", os.TempDir(), os.Getenv("TZ")) }
	if os.Getenv("TZ") == "Asia/Tokyo" {
		equal(t, printed(t, show), `"/tmp" ""`)
		equal(t, []string{os.Getenv("TZ")}, "Asia/Tokyo")
		return
	}
	printed(t, show) // so that this binary has machines
	again := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	again.Path, again.Env = "/proc/self/exe", append(os.Environ(), "TZ=Asia/Tokyo", "TMPDIR="+t.TempDir())
	if output, err := again.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, output)
	}
}
