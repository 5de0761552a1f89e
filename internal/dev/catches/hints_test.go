package main

import (
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

func TestOnlyEssentialSettingsRemain(t *testing.T) {
	withSettings := 0
	for _, scenario := range bundled.All() {
		for _, m := range withoutHints(scenario).Mistakes {
			if len(m.Needs) != len(essential[m.ID]) {
				t.Errorf("%s has the settings %v, want %v", m.ID, m.Needs, essential[m.ID])
			}
			if len(m.Needs) > 0 {
				withSettings++
			}
		}
	}
	if withSettings != len(essential) {
		t.Errorf("%d bugs have settings, but essential lists %d", withSettings, len(essential))
	}
}

func TestNoNamesRemain(t *testing.T) {
	names := []string{"name"}
	hinted := runner.New("hinted", func(*sim.World) runner.Setup {
		return runner.Setup{Kinds: names, Points: names, Alternatives: names, Core: 3}
	})
	got := withoutHints(hinted).Build(nil, nil, "")
	if got.Kinds != nil || got.Points != nil || got.Alternatives != nil || got.Core != 3 {
		t.Errorf("got %+v, want only Core", got)
	}
}
