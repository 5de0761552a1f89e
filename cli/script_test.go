package cli

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/gotooltest"
	"github.com/rogpeppe/go-internal/testscript"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/scenarios/builtin"
)

const storedRepros = "../internal/search/explore/testdata/repros"

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){
		"seedbed": func() { Main(builtin.All()...) },
		"depot":   func() { Main(depotScenarios()...) },
	})
}

// TestScripts runs the scripts in testdata/script, which run the command and check its
// output. The line "exits CODE seedbed ..." also checks the exit code. With
// SCRIPT_UPDATE=1, the expected output in the scripts is updated.
//
// The condition [slow] and the variable $SLOW, true or false, say whether the build has the tag "slow". $REPROS is
// a directory with a shrunk run for each mistake.
func TestScripts(t *testing.T) { runScripts(t, "testdata/script") }

// TestScriptsWithOwnScenario runs the command with a scenario that is very different
// from the built-in ones.
func TestScriptsWithOwnScenario(t *testing.T) { runScripts(t, "testdata/depot") }

func runScripts(t *testing.T, directory string) {
	repros, err := filepath.Abs(storedRepros)
	if err != nil {
		t.Fatal(err)
	}
	params := testscript.Params{
		Files:         scripts(t, directory),
		UpdateScripts: os.Getenv("SCRIPT_UPDATE") != "",
		Setup: func(env *testscript.Env) error {
			env.Setenv("GOCACHE", goCache(t)) // for scripts that run the go command
			env.Setenv("REPROS", repros)
			cache, _ := os.UserCacheDir()
			env.Setenv("USER_CACHE", cache) // with another one, programs would compile the standard library again
			env.Setenv("SLOW", strconv.FormatBool(slow.Enabled))
			return nil
		},
		Condition: func(name string) (bool, error) {
			if name != "slow" {
				return false, fmt.Errorf("unknown condition %q", name)
			}
			return slow.Enabled, nil
		},
		Cmds: map[string]func(ts *testscript.TestScript, neg bool, args []string){
			"exits": exits,
		},
	}
	if err := gotooltest.Setup(&params); err != nil { // vet runs the go command, which runs seedbed
		t.Fatal(err)
	}
	setup := params.Setup
	params.Setup = func(env *testscript.Env) error {
		program, err := exec.LookPath("seedbed")
		env.Setenv("SEEDBED", program)
		return errors.Join(err, setup(env))
	}
	testscript.Run(t, params)
}

// scripts lists the scripts in a directory; with -short, only the hunt.
func scripts(t *testing.T, directory string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(directory, "*.txt"))
	if err != nil {
		t.Fatal(err)
	}
	if hunt := filepath.Join(directory, "hunt.txt"); testing.Short() && slices.Contains(files, hunt) {
		return []string{hunt}
	}
	return files
}

// goCache returns the build cache of the go command.
func goCache(t *testing.T) string {
	t.Helper()
	directory, err := exec.Command("go", "env", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(directory))
}

func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE COMMAND ...")
	}
	want, err := strconv.Atoi(args[0])
	if err != nil {
		ts.Fatalf("exits: %v", err)
	}
	code := 0
	if err := ts.Exec(args[1], args[2:]...); err != nil {
		var exit *exec.ExitError
		if !errors.As(err, &exit) {
			ts.Fatalf("%v", err)
		}
		code = exit.ExitCode()
	}
	if code != want {
		ts.Fatalf("exit code %d, want %d", code, want)
	}
}
