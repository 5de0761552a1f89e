package cli

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/terminal"
	"seedbed.example/internal/search/doctor"
	"seedbed.example/internal/teach/source"
)

// isPath reports whether the argument is the path of a package, not a scenario.
func isPath(target string) bool {
	return strings.HasPrefix(target, ".") || filepath.IsAbs(target)
}

// doctorTestsObject is the result for a package of tests as JSON.
type doctorTestsObject struct {
	Package string           `json:"package"`
	Seeds   uint64           `json:"seeds"` // for each test
	Verdict checkers.Verdict `json:"verdict"`
	*doctor.TestsReport
}

// doctorTests checks the tests of a package.
func (a *app) doctorTests(c *cobra.Command, path string, seeds uint64) error {
	for _, flag := range []string{"mistake", "faults", "nodes", "set", "from"} {
		if c.Flags().Changed(flag) {
			return fmt.Errorf("--%s doesn't apply to tests: those of %s define their own scenarios", flag, path)
		}
	}
	tests := doctor.Tests{Seeds: seeds, Command: func(ctx context.Context) *exec.Cmd {
		return gocmd.Go{}.Command(ctx, "test", "-count=1", path)
	}}
	if terminal.Is(a.rawErr) {
		tests.Progress = func(c doctor.Conditions) { fmt.Fprintf(a.err, "go test %s %v ...\n", path, c) }
	}
	ctx, stop := source.ShowProgress(c.Context(), a.newLog(), "building and running the tests")
	report, err := tests.Run(ctx)
	stop()
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	a.exitWith(report.Verdict())
	if a.json() {
		a.print(doctorTestsObject{path, seeds, report.Verdict(), report})
	} else {
		a.doctorTestsText(path, report)
	}
	return nil
}

func (a *app) doctorTestsText(path string, r *doctor.TestsReport) {
	fmt.Fprintf(a.out, "%s, determinism: %s\n", path, a.paint.Verdict(r.Verdict()))
	if len(r.Processes) > 0 {
		fmt.Fprintf(a.out, "%s had the same result %s.\n", prose.LargeCount(r.Runs, "run"),
			strings.Join(each(r.Processes, doctor.Conditions.String), ", "))
	}
	switch {
	case r.Interrupted:
		fmt.Fprintln(a.out, "Interrupted before all tests were run.")
	case r.Failed != nil:
		fmt.Fprintf(a.out, "\nThe tests failed %v:\n%s", r.Failed.Conditions, r.Failed.Output)
	case r.Mismatch != nil:
		fmt.Fprintf(a.out, "\n%v\n", r.Mismatch)
	}
}
