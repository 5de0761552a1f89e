// Catches measures how often the default search finds the bugs that this repository knows, and compares that with
// table.txt. Run it in the root of the repository:
//
//	go run ./internal/dev/catches [-all] [-from SEED] [-write] [PATTERN]
//
// It measures the cheap rows, which are those of .ci/run, or with -all every row. A regular expression selects rows by
// their names instead. It names each bug that has lost half of its rate beyond chance, and each correct system that is
// blamed, and then exits with 1.
//
// With -write it records the failures of all bugs again, or of those that the pattern selects, so that the diff of the
// table shows what a change has won and lost.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"syscall"

	"seedbed.example/internal/base/garbage"
)

const tableFile = "internal/dev/catches/table.txt"

// firstSeed is that of the recording. It is far from the seeds on which anybody tunes the search.
const firstSeed = 90_000_000

// options are the arguments of the command.
type options struct {
	all, write bool
	from       uint64
	pattern    string
}

func main() {
	var o options
	flag.BoolVar(&o.all, "all", false, "measure the costly rows too, and all seeds of the correct systems")
	flag.BoolVar(&o.write, "write", false, "run all seeds of the bugs, and record their failures in "+tableFile)
	flag.Uint64Var(&o.from, "from", firstSeed, "the first seed")
	flag.Parse()
	if flag.NArg() > 1 {
		fmt.Fprintf(os.Stderr, "catches: got the arguments %q, want flags and then at most one pattern\n", flag.Args())
		os.Exit(2)
	}
	o.pattern = flag.Arg(0)

	garbage.CollectRarely() // as a hunt does
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	passed, err := run(ctx, tableFile, o)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "catches:", err)
		os.Exit(2)
	}
	if !passed {
		os.Exit(1)
	}
}

// run measures the table in a file, and reports whether nothing is lost or blamed.
func run(ctx context.Context, file string, o options) (passed bool, err error) {
	if o.write && o.from != firstSeed {
		return false, errors.New("a recording always has the same seeds, so that a diff shows only changes: leave out -from")
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return false, fmt.Errorf("%w: run this command in the root of the repository", err)
	}
	t, err := parseTable(string(text))
	if err != nil {
		return false, fmt.Errorf("%s: %w", file, err)
	}
	rows, err := o.selectRows(t.rows)
	if err != nil {
		return false, err
	}

	outcomes, err := o.measureAll(ctx, rows)
	if err != nil {
		return false, err
	}
	passed = summarize(os.Stdout, outcomes)
	if !o.write {
		return passed, context.Cause(ctx)
	}

	// What was lost has been named, and is now the record. A row that could not be measured keeps its line, and so do
	// those that were not reached before Ctrl-C.
	for _, out := range outcomes {
		if out.err == nil {
			t.record(out.row, out.sample.Violated)
		}
	}
	fmt.Println("The failures are recorded in", file)
	hasError := slices.ContainsFunc(outcomes, func(out outcome) bool { return out.err != nil })
	return !hasError, errors.Join(os.WriteFile(file, []byte(t.String()), 0o666), context.Cause(ctx))
}

func (o options) selectRows(all []row) (rows []row, err error) {
	pattern, err := regexp.Compile(o.pattern)
	if err != nil {
		return nil, err
	}
	onlyGate := !o.all && !o.write && o.pattern == ""
	for _, r := range all {
		isLeftOut := onlyGate && !r.inGate || o.write && r.correct
		if !isLeftOut && pattern.MatchString(r.name) {
			rows = append(rows, r)
		}
	}
	if len(rows) == 0 {
		return nil, fmt.Errorf("%q selects no row: want a part of a name in %s, with -write that of a bug", o.pattern, tableFile)
	}
	return rows, nil
}
