package explain

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestOnlyTheFirstAndLastCrashOfANodeAreShown(t *testing.T) {
	x := &explainer{run: run{to: time.Minute}}
	for i := range 5 {
		at := time.Duration(i+1) * time.Second
		x.episodes = append(x.episodes, Episode{Kind: DownEpisode, Node: 1, Began: at, Ended: at + 1}, Episode{Kind: PauseEpisode, Node: 1, Began: at, Ended: at + 1})
	}
	x.episodes = append(x.episodes, Episode{Kind: DownEpisode, Node: 2, Began: 1, Ended: 2})
	x.omitRepeatedCrashes()
	if diff := cmp.Diff([]bool{false, false, true, false, true, false, true, false, false, false, false}, x.repeated); diff != "" {
		t.Error(diff)
	}
}
