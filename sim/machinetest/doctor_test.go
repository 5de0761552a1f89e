//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/doctor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

var worldsBuilt int

func TestDoctorNamesCausesOnMachines(t *testing.T) {
	outlives := 0
	for _, test := range []struct {
		build func() (value func() int)
		cause doctor.Cause
		why   string
	}{
		{func() func() int { worldsBuilt++; return func() int { return worldsBuilt } }, //seedbed:allow the doctor must find it
			doctor.KeptState, "machinetest.worldsBuilt"},
		{func() func() int { outlives++; return func() int { return outlives } }, doctor.Unsimulated, "machine"},
	} {
		scenario := runner.Unwrap(scenarios.New("differs", func(w *sim.World) scenarios.Setup {
			value := test.build()
			w.Machine("machine", func() { os.WriteFile("/value", fmt.Appendf(nil, "%200d", value()), 0o666) })
			return scenarios.Setup{Faults: "calm", Span: time.Second}
		}))
		report, err := doctor.Examination{Scenario: scenario, Seeds: 1}.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if f := report.Finding; f == nil || f.Cause != test.cause || !strings.Contains(f.Why, test.why) {
			t.Errorf("got %v, want %q with %q", f, test.cause, test.why)
		}
	}
}

func TestHashesDoNotDependOnWhereTheSourcesAre(t *testing.T) {
	hashes := func(output string) [2]sim.Hash {
		scenario := runner.Unwrap(scenarios.New("prints", func(w *sim.World) scenarios.Setup {
			w.Machine("machine", func() { fmt.Fprintln(os.Stderr, output) })
			return scenarios.Setup{Faults: "calm", Span: time.Second}
		}))
		result, err := scenario.Run(t.Context(), runner.Config{})
		if err != nil {
			t.Fatal(err)
		}
		whole, err := doctor.Hash(t.Context(), scenario, runner.Config{})
		if err != nil {
			t.Fatal(err)
		}
		return [2]sim.Hash{result.Hash, whole}
	}
	for _, format := range []string{
		"%s/example.com/m@v1.0.0/m.go:7: failed",
		"main.main()\n\t%s/example.com/m@v1.0.0/m.go:7 +0x1d",
		"level=ERROR source=%s/example.com/m@v1.0.0/m.go:7",
		`{"caller":"m/m.go:7","stacktrace":"m.(*T).F\n\t%s/example.com/m@v1.0.0/m.go:7"}`,
	} {
		here := hashes(fmt.Sprintf(format, "/go/pkg/mod"))
		for _, cache := range []string{"/home/somebody/go/pkg/mod", "/cache/modules"} {
			if there := hashes(fmt.Sprintf(format, cache)); there != here {
				t.Errorf("%q: the hashes are %v, but %v with the modules in %s", format, here, there, cache)
			}
		}
		otherLine := strings.ReplaceAll(format, "m.go:7", "m.go:8")
		if hashes(fmt.Sprintf(otherLine, "/go/pkg/mod"))[1] == here[1] {
			t.Errorf("%q: the doctor does not notice another line", format)
		}
	}
	if hashes("m/m.go:7: failed")[0] == hashes("m/m.go:7: succeeded")[0] {
		t.Error("the trace hash does not cover the length of other output")
	}
}

// A dozen has many fields, and only the next test encodes one.
type dozen[T any] struct{ A, B, C, D, E, F, G, H, I, J, K, L T }

func TestRunThatFillsSharedCachesIsLikeLaterOnes(t *testing.T) {
	var wide struct {
		Texts   dozen[dozen[string]]
		Numbers dozen[dozen[[]int]]
		Flags   dozen[dozen[map[string]*bool]]
		Others  dozen[dozen[dozen[float32]]]
	}
	took := func() []string {
		return run(t, time.Second, func(w *sim.World) sim.NodeID {
			return w.Machine("a", func() {
				began := time.Now()
				json.Marshal(wide)
				fmt.Println(time.Since(began))
			})
		})
	}
	equal(t, took(), took()...)
}
