package evidence

import (
	"slices"
	"testing"
)

func TestNamesThatDifferInTheirSecretsAreCountedTogether(t *testing.T) {
	var run Evidence
	run.CountReach(Sometimes, "/?token=first is there", 0)
	run.CountReach(Sometimes, "/?token=second is there", 2)
	run.CountReach(Sometimes, "/?token=third is there", 3)

	want := []Reach{{Sort: Sometimes, Name: "/?token=*** is there", Runs: 1, Times: 5}}
	if !slices.Equal(run.Reached, want) {
		t.Errorf("got %v, want %v", run.Reached, want)
	}
}
