package store

import (
	"fmt"
	"strings"
	"testing"
)

func TestReactionsOfAnEarlierFileDoNotLookIntoEnvelopes(t *testing.T) {
	const file = `{"seedbed-repro": %d, "scenario": "s", "traceHash": "0000000000000000", "plan": [
		{"at":"0s","fault":"react","then":"loss","on":"all","share":"100%%","rate":"5%%","lately":"1s","lasts":"1s","nodes":[1]}]}`
	for version, want := range map[int]int{3: 2, 4: 2, 5: 0} {
		r, err := ReadRepro(strings.NewReader(fmt.Sprintf(file, version)))
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Config().SearchVersion; got != want {
			t.Errorf("version %d has the search %d, want %d", version, got, want)
		}
	}
}
