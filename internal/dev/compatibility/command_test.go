//go:build long || slow

package compatibility_test

import (
	"errors"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"seedbed.example/checkers"
	"seedbed.example/cli"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/builtin"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"seedbed": func() {
		cli.Main(append(builtin.All(), own...)...)
	}})
}

// hasPrograms says whether this platform can simulate unmodified programs.
const hasPrograms = runtime.GOOS == "linux" && (runtime.GOARCH == "amd64" || runtime.GOARCH == "arm64")

// own has scenarios that bring out fields of the output which the bundled ones do not, or only slowly.
var own = []*scenarios.Scenario{
	scenarios.New("undecided", undecided), scenarios.New("failing", failing), scenarios.New("changing", changing),
}

// idle is a server that answers every operation with nothing.
type idle struct{ env sim.Env }

func (s *idle) Start(env sim.Env)                      { s.env = env }
func (s *idle) Receive(from sim.NodeID, _ sim.Message) { s.env.Send(from, history.Output{}) }

func holding(w *sim.World) scenarios.Setup {
	server := w.AddNode("server", func() sim.Node { return &idle{} })
	return scenarios.Setup{
		Workload: scenarios.Workload{Store: scenarios.Server(server, 50*time.Millisecond)},
		Check:    func() (checkers.Verdict, []checkers.Violation) { return checkers.Holds, nil },
	}
}

func undecided(w *sim.World) scenarios.Setup {
	setup := holding(w)
	setup.Check = func() (checkers.Verdict, []checkers.Violation) { return checkers.Unknown, nil }
	return setup
}

func failing(w *sim.World) scenarios.Setup {
	setup := holding(w)
	setup.Check = func() (checkers.Verdict, []checkers.Violation) {
		v := checkers.Violation{Checker: "invariants", Kind: "idle", Message: "nothing is stored"}
		return checkers.Violated, []checkers.Violation{v}
	}
	return setup
}

func changing(w *sim.World) scenarios.Setup {
	setup := holding(w)
	w.Go("sleeper", func(p *sim.Process) {
		p.Sleep(time.Second + time.Duration(time.Now().UnixMicro()%1e7)) //seedbed:allow the doctor must find this
		p.Send(1, history.Input{F: history.Read})
	})
	return setup
}

// run runs a command, checks its exit code, and returns its standard output and standard error.
func run(t *testing.T, c *exec.Cmd, code int) (out, errOut string) {
	t.Helper()
	var stdout, stderr strings.Builder
	c.Stdout, c.Stderr = &stdout, &stderr
	var exit *exec.ExitError
	if err := c.Run(); err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	if got := c.ProcessState.ExitCode(); got != code {
		t.Fatalf("%v: exit code %d, want %d\n%s%s", c.Args, got, code, &stdout, &stderr)
	}
	return stdout.String(), stderr.String()
}

// seedbed runs today's command in a directory.
func seedbed(t *testing.T, dir string, code int, args ...string) (out, errOut string) {
	t.Helper()
	c := exec.CommandContext(t.Context(), "seedbed", args...)
	c.Dir = dir
	return run(t, c, code)
}

func contains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("want %q in:\n%s", part, text)
		}
	}
}
