// Hashes compares the trace hashes of a sample of runs with those in testdata/hashes. It notices a change that gives a
// seed another run, and a platform on which a seed has another run. Run it in the root of the repository:
//
//	go run ./internal/dev/hashes [-write] [SAMPLE...]
//
// The samples are nodes, machines, programs and postgres; the default is all of them. The runs are made as users make
// them, by the command and by go test, so the hashes also cover the defaults of those. Runs of real code are the same only
// with the versions of the recording: Go 1.26.8 and PostgreSQL 18.6.
//
// It fails if a hash differs or a sample can't be run.
package main

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
)

const directory = "testdata/hashes"

var emulator = flag.String("exec", "", "the program that runs the command of the sample nodes, if GOOS or GOARCH name another platform")

func main() {
	write := flag.Bool("write", false, "record today's hashes, after a change that is meant to give other runs")
	flag.Parse()
	all := slices.Sorted(maps.Keys(samples))
	names := flag.Args()
	if len(names) == 0 {
		names = all
	}
	for _, name := range names {
		if samples[name] == nil {
			fmt.Fprintf(os.Stderr, "there is no sample %q: want one of %s\n", name, strings.Join(all, ", "))
			os.Exit(2)
		}
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	code := 0
	for _, name := range names {
		result, err := check(ctx, samples[name], filepath.Join(directory, name+".txt"), *write)
		if err != nil {
			result = "FAIL: " + err.Error()
			code = 1
		}
		fmt.Printf("%-13s %s\n", name, result)
		if ctx.Err() != nil {
			code = 1
			break
		}
	}
	stop()
	os.Exit(code)
}

// check runs a sample, and compares its hashes with those in a file or writes them there.
func check(ctx context.Context, s sample, file string, write bool) (result string, err error) {
	scratch, err := os.MkdirTemp("", "hashes")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(scratch)
	lines, err := s.run(ctx, scratch)
	if err != nil {
		return "", err
	}
	if len(lines) == 0 {
		return "", fmt.Errorf("the sample for %s has made no run", file)
	}
	today := []byte(strings.Join(lines, "\n") + "\n")
	if write {
		return fmt.Sprintf("%d hashes are written to %s", len(lines), file), os.WriteFile(file, today, 0o666)
	}
	recorded, err := os.ReadFile(file)
	if err != nil {
		return "", err
	}
	difference := diff.Diff(file, recorded, "today", today)
	if difference != nil {
		return "", fmt.Errorf("the runs have changed. If that is intended, record them with -write.\n%s", difference)
	}
	return fmt.Sprintf("%d hashes are as recorded", len(lines)), nil
}
