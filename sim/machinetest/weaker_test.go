//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/weaker"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
)

func TestLineThatAllowsAFailureGivesUpTheLeast(t *testing.T) {
	crash := runner.Config{Seed: 1, Plan: readPlan(t, `{"at":"4.99s","for":"1ms","fault":"crash","nodes":[1]}`)}
	twice := runner.Config{Seed: 1, Plan: append(readPlan(t, `{"at":"2s","for":"1ms","fault":"kill","nodes":[1]}`), crash.Plan...)}
	outage := outageOfBackend(t, "isolate")
	asksForOutages := func(s *scenarios.Setup) { s.With = []string{"outage"} }
	for name, test := range map[string]struct {
		scenario *runner.Scenario
		config   runner.Config
		want     string
	}{
		"it does not sync":     {notesService("unsynced", web.Service{}), crash, `Survives: "kill",`},
		"it saves at its exit": {notesService("at exit", web.Service{}), crash, `Survives: "stop",`},
		"it never saves":       {notesService("never", web.Service{}), crash, ""},
		"it takes two ends":    {notesService("at exit", web.Service{}), twice, ""},
		"it promises more":     {notesService("unsynced", web.Service{Survives: "crash"}), crash, ""},

		"it gives up":              {dependent{pause: givesUp}.scenario(), outage, `setup.Without = append(setup.Without, "outage")`},
		"its test asks for outage": {dependent{pause: givesUp, change: asksForOutages}.scenario(), outage, ""},

		"its data expires": {
			codeService{lifetime: 47 * time.Second, change: stating("crash", 0, 0)}.scenario(), resting(),
			"setup.Lifetime = 16 * time.Second",
		},
	} {
		weaker.Offer(test.scenario)
		r := mustRun(t, test.scenario, test.config)
		claim, found := weaker.Find(t.Context(), test.scenario, r)
		got := ""
		if found {
			got = claim.Line()
		}
		if r.Verdict == checkers.Holds || got != test.want {
			t.Errorf("%s: the run %s, and the line is %q: want %q", name, r.Verdict, got, test.want)
		}
	}
}

// A failure that was found under one claim is saved with it. The test may then state a weaker one.
func TestWeakerOfFieldAndParameterCounts(t *testing.T) {
	s := notesService("at exit", web.Service{Survives: "stop"})
	weaker.Offer(s)
	kill := readPlan(t, `{"at":"4.99s","for":"1ms","fault":"kill","nodes":[1]}`)
	mustEnd(t, mustRun(t, s, runner.Config{Seed: 1, Plan: kill, Parameters: map[string]string{"survives": "kill"}}), "holds")
}
