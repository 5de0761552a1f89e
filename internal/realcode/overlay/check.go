package overlay

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"

	"seedbed.example/internal/base/sorted"
)

//go:embed repeatable.go.txt
var repeatable string

const platform = runtime.GOOS + "/" + runtime.GOARCH

// tested is the platform on which the tests of Seedbed run. For the others, the overlay is only known to compile.
const tested = "linux/amd64"

// Check makes sure that a seed is the same run each time, when the overlay is first used on a platform other than the
// tested one. It calls begins if there is something to do.
func (t *Toolchain) Check(ctx context.Context, begins func(platform string)) error {
	if platform == tested {
		return nil
	}
	return t.checkOnce(ctx, repeatable, begins)
}

// checkOnce runs some tests, unless a file beside the overlay says that they have passed.
func (t *Toolchain) checkOnce(ctx context.Context, source string, begins func(platform string)) error {
	passed := filepath.Join(filepath.Dir(t.Overlay), "repeatable-"+runtime.GOOS+"-"+runtime.GOARCH)
	if _, err := os.Stat(passed); err == nil {
		return nil
	}
	begins(platform)
	if err := t.check(ctx, source); err != nil {
		return fmt.Errorf("runs with %s on %s are not repeatable, so no verdict could be trusted: %w\n"+
			"Install and run the command on %s, for example in your CI", t.Version, platform, err, tested)
	}
	return os.WriteFile(passed, nil, 0o666)
}

var observed = regexp.MustCompile(`(?m)^observed \w+$`)

func (t *Toolchain) check(ctx context.Context, source string) error {
	dir, err := os.MkdirTemp("", "seedbed-check-*")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	write := func(name, text string) error { return os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666) }
	const schedule = "version 8\nseed %d\nprocess 2026-01-01T12:00:00Z\nend\n"
	if err := errors.Join(write("go.mod", fmt.Sprintf("module repeatable\n\ngo 1.%d\n", oldest)),
		write("a_test.go", source),
		write("1", fmt.Sprintf(schedule, 1)), write("2", fmt.Sprintf(schedule, 2))); err != nil {
		return err
	}
	binary := filepath.Join(dir, "repeatable.test")
	build := t.Command(ctx, "test", "-c", "-vet=off", "-o="+binary)
	build.Dir, build.Env = dir, append(build.Env, "GOFLAGS=", "GOWORK=off", "GOOS=", "GOARCH=")
	if output, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("the test of that does not compile: %w\n%s", err, output)
	}
	for test, variable := range map[string]string{"TestOwnBubble": "SEEDBED_SEED=",
		"TestProcess": "SEEDBED_SCHEDULE="} {
		run := func(env ...string) (string, error) {
			cmd := exec.CommandContext(ctx, binary, "-test.run="+test, "-test.timeout=1m")
			cmd.Dir, cmd.Env = dir, env
			output, err := cmd.CombinedOutput()
			if err != nil || !observed.Match(output) {
				return "", fmt.Errorf("%s fails (%v):\n%s", test, err, output)
			}
			return observed.FindString(string(output)), nil
		}
		if err := sameForOneSeed(test, variable, run); err != nil {
			return err
		}
	}
	return nil
}

// sameForOneSeed compares processes with different numbers of threads and garbage collections.
func sameForOneSeed(test, variable string, run func(env ...string) (string, error)) error {
	const processes = 12
	var results []string
	for i := range processes {
		result, err := run(variable+"1", fmt.Sprint("GOMAXPROCS=", []int{1, 2, 8}[i%3]),
			fmt.Sprint("GOGC=", []int{100, 5}[i%2]))
		if err != nil {
			return err
		}
		results = append(results, result)
	}
	sorted.Strings(results)
	if results = slices.Compact(results); len(results) > 1 {
		return fmt.Errorf("%s has %d different results in %d runs with one seed", test, len(results), processes)
	}
	other, err := run(variable + "2")
	if err == nil && other == results[0] {
		return fmt.Errorf("%s has the same result with another seed", test)
	}
	return err
}
