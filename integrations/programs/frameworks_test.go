package programs

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

func TestPanicsThatFrameworksRecover(t *testing.T) {
	for _, framework := range []string{"gin", "echo", "chi", "fiber"} {
		for path, want := range map[string]string{
			"/panic": "recovered panic: a handler of web (node 1) panicked: out of order\n  main.handle\n",
			"/other": "",
		} {
			answered := false
			result, err := runner.Unwrap(scenarios.New(framework, func(w *sim.World) scenarios.Setup {
				w.Program("web", sim.Command{Dir: "testdata/frameworks", Package: ".", Args: []string{framework}})
				w.Go("client", func(p *sim.Process) {
					p.Sleep(time.Second)
					p.Run(func() {
						_, err := http.Get("http://web" + path)
						answered = err == nil
					})
				})
				return scenarios.Setup{Faults: "calm"}
			})).Run(t.Context(), runner.Config{})
			if err != nil {
				t.Fatal(err)
			}
			got := ""
			for _, v := range result.World.Violations() {
				got += v.Checker + ": " + v.Message
			}
			if !strings.HasPrefix(got, want) || want == "" && (got != "" || !answered) {
				t.Errorf("%s %s: got %q and an answer %v, want %q", framework, path, got, answered, want)
			}
		}
	}
}

// The SDK writes only the first failure of an assertion. Its memory of that is a map until v0.7, and then a sync.Map.
func TestExcusedAssertionHidesNoLaterFailure(t *testing.T) {
	failingSyncs := faults.Plan{{For: time.Second, Fault: faults.SyncFailure{Node: 1, Rate: choice.Always}}}
	for _, version := range []string{"v0.7.2", "v0.9.0", "v0.9.0-default-no-op"} {
		dir := moduleWithSDK(t, version)
		for argument, want := range map[string]checkers.Verdict{"bug": checkers.Violated, "correct": checkers.Holds} {
			result, err := runner.Unwrap(scenarios.New("asserts", func(w *sim.World) scenarios.Setup {
				w.Program("store", sim.Command{Dir: dir, Package: ".", Args: []string{argument}})
				return scenarios.Setup{Faults: "calm"}
			})).Run(t.Context(), runner.Config{Plan: failingSyncs})
			if err != nil {
				t.Fatal(err)
			}
			shown := result.Evidence()
			if excused := shown.Count(evidence.ExcusedAssertions); result.Verdict != want || excused != 3 {
				t.Errorf("%s, %s: got %s after %d excused failures, want %s after 3", version, argument, result.Verdict, excused, want)
			}
		}
	}
}

// The names of the tests in testdata/asserts end in their results.
func TestAssertionsCountInTheProcessOfATest(t *testing.T) {
	const message = `"the record is saved"`
	for _, version := range []string{"v0.7.2", "v0.9.0", "v0.9.0-default-no-op"} {
		command := exec.Command("go", "-C", moduleWithSDK(t, version), "tool", "simtest", "-count=1", "-v", ".", "-rapid.seed=1")
		command.Env = append(command.Environ(), "CGO_ENABLED=0") // which saves the second build
		output, _ := command.CombinedOutput()
		withoutSubtests := regexp.MustCompile(`=== RUN +\w+/`).ReplaceAllString(string(output), "")
		tests := strings.Split(withoutSubtests, "=== RUN   ")[1:]
		if len(tests) != 14 {
			t.Fatalf("%s: want 14 tests in:\n%s", version, output)
		}
		for _, log := range tests {
			name, _, _ := strings.Cut(log, "\n")
			want := []string{"--- PASS: " + name}
			switch {
			case strings.HasSuffix(version, "no-op"):
			case strings.HasSuffix(name, "Fails"):
				want = []string{message + " does not hold at"}
			case name == "TestSometimesIsUnknown":
				want = []string{"unknown", "it is never met"}
			case strings.HasSuffix(name, "IsUnknown"):
				want = []string{"unknown", message + " at main.go:11 of the Antithesis SDK has failed outside of any machine"}
			}
			for _, text := range want {
				if !strings.Contains(log, text) {
					t.Errorf("%s: %q is not in the output of %s", version, text, log)
				}
			}
		}
	}
}

// moduleWithSDK returns the directory of a module with the program testdata/asserts and a version of the SDK.
func moduleWithSDK(t *testing.T, version string) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/asserts")); err != nil {
		t.Fatal(err)
	}
	seedbed, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	goMod := fmt.Sprintf(`module example.com/asserts
		go 1.26
		require github.com/antithesishq/antithesis-sdk-go %s
		require seedbed.example v0.0.0
		replace seedbed.example => %q
		tool seedbed.example/cmd/simtest`, version, seedbed)
	if err := os.WriteFile(filepath.Join(dir, "go.mod"), []byte(goMod), 0o666); err != nil {
		t.Fatal(err)
	}
	if output, err := exec.Command("go", "-C", dir, "mod", "tidy").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return dir
}
