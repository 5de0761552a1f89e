//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

var lineNumbers = regexp.MustCompile(`\.go:\d+`)

// stuckReport returns the report of a run that makes no progress, without line numbers and indentation.
func stuckReport(t *testing.T, setup scenarios.Setup, addServers func(w *sim.World)) string {
	t.Helper()
	scenario := runner.Unwrap(scenarios.New("stuck", func(w *sim.World) scenarios.Setup {
		addServers(w)
		w.Go("client", func(p *sim.Process) { p.Sleep(24 * time.Hour) })
		return setup
	}))
	var results [2]*runner.Result
	for i := range results {
		var err error
		results[i], err = executor.Run(t.Context(), scenario, runner.Config{Record: i == 1, Plan: faults.Plan{}})
		if err != nil || len(results[i].Violations) == 0 {
			t.Fatalf("got %v and the error %v, want a violation", results[i], err)
		}
	}
	plain, recorded := results[0], results[1]
	if plain.Hash != recorded.Hash || plain.Violations[0].Message != recorded.Violations[0].Message {
		t.Errorf("looking at the goroutines has changed the run: %v, and then %v", plain.Violations, recorded.Violations)
	}
	report := lineNumbers.ReplaceAllString(explain.Run(recorded).Headline+"\n", "")
	return regexp.MustCompile(`\n +`).ReplaceAllString(report, "\n")
}

func sendWhileLocked(mutex sync.Locker) {
	mutex.Lock()
	make(chan int) <- 1
}

func lockLater(mutex sync.Locker) {
	time.Sleep(time.Second)
	mutex.Lock()
}

// A machine waits at its own copy of the semaphore of this mutex.
var mutexOfPackage sync.Mutex

func TestReportLocatesBlockedGoroutines(t *testing.T) {
	const (
		sender = "to send on a channel in machinetest.sendWhileLocked (blocked_test)"
		locker = "for a mutex in machinetest.lockLater (blocked_test)\nthe mutex was locked at blocked_test by "
	)
	for name, test := range map[string]struct {
		start func()
		want  string
	}{
		"a mutex": {func() {
			mutex := new(sync.Mutex)
			go sendWhileLocked(new(sync.Mutex))
			go lockLater(mutex)
			go lockLater(mutex)
			go sendWhileLocked(mutex)
		}, "2 goroutines wait " + sender + "\n2 goroutines wait " + locker + "a goroutine that now waits " + sender + "\n"},
		"a package variable": {func() {
			go sendWhileLocked(&mutexOfPackage)
			go lockLater(&mutexOfPackage)
		}, locker + "a goroutine that now waits " + sender},
		"a forgotten unlock": {func() {
			mutex := new(sync.Mutex)
			go func() { mutex.Lock() }()
			go lockLater(mutex)
		}, locker + "a goroutine that has ended"},
		"the reader that stays": {func() {
			mutex := new(sync.RWMutex)
			mutex.RLock()
			go sendWhileLocked(mutex.RLocker())
			go lockLater(mutex)
			time.Sleep(time.Second / 2)
			mutex.RUnlock()
		}, locker + "a goroutine that now waits " + sender},
		"a writer": {func() {
			mutex := new(sync.RWMutex)
			go sendWhileLocked(mutex)
			go lockLater(mutex.RLocker())
		}, "for a read lock in machinetest.lockLater (blocked_test)\nthe mutex was locked at blocked_test by a goroutine that now waits " + sender},
	} {
		t.Run(name, func(t *testing.T) {
			report := stuckReport(t, scenarios.Setup{}, func(w *sim.World) {
				for _, server := range []string{"a", "b"} {
					w.Machine(server, func() {
						test.start()
						go http.ListenAndServe(":81", nil)
						http.ListenAndServe(":80", nil)
					})
				}
			})
			contains(t, report, "Blocked goroutines of a and b:\n", test.want)
			if strings.Contains(report, "I/O") {
				t.Errorf("the report has idle goroutines:\n%s", report)
			}
		})
	}
}

func TestReportLocatesAServerThatNeverGetsReady(t *testing.T) {
	setup := scenarios.Setup{Ready: func(*sim.Process) error { return errors.New("not yet") }}
	report := stuckReport(t, setup, func(w *sim.World) {
		w.Machine("a", func() { sendWhileLocked(new(sync.Mutex)) })
	})
	contains(t, report, "not ready", "1 goroutine waits to send on a channel in machinetest.sendWhileLocked")
}

//go:noinline
func leakLock(mu *sync.Mutex) { mu.Lock() }

//go:noinline
func lockRecursively(mu *sync.Mutex, depth int) {
	mu.Lock()
	if depth > 0 {
		lockRecursively(mu, depth-1)
	}
}

func TestReportTellsALeakedLockFromARecursiveOne(t *testing.T) {
	report := stuckReport(t, scenarios.Setup{}, func(w *sim.World) {
		w.Machine("a", func() {
			mu := new(sync.Mutex)
			for range 2 {
				leakLock(mu)
			}
		})
		w.Machine("b", func() { lockRecursively(new(sync.Mutex), 1) })
	})
	contains(t, report, "by the same goroutine, in an earlier call or iteration that has not unlocked it\n", "by the same goroutine\n")
}

func TestReportLocatesBlockedGoroutinesOfAProgram(t *testing.T) {
	report := stuckReport(t, scenarios.Setup{}, func(w *sim.World) { w.Program("a", binary("deadlock")) })
	contains(t, report, "1 goroutine waits for a mutex in main.main (main)\nthe mutex was locked at main by the same goroutine")
}
