// Command simtest is go test for packages whose tests have simulated machines or programs.
//
//	go mod edit -tool seedbed.example/cmd/simtest
//	go tool simtest [-container] [FLAGS OF go test] [PACKAGES]
//
// Such tests need a patched Go runtime. With go test they are built without it, and then build themselves again.
// Simtest builds them with it at once, and prints its progress. It runs go vet only if the flag -vet asks for it.
// With -container it runs them in Docker or Podman, since machines need Linux.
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

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/realcode/container"
	"seedbed.example/internal/realcode/overlay"
)

const usage = `usage: go tool simtest [-container] [FLAGS OF go test] [PACKAGES]

Simtest is go test for tests with simulated machines or programs. It builds them once, with the
patched Go runtime, where go test builds them twice. For the flags, run: go help testflag

Machines need Linux. Each of these flags runs the tests in a container:

  -container[=docker|podman]   with this engine; by default the first of them that is running
  -container-image IMAGE       in this image; by default that of your version of Go, with
                               PostgreSQL and Redis if your module uses them
  -container-env NAME[=VALUE]  with this variable, besides those of Seedbed; may be repeated
  -container-dir DIRECTORY     with this directory, such as a second checkout; may be repeated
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
	case errors.Is(err, context.Canceled):
		fmt.Fprintln(os.Stderr, "simtest: interrupted")
		os.Exit(130)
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
	options, args, err := container.TakeFlags(ctx, args)
	if err != nil {
		return err
	}
	if options != nil {
		ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
		defer stop()
		return container.Run(ctx, options, args)
	}
	cmd := goTest(ctx, args)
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
	if goflags.Has(args, "json") { // gotestsum would count each line of progress as an error
		return cmd.Wait()
	}
	return overlay.WaitWithProgress(cmd, os.Stderr, "the tests")
}

// goTest returns the command that runs the tests. Where there can be no machines, as with a Go that is too new, or
// -overlay is taken, the other tests run, and those with machines say what they lack.
func goTest(ctx context.Context, args []string) *exec.Cmd {
	plain := gocmd.Go{}.Command(ctx, append([]string{"test"}, args...)...)
	if runtime.GOOS != "linux" {
		return plain
	}
	toolchain, err := overlay.ForMachines(ctx, ".", os.Environ())
	if err != nil {
		fmt.Fprintln(os.Stderr, "simtest: only tests without machines can run:", err)
		return plain
	}
	defaults := goflags.Words(toolchain.Flags)
	if goflags.Has(slices.Concat(defaults, args), "overlay") {
		return plain
	}
	return toolchain.Command(ctx, "test", forMachines(defaults, args)...)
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
