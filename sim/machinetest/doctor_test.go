//go:build linux && (amd64 || arm64)

package machinetest

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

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
		scenario := scenarios.New("differs", func(w *sim.World) scenarios.Setup {
			value := test.build()
			w.Machine("machine", func() { os.WriteFile("/value", fmt.Appendf(nil, "%200d", value()), 0o666) })
			return scenarios.Setup{Faults: "calm", Span: time.Second}
		})
		report, err := doctor.Examination{Scenario: scenario, Seeds: 1}.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if f := report.Finding; f == nil || f.Cause != test.cause || !strings.Contains(f.Why, test.why) {
			t.Errorf("got %v, want %q with %q", f, test.cause, test.why)
		}
	}
}
