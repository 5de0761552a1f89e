package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/realcode/overlay"
)

// testdata has the packages of docs/measurements/gotests.md.
const testdata = "./internal/gotest/schedules/testdata/"

// A testBinary says how to compile the tests of a package.
type testBinary struct {
	path    string
	dir     string // the module; "" for this one
	tests   string // the package
	overlay bool
	version string // of Go, such as "go1.27.3"; "" for the installed one
	flags   []string
	env     []string // for the go command
}

// useGo selects a version of Go for the commands that this process starts. The version "" changes nothing.
func useGo(version string) (restore func()) {
	before := os.Getenv("GOTOOLCHAIN")
	os.Setenv("GOTOOLCHAIN", cmp.Or(version, before))
	return func() { os.Setenv("GOTOOLCHAIN", before) }
}

// neededGo has the modules that Go 1.26 can't build.
var neededGo = map[string]string{"integrations/nats": otherGo}

func (b *testBinary) build(ctx context.Context) error {
	restore := useGo(b.version)
	defer restore()
	args := slices.Concat([]string{"-c", "-o", b.path}, b.flags, []string{b.tests})
	command := exec.CommandContext(ctx, "go", append([]string{"test"}, args...)...)
	if b.overlay {
		toolchain, err := overlay.Prepare(ctx, cmp.Or(b.dir, "."))
		if err != nil {
			return err
		}
		if b.dir == "" { // the others have machines, which need no flags
			args = append(toolchain.TestFlags(nil), args...)
		}
		command = toolchain.Command(ctx, "test", args...)
	}
	command.Dir = b.dir
	command.Env = append(command.Environ(), b.env...)
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", b.path, err, output)
	}
	return nil
}

// run runs the binary and returns what it prints, and the CPU time that it used.
func (b *testBinary) run(ctx context.Context, env []string, args ...string) (string, time.Duration, error) {
	command := exec.CommandContext(ctx, b.path, args...)
	command.Dir = b.dir
	command.Env = slices.Concat(os.Environ(), env)
	output, err := command.CombinedOutput()
	if err != nil {
		return string(output), 0, fmt.Errorf("%s %q: %w\n%s", b.path, env, err, output)
	}
	return string(output), command.ProcessState.UserTime() + command.ProcessState.SystemTime(), nil
}

// runTest runs one test of released software. Ignore replaces the failures that the test ignores, unless it is "".
func (b *testBinary) runTest(ctx context.Context, test string, strict bool, ignore string, env ...string) (string, time.Duration, error) {
	args := []string{"-test.run=^" + strings.ReplaceAll(test, "/", "$/^") + "$", "-test.v", "-test.timeout=0"}
	if strict {
		args = append(args, "-strict")
	}
	if ignore != "" {
		env = append(env, "SEEDBED_IGNORE="+ignore)
	}
	return b.run(ctx, env, args...)
}

// A printed line has a name and a value.
type printed struct{ name, value string }

var printedLine = regexp.MustCompile(`(?m)^(.+): (\S+)$`)

func parsePrinted(output string) []printed {
	var lines []printed
	for _, match := range printedLine.FindAllStringSubmatch(output, -1) {
		lines = append(lines, printed{match[1], match[2]})
	}
	return lines
}
