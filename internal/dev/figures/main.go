// Command figures measures the tables of docs/measurements.
//
//	go run -C internal/dev/figures . [flags] TABLE...
//
// It is a module of its own, so that users don't depend on its libraries.
//
// The pages have the command of each table. With -write it replaces the tables
// in the pages, between the comments that name them. With -match too, it replaces or adds only the matching rows.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"seedbed.example/internal/base/module"
)

func main() {
	if setting := os.Getenv(porcupineVariable); setting != "" {
		if err := porcupineAlone(setting); err != nil {
			fmt.Fprintln(os.Stderr, "figures:", err)
			os.Exit(1)
		}
		return
	}
	var o options
	flag.BoolVar(&o.write, "write", false, "write the tables into docs instead of printing them")
	flag.IntVar(&o.starts, "starts", 30, "hunts for each bug, each from another first seed")
	flag.IntVar(&o.count, "count", 3, "runs of each benchmark or build; the table has the median")
	flag.Uint64Var(&o.maxRuns, "max-runs", 20_000, "maximum number of runs per hunt")
	flag.Uint64Var(&o.from, "from", 0, "steps: the first seed")
	flag.IntVar(&o.processes, "processes", 20, "repeatability, machines, programs: processes that run the same seed")
	flag.DurationVar(&o.hunt, "hunt", 10*time.Second, "hunts: the length of each")
	flag.StringVar(&o.match, "match", "", "only the rows whose name matches this regular expression")
	flag.Parse()
	if err := enterRoot(); err != nil {
		fmt.Fprintln(os.Stderr, "figures:", err)
		os.Exit(1)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, flag.Args(), o); err != nil {
		fmt.Fprintln(os.Stderr, "figures:", err)
		os.Exit(1)
	}
}

// enterRoot changes to the root of the repository, where all paths of this command begin.
func enterRoot() error {
	list := exec.Command("go", "list", "-m", "-f={{.Dir}}", module.Path)
	list.Stderr = os.Stderr
	root, err := list.Output()
	if err != nil {
		return fmt.Errorf("run it in a clone of Seedbed: %w", err)
	}
	return os.Chdir(strings.TrimSpace(string(root)))
}

// options are the values of the flags.
type options struct {
	write                    bool
	starts, count, processes int
	maxRuns, from            uint64
	hunt                     time.Duration
	match                    string
}

// pageOf has the page of each table.
var pageOf = map[string]string{
	"hunts": "speed", "builds": "speed", "growth": "speed", "histories": "speed", "engine": "speed",
	"bugs": "search", "strategies": "search", "survival": "search",
	"steps":    "search",
	"machines": "real-software", "programs": "real-software", "kernel": "real-software",
	"services": "real-software", "challenges": "real-software",
	"repeatability": "gotests", "seedcost": "gotests",
}

// onlyPrinted lists the tables that are on no page. They are for those who change the shrinker: they
// depend on hints.
var onlyPrinted = []string{"shrinks"}

// selectable lists the tables whose rows -match can select.
var selectable = []string{"histories", "strategies", "shrinks", "machines", "programs", "bugs"}

// timed lists the tables whose figures depend on the computer.
var timed = []string{
	"hunts", "builds", "growth", "histories", "engine", "kernel", "services", "challenges", "seedcost",
	"steps",
}

// computer names the CPU, if the system tells, and the number of cores.
func computer() string {
	name := "an unknown CPU"
	info, _ := os.ReadFile("/proc/cpuinfo")
	if m := regexp.MustCompile(`(?m)^model name\s*: (.+)$`).FindSubmatch(info); m != nil {
		name = string(m[1])
	}
	return fmt.Sprintf("%s, %d cores", name, runtime.NumCPU())
}

func run(ctx context.Context, tables []string, o options) error {
	if len(tables) == 0 {
		return fmt.Errorf("no table named: want one of %s", knownTables())
	}
	for _, name := range tables {
		if o.write && slices.Contains(onlyPrinted, name) {
			return fmt.Errorf("the table %s is on no page: leave out -write", name)
		}
		byRow := slices.Contains(selectable, name)
		if o.write && o.match != "" && !byRow {
			return fmt.Errorf("the table %s can only be written whole: leave out -match or -write", name)
		}
		text, err := measure(ctx, name, o)
		switch {
		case err != nil && !byRow: // the others keep the rows that were measured before the error
		case o.write:
			part := byRow && (o.match != "" || err != nil)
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

func measure(ctx context.Context, name string, o options) (string, error) {
	switch name {
	case "hunts":
		return hunts(ctx, o.hunt)
	case "builds":
		return builds(ctx, o.count)
	case "growth":
		return growth(ctx)
	case "histories":
		return histories(ctx, o.match)
	case "engine":
		return engine.measure(ctx, o.count)
	case "bugs":
		return knownBugs(ctx, o.starts, o.match)
	case "strategies":
		return strategies(ctx, o.starts, o.maxRuns, o.match)
	case "shrinks":
		return shrinks(ctx, o.starts, o.match)
	case "steps":
		return reportSizes(ctx, o.from, o.match)
	case "survival":
		return survival(ctx)
	case "machines":
		return machines(ctx, max(1, o.processes), o.match)
	case "programs":
		return realBinaries(ctx, max(1, o.processes), o.match)
	case "kernel":
		return kernel.measure(ctx, o.count)
	case "services":
		return services.measure(ctx, o.count)
	case "challenges":
		return challenges.measure(ctx, o.count)
	case "repeatability":
		return repeatability(ctx, max(1, o.processes))
	case "seedcost":
		return seedCost.measure(ctx, o.count)
	default:
		return "", fmt.Errorf("unknown table %q: want one of %s", name, knownTables())
	}
}

func knownTables() string {
	names := slices.AppendSeq(slices.Clone(onlyPrinted), maps.Keys(pageOf))
	slices.Sort(names)
	return strings.Join(names, ", ")
}

// fileOf returns the file that contains a table.
func fileOf(name string) string {
	return filepath.Join("docs", "measurements", pageOf[name]+".md")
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
