package cli

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/claims"
)

// claimsHelp is the paragraph about claims in the help of the commands that show a repro file.
const claimsHelp = `In place of a file, claim:NAME is a run that comes with Seedbed and refutes a
claim of its course. The name "claim:" alone lists them.`

// namesClaim reports whether the argument of a command stands for a saved run of the course. A file with the same name
// takes precedence.
func namesClaim(argument string) bool {
	if !strings.HasPrefix(argument, claims.Prefix) {
		return false
	}
	_, err := os.Lstat(argument)
	return err != nil
}

// openClaim returns a saved run of the course, if this program has its scenario.
func (a *app) openClaim(name string) (savedFailure, error) {
	repro, err := claims.Open(name)
	var unknown *unknownName
	if errors.As(err, &unknown) { // no command lists them, so the error does
		return savedFailure{}, fmt.Errorf("%v; the claims are:\n  %s", err, strings.Join(unknown.Known, "\n  "))
	}
	if err != nil {
		return savedFailure{}, err
	}
	scenario, err := runner.Find(a.scenarios, repro.Scenario)
	if err != nil {
		return savedFailure{}, fmt.Errorf("%s is a run of the bundled scenario %s, which this program does not have: "+
			"open it with the seedbed command", name, repro.Scenario)
	}
	return savedFailure{repro: repro, scenario: scenario}, nil
}

// orClaims completes the names of claims once their prefix has been typed. Until then they would hide the files.
func orClaims(other completionFunc) completionFunc {
	return func(c *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		if strings.HasPrefix(typed, claims.Prefix) {
			return namesOrFiles(words(claims.Names()...))(c, args, typed)
		}
		return other(c, args, typed)
	}
}
