//go:build linux && amd64 && slow

package nativetest

import (
	"net"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func withC(what string) sim.Command {
	return sim.Command{Package: "./testdata/cgo", Args: []string{what}, Env: []string{"ZONE=b"}}
}

func TestCCodeSeesTheSimulation(t *testing.T) {
	for what, want := range map[string]string{
		"disk":        "0 from C <nil>\n",
		"clock":       "0\n0\n0\n",
		"environment": "b true\n",
		"poll":        "2s\n",
		"lock":        "1\n",
		"mutex":       "1 5s\n",
	} {
		if got := outputOf(t, withC(what), 1); got != want {
			t.Errorf("%s: got %q, want %q", what, got, want)
		}
	}
	first, again, other := outputOf(t, withC("random"), 1), outputOf(t, withC("random"), 1), outputOf(t, withC("random"), 2)
	if first != again || first == other {
		t.Errorf("got the random numbers %q and %q for one seed, and %q for another", first, again, other)
	}
}

func TestCCodeUsesTheNetwork(t *testing.T) {
	var output strings.Builder
	r := mustRun(t, runner.Unwrap(scenarios.New("network", func(w *sim.World) scenarios.Setup {
		output.Reset()
		w.Machine("peer", func() {
			listener, _ := net.Listen("tcp", ":80")
			conn, _ := listener.Accept()
			conn.Write([]byte("y"))
			select {}
		})
		c := withC("network")
		c.Stdout = &output
		w.ClientProgram("client", c)
		return scenarios.Setup{Faults: "calm"}
	})), runner.Config{})
	expect(t, r, checkers.Holds, "")
	if output.String() != "y\n" {
		t.Errorf("got %q, want the answer of the peer", &output)
	}
}

func TestWhatCCodeMustNotDo(t *testing.T) {
	for _, what := range []string{"thread", "process"} {
		expect(t, mustRun(t, client(withC(what)), runner.Config{}), checkers.Unknown,
			`starts a thread or a process in C code, .*: main.go:\d+\n  main._Cfunc_`+what)
	}
	expect(t, mustRun(t, client(withC("crash")), runner.Config{}), checkers.Violated, `SIGSEGV.*main._Cfunc_crash`)
	expect(t, mustRun(t, server(withC("assert")), runner.Config{}), checkers.Violated, `aborted.*_Cfunc_check.*getpid\(\) == 0`)
}

func server(c sim.Command) *runner.Scenario {
	return runner.Unwrap(scenarios.New("server", func(w *sim.World) scenarios.Setup {
		w.Program("server", c)
		return scenarios.Setup{Faults: "calm"}
	}))
}
