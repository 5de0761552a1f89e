package simulation

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestBuild(t *testing.T) {
	var output strings.Builder
	w := scenarios.NewWorld(sim.Options{Choices: choice.Zero{}})
	defer w.Close()
	w.Program("api", sim.Command{Dir: "..", Package: "./cmd/server", Stdout: &output})
	w.RunFor(2 * time.Hour)
	if output.Len() == 0 {
		t.Fatalf("the program has printed nothing: %v", w.Violations())
	}
	t.Log(output.String())
}
