package main

import (
	"slices"

	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
)

// essential has the parameters in the Needs of an injected bug without which it does not occur: they select the mode
// that has the bug, or turn off another defense. All other Needs only tune the search.
var essential = map[string][]string{
	"raft.leaseClock":               {"reads"},
	"raft.quorumOffByOne":           {"nodes"},
	"quorum.quorumsDontMeet":        {"nodes"},
	"quorum.readersAgree":           {"r", "w"},
	"dynamo.sloppyQuorum":           {"quorums"},
	"dynamo.lwwSkew":                {"conflicts"},
	"transaction.halfOfAcceptors":   {"commit"},
	"transaction.lastCommitterWins": {"isolation"},
	"delivery.commitFirst":          {"guarantee"},
	"service.retryStorm":            {"breaker", "shedding"},
	"service.noJitter":              {"load"},
	"service.deadlineNotPassed":     {"breaker", "capacity", "shedding"},
	"service.cacheExpiresTogether":  {"load"},
	"service.scalesByAnswers":       {"load"},
}

// withoutHints returns a copy of a scenario that tells the search no more than a user's would.
func withoutHints(original *runner.Scenario) *runner.Scenario {
	plain := *original
	plain.Mistakes = slices.Clone(original.Mistakes)
	for i, m := range plain.Mistakes {
		onlyTunes := func(need mistake.Setting) bool { return !slices.Contains(essential[m.ID], need.Parameter) }
		plain.Mistakes[i].Needs = slices.DeleteFunc(slices.Clone(m.Needs), onlyTunes)
	}
	plain.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		setup := original.Build(w, values, mistake)
		setup.Kinds = nil
		setup.Points = nil
		setup.Alternatives = nil
		return setup
	}
	return &plain
}
