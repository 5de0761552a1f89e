//go:build linux && (amd64 || arm64) && (long || slow) && !race

// With the race detector no process is reused, since its state can't be put back.

package machinetest

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/triage"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// inSecondLife returns a world that calls f ten times while a program writes files in the second life of its process.
func inSecondLife(t *testing.T, f func(process int)) func(*sim.World) {
	before := children(t)
	return func(w *sim.World) {
		id := w.Program("a", binary("ticks"))
		w.At(0, func() { w.Crash(id); w.Restart(id) })
		for i := range 10 {
			w.At(time.Duration(i+1)*15*time.Millisecond, func() {
				ids := slices.DeleteFunc(children(t), func(id string) bool { return slices.Contains(before, id) })
				process, err := strconv.Atoi(strings.Join(ids, " "))
				if err != nil || !host.Of((*engine.World)(w)).Children().Reused() {
					t.Errorf("the children are %q, want one that is reused", ids)
					return
				}
				f(process)
			})
		}
	}
}

// A debugger, a frozen container or a suspended computer interrupt the call in which a child waits for its turn.
func TestStoppedProcessGoesOn(t *testing.T) {
	var hashes [2]sim.Hash
	for i := range hashes {
		r, err := runBinary(t, inSecondLife(t, func(process int) {
			if i == 0 {
				return
			}
			syscall.Kill(process, syscall.SIGSTOP)
			if _, err := syscall.Wait4(process, nil, syscall.WUNTRACED, nil); err != nil {
				t.Error(os.NewSyscallError("wait4", err))
			}
			syscall.Kill(process, syscall.SIGCONT)
		}))
		if err != nil || len(r.Violations) > 0 {
			t.Fatalf("got %v, %v", r, err)
		}
		hashes[i] = r.Hash
	}
	if hashes[0] != hashes[1] {
		t.Errorf("the hash is %v, but %v if the process is stopped", hashes[0], hashes[1])
	}
}

func TestReusedProcessIsKilled(t *testing.T) {
	_, err := runBinary(t, inSecondLife(t, func(process int) { syscall.Kill(process, syscall.SIGKILL) }))
	contains(t, fmt.Sprint(err), "has ended from outside of the simulation: signal: killed")
}

func TestReusedProcessesGiveTheSameRuns(t *testing.T) {
	before := len(children(t))
	release := child.Keep()
	defer release()
	s, hashes, seeds := storeBinary("serve"), make(map[sim.Hash]bool), slow.Or(6, 200)
	for seed := range uint64(seeds) {
		var runs [2]*runner.Result
		for i := range runs {
			var err error
			if runs[i], err = s.Run(t.Context(), runner.Config{Seed: seed, Record: i == 1}); err != nil {
				t.Fatal(err)
			}
			if runs[i].Verdict != checkers.Holds || runs[i].Answered == 0 {
				t.Fatalf("seed %d: %v %v, %d answers", seed, runs[i].Verdict, runs[i].Violations, runs[i].Answered)
			}
			if reused := host.Of((*engine.World)(runs[i].World)).Children().Reused(); reused != (i == 0) && seed > 0 {
				t.Errorf("seed %d, recorded %v: processes were reused: %v", seed, i == 1, reused)
			}
		}
		if hashes[runs[0].Hash] = true; runs[0].Hash != runs[1].Hash {
			t.Errorf("seed %d: %v in reused processes, %v in new ones", seed, runs[0].Hash, runs[1].Hash)
		}
	}
	if len(hashes) != seeds {
		t.Errorf("%d seeds have %d hashes", seeds, len(hashes))
	}
	if n := len(children(t)) - before; n != 1 {
		t.Errorf("%d processes wait for another life, want 1", n)
	}
	if release(); len(children(t)) != before {
		t.Errorf("processes are left: %v", children(t))
	}
}

func TestFailureOfReusedProcessesAloneIsUnknown(t *testing.T) {
	defer child.Keep()()
	r, err := runBinary(t, func(w *sim.World) {
		w.Go("a", func(p *sim.Process) {
			p.Always("it works", errors.Join(p.Exec(binary("exit", "0")), p.Exec(binary("exit", "0"))) == nil)
			p.Always("the process is new", !host.Of((*engine.World)(w)).Children().Reused())
		})
	})
	if err != nil || r.Verdict != checkers.Unknown {
		t.Fatalf("got %v, %v", r, err)
	}
	contains(t, r.Reason, "holds in new ones", "the process is new")
}

func TestFailureOfAProgramRunsTwiceBeforeItIsShrunk(t *testing.T) {
	defer child.Keep()()
	var worlds []*sim.World
	hunt := explore.Hunt{Seeds: 1, Workers: 1, Scenario: runner.Unwrap(scenarios.New(t.TempDir(), func(w *sim.World) scenarios.Setup {
		worlds = append(worlds, w)
		w.Go("a", func(p *sim.Process) {
			p.Always("it works", errors.Join(p.Exec(binary("exit", "0")), p.Exec(binary("exit", "1"))) == nil)
		})
		return scenarios.Setup{Faults: "calm"}
	}))}
	report, err := hunt.Run(t.Context())
	if err != nil || len(report.Failures) != 1 {
		t.Fatalf("got %+v, %v", report, err)
	}
	c, err := triage.Triage{Shrink: hunt.Shrink(), Unshrunk: true}.Run(t.Context(), report.FirstFailure())
	if err != nil {
		t.Fatal(err)
	}
	worlds = slices.DeleteFunc(worlds, (*sim.World).Repeat) // the first run of a process, whatever its verdict
	if reused := host.Of(c.Result.World).Children().Reused(); len(worlds) != 2 || reused {
		t.Errorf("it ran %d times, and the last time in used processes: %t", len(worlds), reused)
	}
}
