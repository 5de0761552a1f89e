package figures

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/sim/history"
)

func TestQuantilesAreNearestRanks(t *testing.T) {
	f := New()
	for i := range int64(1000) {
		f.samples["size"] = append(f.samples["size"], sample{value: i*7%1000 + 1})
	}
	for name, want := range map[string]float64{"p1-size": 10, "p50-size": 500, "p99-size": 990, "p99.9-size": 999, "p99.95-size": 1000, "max-size": 1000} {
		if got, ok := f.Value(name); got != want || !ok {
			t.Errorf("%s = %v, %v; want %v", name, got, ok, want)
		}
	}
}

func TestNames(t *testing.T) {
	for _, name := range []string{"", "msgs", "msgs/s", "latency-ns", "p0-size", "p100-size", "p99-", "my figure/op", "p99.12345-size"} {
		if n, ok := parse(name); ok {
			t.Errorf("%q is taken for the figure %+v", name, n)
		}
	}
	for name, want := range map[string]bool{"msgs/op": true, "p99-size": true, "msgs/run": false, "max-size": false, "max-recovery-ns": true} {
		if NeedsLoad(name) != want {
			t.Errorf("NeedsLoad(%q) = %v", name, !want)
		}
	}
}

func TestLongestWait(t *testing.T) {
	type op struct {
		call, end time.Duration // it never ends if that is 0
		answered  bool
	}
	const fault = 100
	for name, test := range map[string]struct {
		operations []op
		want       sample
	}{
		"idle clients don't wait":          {[]op{{0, 50, true}, {900, 903, true}}, sample{3, 900}},
		"it begins with the fault":         {[]op{{20, 400, true}}, sample{300, 100}},
		"a reply that was on its way":      {[]op{{98, 101, true}, {99, 400, true}}, sample{299, 101}},
		"a client gives up, and goes on":   {[]op{{110, 111, false}, {200, 201, false}, {300, 305, true}}, sample{96, 110}},
		"a client gives up, and is idle":   {[]op{{110, 150, false}, {5000, 5005, true}}, sample{45, 110}},
		"others are served meanwhile":      {[]op{{100, 400, true}, {190, 200, true}, {340, 350, true}}, sample{150, 200}},
		"nobody is ever served again":      {[]op{{100, 110, true}, {200, 300, false}, {300, 400, false}}, sample{200, 200}},
		"a client has crashed":             {[]op{{110, 0, false}, {500, 505, true}}, sample{5, 500}},
		"all were served before the fault": {[]op{{0, 50, true}}, sample{}},
	} {
		var operations []history.Operation
		var answers []time.Duration
		for _, o := range test.operations {
			operations = append(operations, history.Operation{Call: o.call, Return: o.end})
			if o.answered {
				answers = append(answers, o.end)
			}
		}
		slices.Sort(answers)
		if got := longestWait(operations, answers, fault); got != test.want {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}
