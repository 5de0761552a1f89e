//go:build linux && amd64 && slow

package nativetest

import (
	"strings"
	"testing"
	"testing/fstest"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

func TestInputsHaveFilesThatARunDoesNotRead(t *testing.T) {
	inputs := func(text string) string {
		command := sim.Command{Executable: "true", Files: fstest.MapFS{"etc/settings": {Data: []byte(text)}}}
		var out strings.Builder
		host.Of((*engine.World)(mustRun(t, client(command), runner.Config{}).World)).WriteInputs(&out)
		return out.String()
	}
	first, same, other := inputs("a"), inputs("a"), inputs("b")
	if first != same || first == other {
		t.Errorf("got %q, %q and %q, want only the last to differ", first, same, other)
	}
}
