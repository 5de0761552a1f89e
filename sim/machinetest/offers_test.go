//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/buggify"
)

const doneButFailed = "Append is done, but reported as failed"

// appendsAgain is a service that repeats an append to its fake store after an error, with or without looking first.
func appendsAgain(looks bool, without ...string) *runner.Scenario {
	return runner.Unwrap(scenarios.New("offers", func(w *sim.World) scenarios.Setup {
		var names []string
		add := func(name string) (ok bool) {
			names = append(names, name)
			return !buggify.Offer(doneButFailed)
		}
		w.Machine("api", func() {
			serveFunc(func(out http.ResponseWriter, r *http.Request) {
				name := r.URL.Path[1:]
				switch {
				case r.Method == "GET":
					out.Write([]byte(strings.Join(names, " ")))
				case slices.Contains(names, name):
				case !add(name) && !looks:
					add(name)
				}
			})
		})
		promise := putAndList
		promise.Idempotent = true
		setup := promise.Setup(w)
		setup.Without = append(setup.Without, without...)
		return setup
	}))
}

func TestOfferedFaultIsDrawnShrunkSavedAndNamed(t *testing.T) {
	s := appendsAgain(false)
	var failed *runner.Result
	for seed := uint64(0); seed < 20 && failed == nil; seed++ {
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		if r.Verdict == checkers.Violated {
			failed = r
		}
	}
	if failed == nil {
		t.Fatal("20 seeds hold")
	}
	unshrunk := mustRun(t, s, store.NewRepro(failed).Config())
	if unshrunk.Hash != failed.Hash {
		t.Errorf("the file of seed %d gives another run", failed.Config.Seed)
	}

	shrunk, err := shrinker.Shrink{Scenario: s, Workers: 1}.From(t.Context(), failed)
	if err != nil {
		t.Fatal(err)
	}
	if len(shrunk.Result.Plan) != 1 {
		t.Errorf("the plan has more than the offered fault:\n%v", shrunk.Result.Plan)
	}
	config := store.NewRepro(shrunk.Result).Config()
	config.Record = true
	replayed := mustRun(t, s, config)
	mustEnd(t, replayed, "duplicate")
	report := explain.Run(replayed, triage.Neighbors(t.Context(), s, replayed)...).String()
	contains(t, report, `api gets the fault that it offers: "`+doneButFailed+`"`, "[needed fault F1]")
	mustEnd(t, mustRun(t, appendsAgain(true), config), "holds")
}

func TestPassCountsOfferedFaults(t *testing.T) {
	sum := func(s *runner.Scenario) (all evidence.Evidence) {
		for seed := range uint64(10) {
			r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
			mustEnd(t, r, "holds")
			all.Add(new(r.Evidence()))
		}
		return all
	}
	correct := sum(appendsAgain(true))
	contains(t, correct.FaultSummary(), `"`+doneButFailed+`" `)
	excluded := sum(appendsAgain(false, "buggify"))
	if len(correct.NeverTaken()) != 0 || len(excluded.NeverTaken()) != 1 {
		t.Errorf("never injected: %v, and with Setup.Without %v", correct.NeverTaken(), excluded.NeverTaken())
	}
}

func TestProgramOffersFaultsToo(t *testing.T) {
	s := runner.Unwrap(scenarios.New("program", func(w *sim.World) scenarios.Setup {
		w.Program("a", sim.Command{Package: "./testdata/offers"})
		return scenarios.Setup{}
	}))
	r := mustRun(t, s, runner.Config{Plan: readPlan(t, `{"at":"0s","fault":"buggify","name":"a/b c","rate":"100%"}`)})
	examined := r.Evidence()
	got := examined.FaultSummary()
	if got != `"a/b c" 1` || len(examined.NeverTaken()) != 1 {
		t.Errorf("got %s, and never %v", got, examined.NeverTaken())
	}
}
