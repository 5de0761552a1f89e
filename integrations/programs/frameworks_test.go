package programs

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/runner"
	"seedbed.example/internal/watch/evidence"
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
			result, err := scenarios.New(framework, func(w *sim.World) scenarios.Setup {
				w.Program("web", sim.Command{Dir: "testdata/frameworks", Package: ".", Args: []string{framework}})
				w.Go("client", func(p *sim.Process) {
					p.Sleep(time.Second)
					p.Run(func() {
						_, err := http.Get("http://web" + path)
						answered = err == nil
					})
				})
				return scenarios.Setup{Faults: "calm"}
			}).Inner().Run(t.Context(), runner.Config{})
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
			result, err := scenarios.New("asserts", func(w *sim.World) scenarios.Setup {
				w.Program("store", sim.Command{Dir: dir, Package: ".", Args: []string{argument}})
				return scenarios.Setup{Faults: "calm"}
			}).Inner().Run(t.Context(), runner.Config{Plan: failingSyncs})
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

// The SDK does not work in the process of a test, which must say so.
func TestAssertionsOnMachinesAreNotTested(t *testing.T) {
	dir := moduleWithSDK(t, "v0.9.0")
	output, err := exec.Command("go", "-C", dir, "tool", "simtest", "-count=1", "-v", ".").CombinedOutput()
	if want := "not tested: assertions of the Antithesis SDK"; err != nil || !strings.Contains(string(output), want) {
		t.Errorf("got %v, want %q in\n%s", err, want, output)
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
