package replayer_test

import (
	"strings"
	"testing"

	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestUnknownDomainIsAnError(t *testing.T) {
	s := runner.New("own", func(w *sim.World) runner.Setup {
		choice.NewStream(w.Choices(), "network layout", "racks").N(3)
		w.AddNode("server", func() sim.Node { return new(inbox) })
		return runner.Setup{Faults: "calm"}
	})
	r, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{}})
	if err != nil {
		t.Fatal(err)
	}
	for domain, want := range map[string]string{
		"network loss":   "", // although the run has no message
		"network layout": "",
		"netwrok loss":   `domain "netwrok loss": neither Seedbed nor the run of the file makes such a choice: want one like "network loss"`,
		"network layou":  `want one like "network layout"`,
		"Rand":           `want one like "rand"`,
	} {
		overridden, listed := store.NewRepro(r), store.NewRepro(r)
		overridden.Overrides = []choice.Override{{Key: choice.Key{Domain: domain, Subject: "other"}}}
		listed.Listed = &store.ListedRun{List: []steplist.Step{{ID: 1, Do: steplist.Timer, Node: 1, Draws: []steplist.Draw{{Domain: domain}}}}}
		for _, repro := range []*store.Repro{overridden, listed} {
			_, err := replayer.Renew(t.Context(), repro, replayer.Options{Scenario: s})
			if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
				t.Errorf("%s: got %v, want %q", domain, err, want)
			}
		}
	}
}
