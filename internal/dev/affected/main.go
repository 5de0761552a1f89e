// Affected prints the steps of .ci/slow that the change since a revision can affect, each with the reason. The change
// begins where the branch has left the revision, and includes what is not committed.
// Run it in the root of the repository:
//
//	go run ./internal/dev/affected REVISION
//
// With the same argument, .ci/run runs these steps after its own.
package main

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
)

func main() {
	if len(os.Args) != 2 || strings.HasPrefix(os.Args[1], "-") {
		fmt.Fprintln(os.Stderr, "usage: go run ./internal/dev/affected REVISION")
		os.Exit(2)
	}
	if err := printSteps(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "affected:", err)
		os.Exit(2)
	}
}

func printSteps(revision string) error {
	if _, err := os.Stat(".ci/slow"); err != nil {
		return fmt.Errorf("%w: run this in the root of the repository", err)
	}
	// A file that has moved counts at both of its paths.
	changed, err := gitFiles("diff", "-z", "--name-only", "--no-renames", "--merge-base", revision, "--")
	if err != nil {
		return err
	}
	untracked, err := gitFiles("ls-files", "-z", "--others", "--exclude-standard")
	if err != nil {
		return err
	}
	steps, err := allSteps()
	if err != nil {
		return err
	}
	for _, c := range choose(steps, append(changed, untracked...)) {
		fmt.Printf("%-38s %s\n", c.step, c.reason)
	}
	return nil
}

// gitFiles returns the paths that a command of git prints with the flag -z.
func gitFiles(args ...string) ([]string, error) {
	git := exec.Command("git", args...)
	git.Stderr = os.Stderr
	output, err := git.Output()
	if err != nil {
		return nil, fmt.Errorf("%v: %w", git.Args, err)
	}
	return strings.FieldsFunc(string(output), func(c rune) bool { return c == 0 }), nil
}
