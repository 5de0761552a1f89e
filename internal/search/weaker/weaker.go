// Package weaker has the claims that only the owner of a system can know, such as that it needs all of its servers.
//
// A test that says nothing is held to the strongest claim. If a weaker one would allow a failure, the report names the line of Go
// that states it. Each claim is also a parameter, which has the same effect as that line. So the line can be tried on the
// failure, and a search can go on as if the test had it.
package weaker

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/run/claims"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// The parameters.
const (
	core     = "core"
	lifetime = "lifetime"
	survives = "survives"
	without  = "without"
)

// A Claim is a value of one of the parameters that [Offer] adds.
type Claim struct {
	Parameter, Value string

	// Meaning continues a sentence that begins with "If".
	Meaning string
}

// Offer gives the scenario of a test a parameter for each claim. No search draws a value for those. If the test states a
// weaker claim than its parameter, that of the test counts, so that no saved run keeps a promise that the test has given up.
func Offer(s *runner.Scenario) {
	var kinds []string
	for _, row := range avoidable {
		kinds = append(kinds, row.name)
	}
	for _, p := range []runner.Parameter{
		runner.Int(core, "how many servers the system needs", 0, 1, 1<<16),
		runner.Duration(lifetime, "how long data lasts at least", 0, 1, sim.MaxTime),
		runner.OneOf(survives, "the worst end of a server that a web.Service survives", life.ByKill, life.ByStop),
		runner.SomeOf(without, "further kinds of fault to leave out", kinds...),
	} {
		p.Default = ""
		s.Parameters = append(s.Parameters, runner.Demand(p))
	}

	build := s.Build
	s.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		if values[survives] != "" {
			(*engine.World)(w).Attach(new(claims.Survives(values[survives])))
		}
		setup := build(w, values, mistake)
		if values[core] != "" {
			setup.Core = max(setup.Core, values.Int(core))
		}
		if values[lifetime] != "" && (setup.Lifetime == 0 || values.Duration(lifetime) < setup.Lifetime) {
			setup.Lifetime = values.Duration(lifetime)
		}
		setup.Without = append(slices.Clip(setup.Without), values.Words(without)...)
		return setup
	}
}

// AddTo returns a copy of the parameters of a run, with the claim among them.
func (c Claim) AddTo(parameters map[string]string) map[string]string {
	added := make(map[string]string)
	maps.Copy(added, parameters)
	added[c.Parameter] = c.Value
	if c.Parameter == without {
		added[without] = runner.JoinWords(append(runner.Values(parameters).Words(without), c.Value))
	}
	return added
}

// Line returns the line of Go that states the claim.
func (c Claim) Line() string {
	switch c.Parameter {
	case core:
		return "setup.Core = " + c.Value
	case lifetime:
		length, _ := time.ParseDuration(c.Value)
		return "setup.Lifetime = " + claims.InGo(length)
	case survives:
		return fmt.Sprintf("Survives: %q,", c.Value)
	default:
		return fmt.Sprintf("setup.Without = append(setup.Without, %s)", strconv.Quote(c.Value))
	}
}

// Block returns the lines that state some claims, each with its meaning. A claim replaces an earlier value of the same field.
func Block(all []Claim) string {
	var service, setup []string
	for i, c := range all {
		replaces := func(later Claim) bool { return later.Parameter == c.Parameter && c.Parameter != without }
		if slices.ContainsFunc(all[i+1:], replaces) {
			continue
		}
		line := c.Line() + " // " + c.Meaning
		if c.Parameter == survives {
			service = append(service, line)
		} else {
			setup = append(setup, line)
		}
	}

	var parts []string
	if len(service) > 0 {
		parts = append(parts, "// Among the fields of the web.Service:\n"+strings.Join(service, "\n"))
	}
	if len(setup) > 0 {
		parts = append(parts, "// Before the world returns its setup:\n"+strings.Join(setup, "\n"))
	}
	return strings.Join(parts, "\n\n")
}
