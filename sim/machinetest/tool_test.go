//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func endingsOf(w *sim.World, id sim.NodeID) (lines []string) {
	for _, e := range w.Endings(id) {
		lines = append(lines, fmt.Sprint(e.Began.Round(100*time.Millisecond), " to ", e.At.Round(100*time.Millisecond), ": ", e.How, ", ", e.Err))
	}
	return lines
}

func TestEndings(t *testing.T) {
	defer child.Keep()()
	plan := readPlan(t,
		`{"at":"1s","for":"500ms","fault":"stop","node":1,"grace":"1s"}`,
		`{"at":"1.2s","for":"100ms","fault":"crash","nodes":[1]}`,
		`{"at":"2s","for":"500ms","fault":"kill","nodes":[1]}`,
		`{"at":"3s","fault":"upgrade","nodes":[1],"version":1,"every":"1s","grace":"300ms"}`,
		`{"at":"4s","for":"100ms","fault":"stop","node":1,"grace":"300ms"}`)
	r := mustRun(t, runner.Unwrap(scenarios.New("endings", func(w *sim.World) scenarios.Setup {
		w.Program("a", binary("term", "fails"), binary("term", "hangs"))
		job := w.Machine("job", func() {
			time.Sleep(time.Second)
			if w.Now() < 2*time.Second {
				os.Exit(3)
			}
		})
		w.At(4*time.Second, func() { w.Kill(job) })
		return scenarios.Setup{}
	})), runner.Config{Plan: plan})
	equal(t, endingsOf((*sim.World)(r.World), 1), "0s to 1s: stop, exit status 1", "1.2s to 1.2s: crash, <nil>", "1.5s to 2s: kill, <nil>",
		"2.5s to 3s: stop, exit status 1", "3s to 4.3s: kill, <nil>")
	equal(t, endingsOf((*sim.World)(r.World), 2)[:2], "0s to 1s: exit, exit status 3", "1.5s to 2.5s: exit, <nil>")
}

func TestToolRunsOnTheDiskOfAServer(t *testing.T) {
	defer child.Keep()()
	for plan, want := range map[string]string{
		"": "0s to 1s: stop, signal: terminated",
		`,{"at":"1.5s","for":"1s","fault":"crash","nodes":[1]}`: "0s to 1s: stop, signal: terminated\n1s to 1.5s: crash, <nil>",
		`,{"at":"0.5s","for":"1s","fault":"crash","nodes":[1]}`: "0s to 500ms: crash, <nil>",
	} {
		var output strings.Builder
		var starts, code int
		s := runner.Unwrap(scenarios.New("tool", func(w *sim.World) scenarios.Setup {
			output.Reset()
			starts, code = 0, 0
			id := w.Machine("db", func() {
				starts++
				file, _ := os.Create("/var/lib/data")
				fmt.Fprint(file, "start ", starts)
				file.Sync()
				select {}
			})
			return scenarios.Setup{Actions: map[string]func(*sim.Process){"backup": func(p *sim.Process) {
				backup := binary("copy", "/var/lib/data")
				backup.Stdout = &output
				p.Always("the tools succeed", errors.Join(p.ExecOn(id, binary("sleep")), p.ExecOn(id, backup)) == nil)
				var exit interface{ ExitCode() int }
				if errors.As(p.ExecOn(id, binary("exit", "7")), &exit) {
					code = exit.ExitCode()
				}
			}}}
		}))
		r := mustRun(t, s, runner.Config{Plan: readPlan(t, `{"at":"1s","fault":"action","name":"backup"}`+plan)})
		if r.Verdict != checkers.Holds || output.String() != "start 1" || starts != 2 || code != 7 {
			t.Errorf("%s: got %v, output %q, %d starts, exit code %d", plan, r.Violations, output.String(), starts, code)
		}
		equal(t, endingsOf((*sim.World)(r.World), 1), want)
	}
}

func TestSlowStart(t *testing.T) {
	defer child.Keep()()
	bothWays(t, func(t *testing.T, add addPeer) {
		plan := readPlan(t, `{"at":"0s","fault":"slowstart","node":1,"rate":"100%","by":"1s"}`)
		for want, plan := range map[bool]runner.Config{true: {Plan: plan, Seed: 1}, false: {Plan: plan[:0], Seed: 1}} {
			refused := false
			s := runner.Unwrap(scenarios.New("slow start", func(w *sim.World) scenarios.Setup {
				add(w, "server", "count")
				w.Go("client", func(p *sim.Process) {
					p.Sleep(50 * time.Millisecond)
					var early, late error
					p.Run(func() { _, early = net.Dial("tcp", "server:7000") })
					p.Sleep(5 * time.Second)
					p.Run(func() { _, late = net.Dial("tcp", "server:7000") })
					p.Always("it listens in the end", late == nil)
					refused = early != nil
				})
				return scenarios.Setup{}
			}))
			r := mustRun(t, s, plan)
			if r.Verdict != checkers.Holds || refused != want {
				t.Errorf("%v: got %v, and refused is %v", r.Plan, r.Violations, refused)
			}
		}
	})
}
