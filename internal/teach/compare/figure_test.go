//go:build long || slow

package compare

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	sweep "seedbed.example/internal/dev/slow"
)

func TestEachComparisonHasSliders(t *testing.T) {
	for _, c := range All() {
		if len(c.Sliders) == 0 {
			t.Errorf("%s has no sliders", c.ID)
		}
		for _, s := range c.Sliders {
			for _, value := range []int{s.Default, s.Max} {
				if err := (Settings{s.ID: value}).check(c.Sliders); err != nil {
					t.Errorf("%s: %v", c.ID, err)
				}
			}
		}
	}
}

func TestSlidersChangeTheCharts(t *testing.T) {
	for _, c := range All() {
		if !sweep.Or(slices.Contains([]string{"bulkhead", "migration", "objectives"}, c.ID), true) {
			continue
		}
		t.Run(c.ID, func(t *testing.T) {
			var done []int
			figure, err := Draw(c.ID, 1, nil, func(f Figure) { done = append(done, f.Done) })
			if err != nil {
				t.Fatal(err)
			}
			if len(done) != figure.Runs || done[len(done)-1] != figure.Runs-1 || figure.Done != figure.Runs {
				t.Errorf("progress %v, and then %d of %d", done, figure.Done, figure.Runs)
			}
			report, _ := c.Run(1, nil)
			want := report.JSON["lesson"].(string)
			if !slices.Equal(strings.Fields(figure.Lesson), strings.Fields(want)) {
				t.Errorf("the lesson is %q, and that of the command %q", figure.Lesson, want)
			}
			for _, s := range c.Sliders {
				for _, value := range sweep.Or([]int{s.Min}, []int{s.Min, s.Max}) {
					moved, err := Draw(c.ID, 1, Settings{s.ID: value}, func(Figure) {})
					same := fmt.Sprint(moved.Charts) == fmt.Sprint(figure.Charts)
					if err != nil || same != (value == s.Default) || same != (moved.Lesson != "") {
						t.Errorf("%s=%d: error %v, lesson %q, charts %v", s.ID, value, err, moved.Lesson, moved.Charts)
					}
				}
			}
		})
	}
}

func TestDrawRefusesWhatNoSliderCanBe(t *testing.T) {
	for want, set := range map[string]Settings{
		`no slider "speed": want one of load, timeout`: {"speed": 1},
		"slider load: 0: want 200 to 1000":             {"load": 0},
		"in steps of 50":                               {"load": 701},
	} {
		if _, err := Draw("retries", 1, set, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %s", set, err, want)
		}
	}
	if _, err := Draw("nothing", 1, nil, nil); err == nil || !strings.Contains(err.Error(), "no comparison") {
		t.Errorf("an unknown comparison: %v", err)
	}
}
