package executor

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/internal/dev/spectest"
)

// TestMain lets the test binary be a worker.command.for the scenario echo.
func TestMain(m *testing.M) {
	if Served() == "echo" {
		if err := Serve(context.Background(), spectest.Echo()); err != nil {
			panic(err)
		}
		return
	}
	os.Exit(m.Run())
}

func TestOnlyAChildOfTheHuntServes(t *testing.T) {
	for _, inherited := range []string{"echo", "1234567 echo"} {
		if t.Setenv(ServedVariable, inherited); Served() != "" {
			t.Errorf("with %s=%s the process serves %q", ServedVariable, inherited, Served())
		}
	}
}

func TestWorkerProcessThatEndsIsAnError(t *testing.T) {
	worker, err := startWorkerProcess(exec.CommandContext(t.Context(), os.Args[0], "-test.run=^$"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := worker.do(job{}); err == nil ||
		!regexp.MustCompile("has ended: .*\n.*no tests").MatchString(err.Error()) {
		t.Errorf("the error is %v", err)
	}
}

func TestRunIsTheSameInAWorkerProcess(t *testing.T) {
	worker, err := startWorkerProcess(Process(t.Context(), "echo"))
	if err != nil {
		t.Fatal(err)
	}
	defer worker.close()
	rapid.Check(t, func(rt *rapid.T) {
		spec := spectest.Draw(rt)
		here, err := Run(t.Context(), spectest.Echo(), spec.Config())
		if err != nil {
			rt.Fatal(err)
		}
		there, err := worker.do(job{RunSpec: spec})
		if err != nil {
			rt.Fatal(err)
		}
		spectest.Same(rt, "worker process", spectest.ViaJSON(rt, outcomeOf(here, false)), there)
	})
}

func TestOnlyTheEndOfAWorkersOutputIsKept(t *testing.T) {
	var output tail
	line := strings.Repeat("x", 1023) + "\n"
	for range 10 * tailBytes / len(line) {
		fmt.Fprint(&output, line)
	}
	fmt.Fprint(&output, "last words")
	text := output.String()
	if !strings.HasPrefix(text, "(9,437,194 earlier bytes left out)") || !strings.HasSuffix(text, "last words") {
		t.Errorf("got %.50q ... %q", text, text[len(text)-20:])
	}
	if cap(output.kept) > 2*tailBytes {
		t.Errorf("it has %d bytes of memory", cap(output.kept))
	}
}
