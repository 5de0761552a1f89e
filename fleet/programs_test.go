//go:build linux && slow

package fleet

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/sim"
)

func programs(tags string) *runner.Scenario {
	return runner.New("programs", func(w *sim.World) runner.Setup {
		w.Program("a", sim.Command{Dir: "../sim/machinetest", Package: "./testdata/program", Args: []string{"serve"}, Tags: tags})
		return runner.Setup{Faults: "crash"}
	})
}

func TestOnlyWorkersWithTheSameBuildsRunPrograms(t *testing.T) {
	testSameBuilds(t, programs(""), programs("other"))
}

func TestOnlyWorkersWithTheSameFilesRunNativePrograms(t *testing.T) {
	script := func(text string) *runner.Scenario {
		path := filepath.Join(t.TempDir(), "server.py")
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		return runner.New("programs", func(w *sim.World) runner.Setup {
			w.Program("a", sim.Command{Executable: path})
			return runner.Setup{Faults: "crash"}
		})
	}
	testSameBuilds(t, script("import time; time.sleep(100)"), script("import time; time.sleep(200)"))
}

func testSameBuilds(t *testing.T, own, different *runner.Scenario) {
	c := embedded(t).(*client)
	h := explore.Hunt{Scenario: own, Seeds: 40}
	want := summary(mustRun(t, h))

	mustJoin(t, c, h)
	var logged string
	other := explore.Worker{
		Scenarios: []*runner.Scenario{different},
		Log:       func(format string, args ...any) { logged += fmt.Sprintf(format, args...) },
	}
	open, err := c.open(t.Context(), other, make(map[string]bool))
	if err != nil || len(open) != 0 || !strings.Contains(logged, "built from other sources") {
		t.Errorf("a worker with another build takes %d hunts and logs %q, %v", len(open), logged, err)
	}

	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error)
	go func() {
		done <- c.Work(ctx, explore.Worker{Scenarios: []*runner.Scenario{h.Scenario}, Workers: 1, Log: t.Logf})
	}()
	defer func() { stop(); <-done }()
	got, err := c.Run(t.Context(), h, nil)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, summary(got)); diff != "" {
		t.Errorf("-alone +fleet:\n%s", diff)
	}
}
