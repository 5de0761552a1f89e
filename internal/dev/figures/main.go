// Command figures measures the tables of docs.
//
//	go run ./internal/dev/figures speed             runs and builds beside their baselines
//	go run ./internal/dev/figures hunts             memory and runs of long hunts, on one core and on two
//	go run ./internal/dev/figures engine            benchmarks with their baselines and budgets
//	go run ./internal/dev/figures growth            CPU time and memory of each scenario at three sizes
//	go run ./internal/dev/figures histories         CPU time and memory to read and check long histories
//	go run ./internal/dev/figures mistakes          runs needed to find each planted mistake
//	go run ./internal/dev/figures strategies        the same for each search strategy
//	go run ./internal/dev/figures shrinks           sizes of shrunk runs
//	go run ./internal/dev/figures survival          repro files that still work after edits of the code
//	go run ./internal/dev/figures repeatability     different results of components, in many processes
//	go run ./internal/dev/figures schedules         seeds needed to find an order of goroutines that fails
//	go run ./internal/dev/figures bubblecosts       operations in bubbles of testing/synctest
//	go run ./internal/dev/figures machines          different runs of unmodified programs, in many processes
//	go run ./internal/dev/figures programs          the same for the binaries of released servers
//	go run ./internal/dev/figures bugs              runs needed to find known bugs of released software
//	go run ./internal/dev/figures systems           hunts in the current releases of software
//	go run ./internal/dev/figures -write speed mistakes
//
// Run it in the root of the repository. With -write it replaces the tables in
// docs, between the comments that name them. With -match too, it
// replaces or adds only the rows of matching mistakes.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"
)

func main() {
	if setting := os.Getenv(porcupineVariable); setting != "" {
		if err := porcupineAlone(setting); err != nil {
			fmt.Fprintln(os.Stderr, "figures:", err)
			os.Exit(1)
		}
		return
	}
	write := flag.Bool("write", false, "write the tables into docs instead of printing them")
	starts := flag.Int("starts", 30, "hunts for each mistake, each from another first seed")
	count := flag.Int("count", 5, "runs of each benchmark; the table has the median")
	maxRuns := flag.Uint64("max-runs", 20_000, "mistakes, strategies: maximum number of runs per hunt")
	processes := flag.Int("processes", 200, "repeatability: processes that run the components; machines: a quarter of those of each program; programs: a tenth")
	hunt := flag.Duration("hunt", 0, "systems: CPU time of the hunts in each, with those of earlier calls (default 1h); "+
		"hunts: the length of each (default 10m)")
	match := flag.String("match", "", "only mistakes whose ID, or programs, scenarios and rows whose name matches this regular expression")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, flag.Args(), *write, *starts, *count, *processes, *maxRuns, *hunt, *match); err != nil {
		fmt.Fprintln(os.Stderr, "figures:", err)
		os.Exit(1)
	}
}

const known = "speed, hunts, engine, growth, histories, mistakes, strategies, shrinks, survival, repeatability, schedules, bubblecosts, machines, programs, bugs or systems"

// selectable lists the tables with rows for each mistake or program.
var selectable = []string{"speed", "hunts", "growth", "histories", "mistakes", "strategies", "shrinks", "machines", "programs", "bugs", "systems"}

// timed lists the tables whose figures depend on the computer.
var timed = []string{"speed", "hunts", "engine", "growth", "histories", "bubblecosts", "machines", "programs", "bugs"}

// computer names the CPU, if the system tells, and the number of cores.
func computer() string {
	name := "an unknown CPU"
	info, _ := os.ReadFile("/proc/cpuinfo")
	if m := regexp.MustCompile(`(?m)^model name\s*: (.+)$`).FindSubmatch(info); m != nil {
		name = string(m[1])
	}
	return fmt.Sprintf("%s, %d cores", name, runtime.NumCPU())
}

func run(ctx context.Context, tables []string, write bool, starts, count, processes int, maxRuns uint64, hunt time.Duration, match string) error {
	if len(tables) == 0 {
		return fmt.Errorf("no table named: want %s", known)
	}
	for _, name := range tables {
		var text string
		var err error
		switch name {
		case "speed":
			text, err = speed(ctx, count, match)
		case "hunts":
			text, err = longHunts(ctx, cmp.Or(hunt, 10*time.Minute), match)
		case "engine":
			text, err = engine(ctx, count)
		case "growth":
			text, err = growth(ctx, match)
		case "histories":
			text, err = histories(ctx, match)
		case "mistakes":
			text, err = mistakes(ctx, starts, maxRuns, match)
		case "strategies":
			text, err = strategies(ctx, starts, maxRuns, match)
		case "shrinks":
			text, err = shrinks(ctx, starts, match)
		case "survival":
			text, err = survival(ctx)
		case "repeatability":
			text, err = repeatability(ctx, processes)
		case "schedules":
			text, err = foundSchedules(ctx)
		case "bubblecosts":
			text, err = bubbleCosts(ctx, count)
		case "machines":
			text, err = machines(ctx, max(1, processes/4), match)
		case "programs":
			text, err = realBinaries(ctx, max(1, processes/10), match)
		case "bugs":
			text, err = knownBugs(ctx, starts, match, write)
		case "systems":
			text, err = currentReleases(ctx, cmp.Or(hunt, time.Hour), match)
		default:
			err = fmt.Errorf("unknown table %q: want %s", name, known)
		}
		byRow := slices.Contains(selectable, name)
		switch {
		case err != nil && !byRow: // the others keep the rows that were measured before the error
		case write:
			part := byRow && (match != "" || err != nil)
			if !part && slices.Contains(timed, name) {
				text += "\nMeasured on " + computer() + ".\n"
			}
			err = errors.Join(err, insert(fileOf(name), name, text, part))
		default:
			fmt.Print(text)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

var measurements = filepath.Join("docs", "measurements")

// fileOf returns the file that contains a table.
func fileOf(name string) string {
	switch name {
	case "hunts", "engine", "growth", "histories":
		return filepath.Join(measurements, "speed.md")
	case "mistakes":
		return filepath.Join(measurements, "zoo.md")
	case "shrinks", "survival":
		return filepath.Join(measurements, "shrinking.md")
	case "repeatability", "schedules", "bubblecosts":
		return filepath.Join(measurements, "bubbles.md")
	case "bugs":
		return filepath.Join(findings, "known-bugs.md")
	case "systems":
		return filepath.Join(findings, "README.md")
	default:
		return filepath.Join(measurements, name+".md")
	}
}

// insert replaces the text between the comments that name a table. If the table
// is only a part, the other rows stay.
func insert(path, name, table string, part bool) error {
	old, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	begin, end := "<!-- figures: "+name+" -->\n", "<!-- end -->"
	before, rest, ok := strings.Cut(string(old), begin)
	current, after, closed := strings.Cut(rest, end)
	if !ok || !closed {
		return fmt.Errorf("%s has no place for the table %s: want a line %q and then %q", path, name, begin, end)
	}
	if part {
		table = merge(current, table)
	}
	return os.WriteFile(path, []byte(before+begin+table+end+after), 0o644)
}

// merge returns the table old with the rows of the table new. They replace the
// rows that have the same first cell, or are added at the end. A note below old stays.
func merge(old, new string) string {
	note := ""
	if i := strings.Index(old, "\n\n"); i >= 0 {
		old, note = old[:i+1], old[i+1:]
	}
	rows := make(map[string]string) // by first cell, which several rows can share
	var order []string
	for _, table := range []string{old, new} {
		current := make(map[string]string)
		for line := range strings.Lines(table) {
			first := strings.Split(line, "|")[1]
			if _, known := rows[first]; !known && current[first] == "" {
				order = append(order, first)
			}
			current[first] += line
		}
		maps.Copy(rows, current)
	}
	var b strings.Builder
	for _, first := range order {
		b.WriteString(rows[first])
	}
	return b.String() + note
}

// A table is rows of cells; the first row is the header.
type table [][]string

func (t table) String() string {
	var b strings.Builder
	for i, row := range t {
		b.WriteString("| " + strings.Join(row, " | ") + " |\n")
		if i == 0 {
			b.WriteString(strings.Repeat("|---", len(row)) + "|\n")
		}
	}
	return b.String()
}
