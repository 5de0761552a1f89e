//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/simtest"
)

// The first three seeds run in the process of the test, and some of the next three in worker processes.
func TestErrorOnAMachineFailsTheTestInAnyProcess(t *testing.T) {
	const variable, message = "WRONG_SEED", "the answer is wrong"
	if wrong, err := strconv.ParseUint(os.Getenv(variable), 10, 64); err == nil {
		mark := func(source choice.Source) uint64 { return choice.NewStream(source, "test", "mark").N(1 << 40) }
		simtest.Run(t, 10, func(w *sim.World) scenarios.Setup {
			fails := mark(w.Choices()) == mark(choice.Seed(wrong))
			w.Machine("server", func() {
				if fails {
					t.Error(message)
				}
				time.Sleep(time.Hour)
			})
			return scenarios.Setup{Faults: "calm"}
		})
		return
	}

	for seed := 3; seed <= 5; seed++ {
		test := exec.CommandContext(t.Context(), "/proc/self/exe", "-test.v", "-test.timeout=5m", "-test.run=^"+t.Name()+"$")
		test.Env = append(test.Environ(), "GOMAXPROCS=3", fmt.Sprint(variable, "=", seed))
		printed, err := test.CombinedOutput()
		output := string(printed)
		if err == nil || !strings.Contains(output, message) || !strings.Contains(output, fmt.Sprintf("SEEDBED_SEED=%d ", seed)) {
			t.Errorf("seed %d: the test has ended with %v:\n%s", seed, err, output)
		}
	}
}
