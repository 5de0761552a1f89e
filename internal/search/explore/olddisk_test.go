package explore_test

import (
	"strings"
	"testing"

	"seedbed.example/internal/pipeline/replayer"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/scenarios/builtin"
)

func TestAReplaySaysWhatAnEarlierDiskCouldDo(t *testing.T) {
	lsm, _ := builtin.Find("lsm")
	repro, err := store.OpenRepro("testdata/repros/lsm.syncAgain.repro.json")
	if err != nil {
		t.Fatal(err)
	}
	repro.Mistake, repro.Versions = "", store.Versions{}
	for _, old := range []bool{true, false} {
		replay, err := replayer.Exact(t.Context(), repro, lsm, false)
		if err != nil {
			t.Fatal(err)
		}
		if text := replay.Conclusion(); !replay.Fixed() || strings.Contains(text, "its page was written again") != old {
			t.Errorf("from an earlier disk %v: %s", old, text)
		}
		repro.Versions = store.NewRepro(replay.Result).Versions
	}
}
