package store

import (
	"fmt"
	"strings"
	"testing"
)

func TestReproFileHasALargeSeedAsText(t *testing.T) {
	const large = 1<<53 + 1
	write := func(seed uint64) string {
		r := Repro{Version: ReproVersion}
		r.Scenario, r.Seed = "lock", seed
		var text strings.Builder
		if err := r.WriteJSON(&text); err != nil {
			t.Fatal(err)
		}
		return text.String()
	}
	if strings.Contains(write(7), "seedText") {
		t.Errorf("a small seed has a text: %s", write(7))
	}
	r, err := ReadRepro(strings.NewReader(write(large)))
	if err != nil || r.Seed != large {
		t.Errorf("got %v, %v", r, err)
	}
	rounded := strings.Replace(write(large), "9007199254740993", "9007199254740992", 1)
	_, err = ReadRepro(strings.NewReader(rounded))
	if !strings.Contains(fmt.Sprint(err), `seedText is "9007199254740993"`) {
		t.Errorf("a rounded seed: got %v", err)
	}
}
