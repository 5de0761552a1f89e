package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"golang.org/x/exp/stats"
	"golang.org/x/perf/benchfmt"
)

// A figure is one row of the table: a benchmark, the benchmark that is its
// floor if there is one, and its budget.
type figure struct {
	what, benchmark, floor, unit string
	budget                       float64 // in unit; 0 if there is none
	ratio                        float64 // the budget as a multiple of the floor; 0 if there is none
}

// figures names benchmarks without the prefix Benchmark and without the number
// of threads.
var figures = []figure{
	{what: "queue, push and pop with 100 events pending", benchmark: "Queue/100", floor: "Queue/100-floor", unit: "sec/op", ratio: 1.3},
	{what: "queue, push and pop with 100,000 events pending", benchmark: "Queue/100000", floor: "Queue/100000-floor", unit: "sec/op", ratio: 1.3},
	{what: "one choice", benchmark: "Choose", floor: "ChooseFloor", unit: "sec/op", budget: 5e-9},
	{what: "switch to a process and back", benchmark: "ProcessSwitch", floor: "ProcessSwitchFloor", unit: "sec/op", budget: 120e-9},
	{what: "disk, write 100 bytes and fsync", benchmark: "DiskWriteSync", floor: "DiskWriteSyncFloor", unit: "sec/op"},
	{what: "idle Raft with five nodes, a heartbeat every 100 ms", benchmark: "Idle/100ms", floor: "EtcdIdle/100ms", unit: "sim-s/wall-s", budget: 50_000},
	{what: "the same with a heartbeat every 50 ms", benchmark: "Idle/50ms", floor: "EtcdIdle/50ms", unit: "sim-s/wall-s"},
	{what: "the same with 100 commits per second", benchmark: "HundredCommitsPerSecond", floor: "EtcdHundredCommitsPerSecond", unit: "sim-s/wall-s", budget: 3_000},
	{what: "a run of `raft` with 5 nodes, 5 clients, 200 operations and faults, one core", benchmark: "Hunt/1-worker", unit: "runs/s"},
	{what: "the same on all cores", benchmark: "Hunt/all-cores", unit: "runs/s", budget: 1000.0 / 3},
}

// benchmarkPackages have the benchmarks of the main module.
var benchmarkPackages = []string{"./sim/choice", "./sim", "./storage", "./protocols/raft", "./internal/search/explore"}

// floorsModule has the floors that need another library.
const floorsModule = "internal/dev/floors"

// engine runs the benchmarks and makes the table of their medians.
func engine(ctx context.Context, count int) (string, error) {
	main, err := runBenchmarks(ctx, ".", count, benchmarkPackages...)
	if err != nil {
		return "", err
	}
	floors, err := runBenchmarks(ctx, floorsModule, count, ".")
	if err != nil {
		return "", err
	}
	measured, err := medians(append(main, floors...))
	if err != nil {
		return "", err
	}
	rows := table{{"what", "measured", "baseline", "ratio", "budget"}}
	for _, f := range figures {
		row, err := f.row(measured)
		if err != nil {
			return "", err
		}
		rows = append(rows, row)
	}
	allocations := measured[key{"Deliver", "allocs/op"}]
	rows = append(rows,
		[]string{"allocations of the engine per message", fmt.Sprint(allocations), "", "", "0" + verdict(allocations == 0)})
	return rows.String(), nil
}

// functions returns the names of the benchmark functions in the table.
func functions() []string {
	names := []string{"Deliver"} // for its allocations
	for _, f := range figures {
		for _, name := range []string{f.benchmark, f.floor} {
			if name, _, _ = strings.Cut(name, "/"); name != "" && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// runBenchmarks runs the benchmarks of the table that the packages have, in the
// module of a directory.
func runBenchmarks(ctx context.Context, module string, count int, packages ...string) ([]byte, error) {
	pattern := "^Benchmark(" + strings.Join(functions(), "|") + ")$"
	command := exec.CommandContext(ctx, "go", append([]string{"test", "-run", "^$", "-bench", pattern, "-count", fmt.Sprint(count), "-p", "1"}, packages...)...)
	command.Dir, command.Stderr = module, os.Stderr
	out, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("%w\n%s", err, out)
	}
	return out, nil
}

type key struct{ benchmark, unit string }

// medians parses the output of go test.
func medians(out []byte) (map[key]float64, error) {
	values := make(map[key][]float64)
	reader := benchfmt.NewReader(bytes.NewReader(out), "go test")
	for reader.Scan() {
		result, ok := reader.Result().(*benchfmt.Result)
		if !ok {
			continue
		}
		name := string(result.Name.Full())
		if i := strings.LastIndexByte(name, '-'); i >= 0 && strings.Trim(name[i+1:], "0123456789") == "" {
			name = name[:i] // the number of threads
		}
		for _, v := range result.Values {
			k := key{name, v.Unit}
			values[k] = append(values[k], v.Value)
		}
	}
	if err := reader.Err(); err != nil {
		return nil, err
	}
	medians := make(map[key]float64)
	for k, all := range values {
		medians[k] = stats.Median(all)
	}
	return medians, nil
}

func (f figure) row(measured map[key]float64) ([]string, error) {
	value, ok := measured[key{f.benchmark, f.unit}]
	if !ok {
		return nil, fmt.Errorf("no benchmark %s printed a value in %s", f.benchmark, f.unit)
	}
	row := []string{f.what, f.format(value), "", "", ""}
	if f.floor != "" {
		floor, ok := measured[key{f.floor, f.unit}]
		if !ok {
			return nil, fmt.Errorf("no benchmark %s printed a value in %s", f.floor, f.unit)
		}
		row[2], row[3] = f.format(floor), fmt.Sprintf("%.2f", value/floor)
	}
	switch {
	case f.budget > 0:
		row[4] = f.format(f.budget)
	case f.ratio > 0:
		row[4] = fmt.Sprintf("%.1f times the baseline", f.ratio)
	}
	if budget := cmp.Or(f.budget, f.ratio*measured[key{f.floor, f.unit}]); budget > 0 {
		row[4] += verdict(f.unit == "sec/op" && value <= budget || f.unit != "sec/op" && value >= budget)
	}
	return row, nil
}

// verdict is what follows a budget in the table.
func verdict(met bool) string {
	if met {
		return ": met"
	}
	return ": **missed**"
}

func (f figure) format(value float64) string {
	switch {
	case f.unit != "sec/op":
		return fmt.Sprintf("%.0f %s", value, strings.ReplaceAll(f.unit, "sim-s/wall-s", "s/s"))
	case value < 1e-8:
		return fmt.Sprintf("%.1f ns", value*1e9)
	default:
		return fmt.Sprintf("%.0f ns", value*1e9)
	}
}
