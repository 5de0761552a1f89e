// Package scripttest runs scripts that test the seedbed command, in the language of package testscript.
//
// The line "exits CODE seedbed ..." runs a command and checks its exit code. The condition [slow] and the variable
// $SLOW, true or false, say whether the build has the tag "slow". With SCRIPT_UPDATE=1, the expected output in the
// scripts is updated.
package scripttest

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"testing"

	"github.com/rogpeppe/go-internal/gotooltest"
	"github.com/rogpeppe/go-internal/testscript"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/dev/slow"
)

// Run runs scripts, with further variables of the form NAME=VALUE. TestMain must have given the command "seedbed" to
// testscript.Main.
func Run(t *testing.T, files []string, variables ...string) {
	program, err := exec.LookPath("seedbed")
	if err != nil {
		t.Fatal(err)
	}
	var caches struct{ GOCACHE, GOMODCACHE string }
	if err := (gocmd.Go{}).JSON(t.Context(), &caches, "env", "-json", "GOCACHE", "GOMODCACHE"); err != nil {
		t.Fatal(err)
	}
	userCache, _ := os.UserCacheDir()
	params := testscript.Params{
		Files:         files,
		UpdateScripts: os.Getenv("SCRIPT_UPDATE") != "",
		Setup: func(env *testscript.Env) error {
			env.Vars = append(env.Vars, variables...)
			env.Setenv("SEEDBED", program)                // vet runs the go command, which runs seedbed
			env.Setenv("GOCACHE", caches.GOCACHE)         // for scripts that run the go command
			env.Setenv("USER_CACHE", userCache)           // with another one, programs would compile the standard library again
			env.Setenv("USER_MODULES", caches.GOMODCACHE) // the GOMODCACHE for scripts that import Seedbed
			env.Setenv("GOTOOLCHAIN", "local")
			// With other flags than the go command around them, scripts would compile everything again.
			env.Setenv("GOFLAGS", os.Getenv("GOFLAGS"))
			env.Setenv("GOGC", os.Getenv("GOGC"))
			env.Setenv("SLOW", strconv.FormatBool(slow.Enabled))
			return nil
		},
		Condition: func(name string) (bool, error) {
			if name != "slow" {
				return false, fmt.Errorf("unknown condition %q", name)
			}
			return slow.Enabled, nil
		},
		Cmds: map[string]func(ts *testscript.TestScript, neg bool, args []string){"exits": exits},
	}
	if err := gotooltest.Setup(&params); err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, params)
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
