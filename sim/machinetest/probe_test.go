//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"fmt"
	"io/fs"
	"net/http"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// answers is a probe that ignores its context.
func answers(_ context.Context, host string) error {
	response, err := http.Get("http://" + host)
	if err == nil {
		response.Body.Close()
	}
	return err
}

// hangingService has a client that needs an answer after the server has begun to hang.
func hangingService(add func(w *sim.World) sim.NodeID) *runner.Scenario {
	return runner.Unwrap(scenarios.New("hanging", func(w *sim.World) scenarios.Setup {
		add(w)
		w.Go("client", func(p *sim.Process) {
			p.Sleep(12 * time.Second)
			for {
				if _, err := web.Client(p, time.Second).Get("http://a"); err == nil {
					return
				}
				p.Sleep(100 * time.Millisecond)
			}
		})
		return scenarios.Setup{Faults: "network", Span: 10 * time.Second}
	}))
}

func TestProbeRestartsAServerThatHangs(t *testing.T) {
	c := habit("hangs")
	calm := runner.Config{Plan: faults.Plan{}}
	r := mustRun(t, hangingService(func(w *sim.World) sim.NodeID { return w.Program("a", c) }), calm)
	if r.Verdict != checkers.Violated {
		t.Fatalf("without a probe the run %s", r.Verdict)
	}

	c.Probe = answers
	asBoth(t, c, func(t *testing.T, add func(w *sim.World) sim.NodeID) {
		// A probe that the network could fail would restart the server in the fault phase.
		for _, config := range []runner.Config{calm, {Plan: readPlan(t, `{"at":"1s","for":"9s","fault":"loss","rate":"100%"}`)}} {
			r := mustRun(t, hangingService(add), config)
			endings := (*sim.World)(r.World).Endings(1)
			if r.Verdict != checkers.Holds || len(endings) != 1 || endings[0].At < 14*time.Second {
				t.Errorf("the run %s, with the endings %v: %v", r.Verdict, endings, r.Violations)
			}
		}
	})
}

func TestReportHasTheRestartByAProbeButNotItsRequests(t *testing.T) {
	c := habit("hangs")
	c.Probe = answers
	r := mustRun(t, hangingService(func(w *sim.World) sim.NodeID {
		id := w.Program("a", c)
		w.AfterEach(func() { w.Always("the server never ends", len(w.Endings(id)) == 0) })
		return id
	}), runner.Config{Plan: faults.Plan{}, Record: true})
	story := explain.Run(r).Story()
	contains(t, story, "restarts a, whose probe has failed 3 times: context deadline exceeded")
	if strings.Contains(story, "a-probe to a") {
		t.Errorf("the story has requests of the probe:\n%s", story)
	}
}

func TestFilesOfATool(t *testing.T) {
	var all fs.FS
	for range 2 { // the second world gets the files of the first
		lines := run(t, time.Second, func(w *sim.World) sim.NodeID {
			all = w.FilesOf(habit("init"))
			c := habit("shows")
			c.Files, _ = fs.Sub(all, "net/a")
			return w.Program("a", c)
		})
		equal(t, lines, "true 2019 <nil> -rw------- <nil>", "the program has ended")
	}
	top, _ := fs.Glob(all, "*")
	equal(t, top, "net")

	_, err := runBinary(t, func(w *sim.World) { w.FilesOf(habit("unknown")) })
	if err == nil {
		t.Fatal("a tool that fails is no error")
	}
	contains(t, err.Error(), "World.FilesOf: ./testdata/habits/server unknown", "exit status 1", "no such habit")
}

func TestProbeLetsAServerStartForAsLongAsTheTestSays(t *testing.T) {
	for _, test := range []struct {
		start, startsWithin time.Duration
		want                string
	}{
		{22 * time.Second, 0, "holds"},
		{70 * time.Second, 75 * time.Second, "holds"},
		{70 * time.Second, 0, "a program keeps exiting"},
		{22 * time.Second, 10 * time.Second, "a program keeps exiting"},
	} {
		s := runner.Unwrap(scenarios.New("slow", func(w *sim.World) scenarios.Setup {
			serve := func() {
				time.Sleep(test.start)
				serveFunc(func(http.ResponseWriter, *http.Request) {})
			}
			w.MachineWith("a", serve, sim.Command{Probe: answers, StartsWithin: test.startsWithin})
			return scenarios.Setup{Span: 2 * time.Minute, Bound: 30 * time.Second}
		}))
		r := mustRun(t, s, runner.Config{Plan: faults.Plan{}})
		mustEnd(t, r, test.want)
		if test.want != "holds" {
			contains(t, fmt.Sprint(r.Violations), "its probe keeps failing")
		}
	}
}

// Only the probe ends such a start, and it is as patient as the test lets it be.
func TestBoundLeavesAProbeTimeToEndAStartThatHangs(t *testing.T) {
	s := runner.Unwrap(scenarios.New("hung start", func(w *sim.World) scenarios.Setup {
		starts := 0
		serve := func() {
			starts++
			if starts == 1 {
				time.Sleep(time.Hour)
			}
			serveFunc(func(http.ResponseWriter, *http.Request) {})
		}
		w.MachineWith("a", serve, sim.Command{Probe: answers})
		w.Go("client", func(p *sim.Process) {
			for ; ; p.Sleep(time.Second) {
				if _, err := web.Client(p, time.Second).Get("http://a"); err == nil {
					return
				}
			}
		})
		return scenarios.Setup{Span: 5 * time.Second, Bound: 13 * time.Second}
	}))
	mustEnd(t, mustRun(t, s, runner.Config{Plan: faults.Plan{}}), "holds")
}
