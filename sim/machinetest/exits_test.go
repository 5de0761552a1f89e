//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"fmt"
	"log"
	"net"
	"os"
	"os/user"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func idle() { select {} }

// listenLate is a peer that is not up before the faults end.
func listenLate() {
	time.Sleep(8 * time.Second)
	listener, _ := net.Listen("tcp", ":1")
	for {
		listener.Accept()
	}
}

func needPeer() {
	if _, err := net.DialTimeout("tcp", "peer:1", time.Second); err != nil {
		log.Fatal(err)
	}
	idle()
}

// threeMachines runs a worker that no client needs. Two other machines are a majority without it.
func threeMachines(t *testing.T, worker, peer func(), profile string, config runner.Config) *runner.Result {
	t.Helper()
	result, err := runner.Unwrap(scenarios.New("exits", func(w *sim.World) scenarios.Setup {
		w.Machine("worker", worker)
		w.Machine("peer", peer)
		w.Machine("other", idle)
		return scenarios.Setup{Faults: profile}
	})).Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestProgramThatKeepsExitingIsReportedWithItsOutput(t *testing.T) {
	misconfigured := func() {
		for i := range 20 {
			fmt.Println("line", i)
		}
		fmt.Fprint(os.Stderr, "TOKEN is required")
		os.Exit(2)
	}
	locks := func() {
		file, err := os.OpenFile("/tmp/lock", os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			log.Fatal(err)
		}
		file.Sync()
		idle()
	}
	crash := faults.Plan{{At: time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}
	paused := faults.Plan{{At: time.Second, Fault: faults.Pause{Node: 1}}}
	for name, test := range map[string]struct {
		worker, peer func()
		plan         faults.Plan
		want         string
	}{
		"at once":         {misconfigured, idle, nil, "exit status 2\nIts last output:\n  line 11\n"},
		"beside a job":    {misconfigured, func() {}, nil, "line 19\n  TOKEN is required"},
		"beside faults":   {misconfigured, idle, paused, "TOKEN is required"},
		"after some time": {func() { time.Sleep(3 * time.Second); os.Exit(1) }, idle, nil, "It printed nothing."},
		"wrong address":   {needPeer, idle, nil, "connection refused"},
		"after a crash":   {locks, idle, crash, "/tmp/lock: file exists"},
	} {
		found := threeMachines(t, test.worker, test.peer, "calm", runner.Config{Plan: test.plan}).Violations
		if len(found) != 1 || found[0].Checker != "liveness" || !strings.Contains(found[0].Message, "worker keeps exiting") ||
			!strings.Contains(found[0].Message, test.want) {
			t.Errorf("%s: got %v, want a violation of liveness with %q", name, found, test.want)
		}
	}
}

func TestProgramsThatEndOrStartLateHold(t *testing.T) {
	serveOnce := func() {
		listener, _ := net.Listen("tcp", ":1")
		listener.Accept()
	}
	checksData := func() {
		if data, err := os.ReadFile("/tmp/data"); err == nil && string(data) != "data" {
			log.Fatal("damaged")
		}
		file, err := os.Create("/tmp/new")
		if err != nil {
			log.Fatal(err)
		}
		if _, err := file.WriteString("data"); err != nil {
			log.Fatal(err)
		}
		if err := errors.Join(file.Sync(), os.Rename("/tmp/new", "/tmp/data")); err != nil {
			log.Fatal(err)
		}
		idle()
	}
	for name, programs := range map[string][2]func(){
		"main returns":   {func() {}, idle},
		"job":            {func() { os.Exit(0) }, idle},
		"late peer":      {needPeer, listenLate},
		"peer has ended": {needPeer, serveOnce},
		"failing disk":   {checksData, idle},
	} {
		for seed := range uint64(60) {
			profile := []string{"swarm", "chaos", "crash", "disk"}[seed%4]
			result := threeMachines(t, programs[0], programs[1], profile, runner.Config{Seed: seed})
			if result.Verdict != checkers.Holds {
				t.Errorf("%s, seed %d: %v: %v", name, seed, result.Verdict, result.Violations)
			}
		}
	}
}

// A crash in the middle of user.Current must not block the next program that calls it.
func TestEachProgramLooksUpItsUser(t *testing.T) {
	lines := run(t, time.Second, func(w *sim.World) sim.NodeID {
		program := func(name string) func() {
			return func() {
				os.MkdirAll("/etc", 0o755)
				os.WriteFile("/etc/passwd", []byte(name+":x:0:0::/root:/bin/sh\n"), 0o644)
				current, err := user.Current()
				fmt.Println(current.Username, err)
			}
		}
		w.Machine("first", program("first"))
		return w.Machine("second", program("second"))
	})
	equal(t, lines, "second <nil>", "the program has ended")
}

func TestMachinesAreRefusedInABubble(t *testing.T) {
	run(t, 0, func(w *sim.World) sim.NodeID { return w.Machine("outside", idle) })
	synctest.Test(t, func(t *testing.T) {
		_, err := runner.Unwrap(scenarios.New("bubble", func(w *sim.World) scenarios.Setup {
			w.Machine("inside", idle)
			return scenarios.Setup{}
		})).Run(t.Context(), runner.Config{})
		if want := "can't run in a bubble"; err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want %q", err, want)
		}
	})
}

func TestProgramThatGivesUpAfterTheRunIsFound(t *testing.T) {
	for seed := range uint64(40) {
		patient := func() { time.Sleep(10 * time.Second); log.Fatal("no database") }
		if found := threeMachines(t, patient, idle, "calm", runner.Config{Seed: seed}).Violations; len(found) > 0 {
			return
		}
	}
	t.Error("40 seeds hold")
}

func TestExcusedExitsHoldAndAreRecorded(t *testing.T) {
	listen := func() net.Listener {
		listener, _ := net.Listen("tcp", ":1")
		return listener
	}
	needs := func(peer string) func() {
		return func() {
			time.Sleep(100 * time.Millisecond)
			if _, err := net.DialTimeout("tcp", peer+":1", time.Second); err != nil {
				log.Fatal(err)
			}
			listen()
			idle()
		}
	}
	for name, test := range map[string]struct {
		build    func(w *sim.World) []sim.NodeID
		recorded bool
	}{
		"it may exit": {func(w *sim.World) []sim.NodeID { return []sim.NodeID{w.Machine("m", func() { os.Exit(1) })} }, false},
		"code 256":    {func(w *sim.World) []sim.NodeID { w.Machine("m", func() { os.Exit(256) }); return nil }, false},
		"chain to a job": {func(w *sim.World) []sim.NodeID {
			w.Machine("job", func() {})
			w.Machine("peer", needs("job"))
			w.Machine("m", needs("peer"))
			return nil
		}, true},
		"its client has finished": {func(w *sim.World) []sim.NodeID {
			w.Machine("m", func() { listen(); time.Sleep(2 * time.Second); log.Fatal("no heartbeat") })
			w.Go("client", func(p *sim.Process) { p.Run(func() { net.Dial("tcp", "m:1") }) })
			return nil
		}, true},
	} {
		result, err := runner.Unwrap(scenarios.New("exits", func(w *sim.World) scenarios.Setup {
			return scenarios.Setup{Faults: "calm", MayExit: test.build(w)}
		})).Run(t.Context(), runner.Config{})
		if err != nil || result.Verdict != checkers.Holds {
			t.Fatalf("%s: %v, %+v", name, err, result)
		}
		situations := (*engine.World)(result.World).Situations()
		if slices.Contains(situations, engine.Situation{Name: "m stays up", Asked: 1}) != test.recorded {
			t.Errorf("%s: situations %v", name, situations)
		}
	}
}
