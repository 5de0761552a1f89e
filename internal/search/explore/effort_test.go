package explore

import (
	"fmt"
	"testing"
)

func TestQuartilesCountMissesAsInfinite(t *testing.T) {
	for name, c := range map[string]struct {
		effort Effort
		want   string // quartiles 0 to 4
	}{
		"all found":       {Effort{Hunts: 5, Runs: []uint64{1, 2, 3, 9, 1400}, Seconds: []float64{.1, .2, .3, .4, .5}}, "1/0.1 2/0.2 3/0.3 9/0.4 1400/0.5 "},
		"between two":     {Effort{Hunts: 2, Runs: []uint64{10, 20}, Seconds: []float64{1, 2}}, "10/1 13/1.25 15/1.5 18/1.75 20/2 "},
		"three of five":   {Effort{Hunts: 5, Runs: []uint64{1, 2, 3}, Seconds: []float64{.1, .2, .3}}, "1/0.1 2/0.2 3/0.3 none none "},
		"half of them":    {Effort{Hunts: 4, Runs: []uint64{1, 2}, Seconds: []float64{.1, .2}}, "1/0.1 2/0.175 none none none "},
		"none found":      {Effort{Hunts: 1}, "none none none none none "},
		"no hunts at all": {Effort{}, "none none none none none "},
	} {
		got := ""
		for quartile := range 5 {
			if runs, seconds, found := c.effort.Quartile(quartile); found {
				got += fmt.Sprintf("%d/%.4g ", runs, seconds)
			} else {
				got += "none "
			}
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}
