//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// takeOverInTurn is a server that becomes the leader of the next term if it hears none for some seconds. It has no files.
func takeOverInTurn(rank int, onLeader func(term int)) {
	socket, err := net.ListenPacket("udp", ":7000")
	if err != nil {
		panic(err)
	}
	patience := 3*time.Second + time.Duration(rank)*time.Second
	term, leads, buffer := 0, false, make([]byte, 16)
	for deadline := time.Now().Add(patience); ; {
		socket.SetReadDeadline(deadline)
		n, _, err := socket.ReadFrom(buffer)
		if err == nil {
			if heard, _ := strconv.Atoi(string(buffer[:n])); heard > term || heard == term && !leads {
				term, leads, deadline = heard, false, time.Now().Add(patience)
			}
			continue
		}
		if !leads {
			term, leads = term+1, true
			onLeader(term)
		}
		for other := range 3 {
			if other != rank {
				socket.WriteTo(fmt.Append(nil, term), &net.UDPAddr{IP: net.IPv4(10, 0, 0, byte(other+1)), Port: 7000})
			}
		}
		deadline = time.Now().Add(300 * time.Millisecond)
	}
}

// slowElections fails when it has a third leader, for which its default span is far too short.
func slowElections(span time.Duration) *runner.Scenario {
	return runner.New("elections", func(w *sim.World) runner.Setup {
		for rank := range 3 {
			w.Machine(fmt.Sprint("s", rank), func() {
				takeOverInTurn(rank, func(term int) {
					if term == 3 {
						panic("a third leader")
					}
				})
			})
		}
		return runner.Setup{Span: span}
	})
}

// firstFailure returns the first of some runs of the default search that fails, or nil. None may be unknown.
func firstFailure(t *testing.T, s *runner.Scenario, from, seeds uint64) *runner.Result {
	t.Helper()
	for seed := from; seed < from+seeds; seed++ {
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		switch r.Verdict {
		case checkers.Unknown:
			t.Errorf("seed %d is unknown: %s", seed, r.Reason)
		case checkers.Violated:
			return r
		}
	}
	return nil
}

func TestSpanAndFaultsFollowTheTimeouts(t *testing.T) {
	s := slowElections(0)
	failed := firstFailure(t, s, 700, 10)
	if failed == nil || failed.Span() < 30*time.Second {
		t.Fatalf("got %+v, want a third leader in a span of ten timeouts", failed)
	}

	// Another process, whose first run this is, draws the same. So does the plan with the configuration of the result.
	first := mustRun(t, slowElections(0), runner.Config{Seed: failed.Config.Seed, Mixed: true})
	given := failed.Config
	given.Plan = failed.Plan
	replayed := mustRun(t, s, given)
	if first.Hash != failed.Hash || replayed.Hash != failed.Hash || replayed.Values["span"] != failed.Values["span"] {
		t.Errorf("the hashes are %v, %v and %v, want the same", failed.Hash, first.Hash, replayed.Hash)
	}
}

func TestStatedSpanStaysAndUnusedDisksAreSpared(t *testing.T) {
	const seeds = 64
	s, withDisks := slowElections(2*time.Second), 0
	isOfDisks := func(e faults.Entry) bool {
		kind, _ := faults.FindKind(faults.KindOf(e.Fault))
		return kind.Family == faults.Disks
	}
	for seed := range uint64(seeds) {
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		if r.Span() != 2*time.Second {
			t.Errorf("seed %d has a span of %v", seed, r.Span())
		}
		if slices.ContainsFunc(r.Plan, isOfDisks) {
			withDisks++
		}
	}
	if withDisks > seeds/16 {
		t.Errorf("%d of %d plans have faults of disks, which no server uses", withDisks, seeds)
	}
}

// inventory returns a service whose list is what show makes of its names. It appends them to a file, and flush says how many of
// those that have come since the last second get there.
func inventory(flush func(waiting []string) []string, show func(saved []string) []string) *runner.Scenario {
	serve := func() {
		var mu sync.Mutex
		var waiting []string
		go func() {
			for range time.Tick(time.Second) {
				mu.Lock()
				file, err := os.OpenFile("/names", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
				if err != nil {
					panic(err)
				}
				fmt.Fprintln(file, strings.Join(flush(waiting), "\n"))
				file.Close()
				waiting = nil
				mu.Unlock()
			}
		}()
		panic(http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
			mu.Lock()
			defer mu.Unlock()
			if r.Method != "GET" {
				waiting = append(waiting, path.Base(r.URL.Path))
				return
			}
			saved, _ := os.ReadFile("/names")
			fmt.Fprint(out, strings.Join(show(append(strings.Fields(string(saved)), waiting...)), "\n"))
		})))
	}
	return runner.Unwrap(scenarios.New("inventory", func(w *sim.World) scenarios.Setup {
		w.Machine("notes", serve)
		setup := web.Service{Create: web.Request("PUT", "http://notes/{name}", ""), List: listNotes}.Setup(w)
		setup.Without = faults.KindsExcept("delay")
		return setup
	}))
}

func TestAddedLoadFindsAFullBatchAndHidesNoLoss(t *testing.T) {
	all := func(names []string) []string { return names }
	first25 := func(names []string) []string { return names[:min(len(names), 25)] }
	last100 := func(names []string) []string { return names[max(len(names)-100, 0):] }

	failed := firstFailure(t, inventory(first25, all), 300, 40)
	if failed == nil || failed.Values["operations"] != "200" || failed.Violations[0].Checker != "durability" {
		t.Errorf("got %+v, want the loss of what is beyond a batch", failed)
	}

	// Nothing tells a list of the latest things from a service that loses the older ones.
	cutOff := inventory(all, last100)
	mustEnd(t, mustRun(t, cutOff, runner.Config{Seed: 309, Mixed: true}), "unknown", "lower Setup.Workload.Operations")
	fewer := changed(cutOff, func(s *runner.Setup) { s.Workload.Operations = 19 })
	mustEnd(t, mustRun(t, fewer, runner.Config{Seed: 309, Mixed: true}), "holds")
}

func TestDiskHangsWhileItsServerGoesOn(t *testing.T) {
	s := runner.Unwrap(scenarios.New("hang", func(w *sim.World) scenarios.Setup {
		w.Machine("server", func() {
			var ticks atomic.Int64
			go func() {
				for range time.Tick(100 * time.Millisecond) {
					ticks.Add(1)
				}
			}()
			for {
				before := ticks.Load()
				_ = os.WriteFile("/state", []byte("state"), 0o600)
				w.Never("a write outlasts 20 ticks", ticks.Load()-before > 20)
				time.Sleep(time.Second / 4)
			}
		})
		return scenarios.Setup{Without: []string{"preempt"}, Done: func() bool { return true }}
	}))
	failed := firstFailure(t, s, 500, 30)
	if failed == nil || failed.Injected["diskhang"] == 0 {
		t.Errorf("got %+v, want a disk that hangs", failed)
	}
}

// sessionLocks has a lock that belongs to a connection. If it forgets, the lock stays when that connection breaks.
func sessionLocks(forgets bool) *runner.Scenario {
	serve := func() {
		listener, _ := net.Listen("tcp", ":7000")
		lock := make(chan struct{}, 1)
		for {
			conn, err := listener.Accept()
			if err != nil {
				panic(err)
			}
			go func() {
				defer conn.Close()
				if _, err := conn.Read(make([]byte, 1)); err != nil {
					return
				}
				lock <- struct{}{}
				conn.Write([]byte("+"))
				if _, err := conn.Read(make([]byte, 1)); err == nil || !forgets {
					<-lock
				}
			}()
		}
	}
	useLock := func() {
		conn, err := net.Dial("tcp", "locks:7000")
		if err != nil {
			return
		}
		defer conn.Close()
		conn.Write([]byte("l"))
		conn.Read(make([]byte, 1))
		conn.Write([]byte("u"))
	}
	return runner.Unwrap(scenarios.New("locks", func(w *sim.World) scenarios.Setup {
		w.Machine("locks", serve)
		client := func(c *scenarios.Client) { c.Each(func(int) { c.Run(useLock) }) }
		return scenarios.Setup{Workload: scenarios.Workload{Client: client}}
	}))
}

func TestConnectionsOfADeadClientAreClosed(t *testing.T) {
	death := faults.Plan{{Fault: faults.ClientDeath{Client: "client 1", Operation: 2, Message: 1}}}
	for forgets, want := range map[bool]checkers.Verdict{false: checkers.Holds, true: checkers.Violated} {
		r := mustRun(t, sessionLocks(forgets), runner.Config{Seed: 1, Plan: death})
		if r.Verdict != want || len(r.NotInjected()) > 0 {
			t.Errorf("if the server forgets the lock (%v): got %s %v, and %v not injected", forgets, r.Verdict, r.Violations, r.NotInjected())
		}
	}
}
