package ability_test

import (
	"slices"
	"testing"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
)

func TestAbilitiesBelongToTheirServers(t *testing.T) {
	w := engine.NewWorld(engine.Options{})
	servers := []engine.NodeID{1, 2, 3}
	if ability.Any(w, ability.Connect) || ability.Can(w, 1, ability.Connect) || ability.Points(w) != nil {
		t.Fatal("a new world has abilities")
	}

	ability.Grant(w, 2, ability.Connect|ability.Commit)
	ability.Grant(w, 2, ability.Stock)
	ability.Announce(w, ability.RunThreads)
	for wanted, want := range map[ability.Ability][]engine.NodeID{
		ability.Commit:                   {2},
		ability.Stock:                    {2},
		ability.StandIn | ability.Commit: {2},
		ability.StandIn:                  nil,
		ability.RunThreads:               nil,
	} {
		if got := ability.Among(w, servers, wanted); !slices.Equal(got, want) {
			t.Errorf("servers %v have ability %b, want %v", got, wanted, want)
		}
	}
	if !ability.Any(w, ability.RunThreads) || !ability.Any(w, ability.Commit) || ability.Any(w, ability.StandIn) {
		t.Error("the world does not have exactly the abilities that were granted or announced")
	}
	if got := ability.Points(w); !slices.Equal(got, []string{ability.BeforeCommit, ability.AfterCommit}) {
		t.Errorf("a world with only a database has the points %q", got)
	}
}
