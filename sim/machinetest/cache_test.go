//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// Variables that are changed only for a moment, and only by one seed each.
var (
	rareMutex sync.Mutex
	rareCount int32
	rareFlag  = &struct{ inner *bool }{new(bool)}
	rareSlots = make(chan bool, 1)
	rareMap   sync.Map
	// This one is too large to be compared whenever another machine runs.
	far struct {
		_       [1 << 18]byte
		mutex   sync.Mutex
		_       [1 << 10]byte
		count   atomic.Int32
		_       [1 << 10]byte
		brief   bool
		_       [1 << 10]byte
		lasting bool
	}
)

// A section is entered if nobody else is in it, and left.
type section struct {
	enter func() bool
	leave func()
}

func flagSection(busy *bool) section {
	return section{func() bool { free := !*busy; *busy = true; return free }, func() { *busy = false }}
}

func sections() []section {
	return []section{
		{func() bool { return true }, func() {}},
		{rareMutex.TryLock, rareMutex.Unlock},
		{func() bool { return atomic.AddInt32(&rareCount, 1) == 1 }, func() { atomic.AddInt32(&rareCount, -1) }},
		flagSection(rareFlag.inner),
		{func() bool { rareSlots <- true; return true }, func() { <-rareSlots }},
		{func() bool { _, busy := rareMap.LoadOrStore(1, 1); return !busy }, func() { rareMap.Delete(1) }},
		{far.mutex.TryLock, far.mutex.Unlock},
		{func() bool { return far.count.Add(1) == 1 }, func() { far.count.Add(-1) }},
		{flagSection(&far.lasting).enter, func() {}},
		flagSection(&far.brief),
	}
}

// inSection is a scenario in which two machines are in a section at once, late in the run.
func inSection(s section) *runner.Scenario {
	return runner.Unwrap(scenarios.New("section", func(w *sim.World) scenarios.Setup {
		var entered atomic.Int32
		for _, name := range []string{"a", "b"} {
			w.Machine(name, func() {
				for range 600 {
					time.Sleep(time.Millisecond)
				}
				if s.enter() {
					entered.Add(1)
					time.Sleep(time.Second)
					s.leave()
				}
			})
		}
		w.Go("observer", func(p *sim.Process) {
			p.Sleep(2 * time.Second)                                        // so that the end of the run finds no change
			p.Always("both were in their own section", entered.Load() == 2) //seedbed:allow machines count
		})
		return scenarios.Setup{Faults: "calm"}
	}))
}

// Runs depend neither on the cache of variables nor on the runs before them.
func TestRunsDoNotDependOnTheCache(t *testing.T) {
	const variable = "SEEDBED_INTERNAL_ORDER"
	if order := os.Getenv(variable); order != "" {
		each := slices.All(sections())
		if order == "backward" {
			each = slices.Backward(sections())
		}
		for i, s := range each {
			result, err := inSection(s).Run(t.Context(), runner.Config{Seed: uint64(i)})
			if err != nil || result.Verdict != checkers.Holds {
				t.Fatalf("section %d: %v, %+v", i, err, result)
			}
			fmt.Println("section", i, result.Hash)
		}
		if far.lasting {
			t.Error("the test sees a variable of a machine")
		}
		return
	}
	run(t, time.Second, func(w *sim.World) sim.NodeID { return w.Machine("server", func() {}) }) // builds this binary
	hashes := func(cache, order string) []string {
		again := exec.Command("/proc/self/exe", "-test.run=^"+t.Name()+"$")
		again.Env = append(os.Environ(), variable+"="+order, "XDG_CACHE_HOME="+cache)
		output, err := again.CombinedOutput()
		lines := slices.DeleteFunc(strings.Split(string(output), "\n"), func(line string) bool {
			return !strings.HasPrefix(line, "section")
		})
		if err != nil || len(lines) != len(sections()) {
			t.Fatalf("%v:\n%s", err, output)
		}
		return slices.Sorted(slices.Values(lines))
	}
	cache := t.TempDir()
	empty := hashes(cache, "forward")
	files, _ := filepath.Glob(filepath.Join(cache, "seedbed", "variables", "*"))
	if len(files) != 1 {
		t.Fatalf("the cache has the files %q, want one", files)
	}
	if text, _ := os.ReadFile(files[0]); !strings.Contains(string(text), "machinetest.rareMutex") {
		t.Fatalf("the cache lacks the mutex:\n%s", text)
	}
	equal(t, hashes(cache, "forward"), empty...)
	equal(t, hashes(t.TempDir(), "backward"), empty...)
}
