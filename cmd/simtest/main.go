// Command simtest is go test for packages whose tests have simulated machines or programs.
//
//	go mod edit -tool seedbed.example/cmd/simtest
//	go tool simtest [FLAGS OF go test] [PACKAGES]
//
// Such tests need a patched Go runtime. With go test they are built without it, and then build themselves again.
// Simtest builds them with it at once, and prints its progress. It runs go vet only if the flag -vet asks for it.
//
// It imports as little as it can, since it is compiled before anything else.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"slices"
	"strings"
	"syscall"

	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/guest/overlay"
)

const usage = `usage: go tool simtest [FLAGS OF go test] [PACKAGES]

Simtest is go test for tests with simulated machines or programs. It builds them once, with the
patched Go runtime, where go test builds them twice. For the flags, run: go help testflag
`

func main() {
	args := os.Args[1:]
	if len(args) > 0 && slices.Contains([]string{"h", "help"}, goflags.Name(args[0])) {
		fmt.Print(usage)
		return
	}
	var exit *exec.ExitError
	switch err := run(context.Background(), args); {
	case errors.As(err, &exit) && exit.ExitCode() > 0:
		os.Exit(exit.ExitCode())
	case err != nil:
		fmt.Fprintln(os.Stderr, "simtest:", err)
		os.Exit(2)
	}
}

func run(ctx context.Context, args []string) error {
	directories, args := goflags.Take(args, "C")
	for _, directory := range directories {
		if err := os.Chdir(directory); err != nil {
			return fmt.Errorf("-C needs a directory: %w", err)
		}
	}
	// Where there can be no machines, or -overlay is taken, the other tests run, and those with machines say what
	// they lack.
	cmd := exec.CommandContext(ctx, "go", append([]string{"test"}, args...)...)
	if runtime.GOOS == "linux" {
		toolchain, err := overlay.ForMachines(ctx, ".", os.Environ())
		if err != nil {
			return err
		}
		if defaults := goflags.Words(toolchain.Flags); !goflags.Has(slices.Concat(defaults, args), "overlay") {
			cmd = toolchain.Command(ctx, "test", forMachines(defaults, args)...)
		}
	}
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	if err := cmd.Start(); err != nil {
		return err
	}
	go func() {
		for s := range signals {
			cmd.Process.Signal(s)
		}
	}()
	return overlay.WaitWithProgress(cmd, os.Stderr, "the tests")
}

// forMachines adds what machines need to the arguments of go test. Defaults are the flags of GOFLAGS.
func forMachines(defaults, args []string) []string {
	take := func(name string) []string {
		values, _ := goflags.Take(defaults, name)
		more, rest := goflags.Take(args, name)
		args = rest
		return append(values, more...)
	}
	tags := overlay.MachineTags + "," + overlay.FirstBuildTag
	if given := take("tags"); len(given) > 0 { // the last one counts
		tags += "," + given[len(given)-1]
	}
	separates := func(c rune) bool { return c == ',' || c == ' ' }
	flags := []string{"-tags=" + strings.Join(strings.FieldsFunc(tags, separates), ","), "-ldflags=-s=false"}
	for _, value := range take("ldflags") {
		flags = append(flags, "-ldflags="+value+" -s=false")
	}
	if !goflags.Has(args, "c") { // such a binary may be for a debugger
		flags = append(flags, overlay.NoDebugInformation)
	}
	for _, value := range take("gcflags") {
		flags = append(flags, "-gcflags="+value)
	}
	if !goflags.Has(slices.Concat(defaults, args), "vet") { // it would analyze all dependencies once more
		flags = append(flags, "-vet=off")
	}
	return append(flags, args...)
}
