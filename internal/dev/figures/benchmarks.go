package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"

	"golang.org/x/exp/stats"
	"golang.org/x/perf/benchfmt"
)

// A benchmarkTable is a table of times that Go benchmarks report.
type benchmarkTable struct {
	header  []string
	runs    []benchmarkRun
	figures []figure
}

// A benchmarkRun is one call of go test.
type benchmarkRun struct {
	dir      string
	pattern  string // of -bench
	length   string // of -benchtime
	machines bool   // the package needs the changed runtime
}

// A figure is one row of a table. It has no baseline if that key is zero.
type figure struct {
	what               string
	measured, baseline key
}

// A key names a value that a benchmark reports. The name lacks the prefix Benchmark and the number of threads.
type key struct{ benchmark, unit string }

// secondsIn has the length of each unit that the tables use. Package benchfmt has already converted nanoseconds.
var secondsIn = map[string]float64{
	"sec/op": 1, "baseline-sec/op": 1,
	"cpu-ms/op": 1e-3, "simulated-cpu-ms/run": 1e-3, "real-cpu-ms/run": 1e-3,
	"simulated-µs/request": 1e-6, "real-µs/request": 1e-6,
}

// besideFloor compares a benchmark with the one that has the suffix Floor.
func besideFloor(what, benchmark, unit string) figure {
	return figure{what, key{benchmark, unit}, key{benchmark + "Floor", unit}}
}

// besideReal compares the simulated and the real time that one benchmark reports.
func besideReal(what, benchmark, unit string) figure {
	return figure{what, key{benchmark, "simulated-" + unit}, key{benchmark, "real-" + unit}}
}

// besideGoTest compares a seed of a test with a run of go test.
func besideGoTest(what, benchmark string) figure {
	return figure{what, key{benchmark, "sec/op"}, key{benchmark, "baseline-sec/op"}}
}

var engine = benchmarkTable{
	header: []string{"operation", "Seedbed", "a bare loop", "ratio"},
	runs: []benchmarkRun{
		{dir: "internal/core/engine/enginetest", pattern: "^Benchmark(Deliver|ProcessSwitch)(Floor)?$", length: "500ms"},
		{dir: "internal/core/simdisk", pattern: "^BenchmarkDiskWriteSync(Floor)?$", length: "500ms"},
		{dir: "protocols/raft", pattern: "^BenchmarkHundredCommitsPerSecond$", length: "500ms"},
		{dir: "internal/dev/floors", pattern: "^BenchmarkEtcdHundredCommitsPerSecond$", length: "500ms"},
	},
	figures: []figure{
		besideFloor("deliver a message", "Deliver", "sec/op"),
		besideFloor("switch to a process and back", "ProcessSwitch", "sec/op"),
		besideFloor("write 100 bytes and sync them", "DiskWriteSync", "sec/op"),
		{
			"simulate a second with 100 commits on five servers",
			key{"HundredCommitsPerSecond", simulatedPerSecond}, key{"EtcdHundredCommitsPerSecond", simulatedPerSecond},
		},
	},
}

// simulatedPerSecond is the only unit that is a rate. The tables have its inverse.
const simulatedPerSecond = "sim-s/wall-s"

var kernel = benchmarkTable{
	header: []string{"software", "simulated", "on the real kernel", "ratio"},
	runs: []benchmarkRun{
		{dir: "integrations/etcd", pattern: "^BenchmarkEtcd(Floor)?$", length: "5x", machines: true},
		{dir: "integrations/postgres", pattern: "^BenchmarkRun$", length: "20x", machines: true},
		{dir: "integrations/native", pattern: "^BenchmarkRequests$", length: "2x", machines: true},
	},
	figures: []figure{
		besideFloor("etcd, a run", "Etcd", "cpu-ms/op"),
		{"PostgreSQL, a run", key{"Run/simulated", "cpu-ms/op"}, key{"Run/without_simulation", "cpu-ms/op"}},
		{
			"PostgreSQL, a run with a server of its own",
			key{"Run/own_server", "cpu-ms/op"}, key{"Run/without_simulation", "cpu-ms/op"},
		},
		besideReal("Redis without persistence, a request", "Requests/Redis/appendonly_no", "µs/request"),
		besideReal("Redis with `appendfsync always`, a request", "Requests/Redis/appendfsync_always", "µs/request"),
		besideReal("a Go server on SQLite, a request", "Requests/SQLite", "µs/request"),
	},
}

var services = benchmarkTable{
	header: []string{"service", "simulated", "on the real kernel", "ratio"},
	runs:   []benchmarkRun{{dir: "integrations/web", pattern: "^BenchmarkServices$", length: "2x", machines: true}},
	figures: []figure{
		besideReal("Alertmanager", "Services/alertmanager", "cpu-ms/run"),
		besideReal("Inbucket", "Services/inbucket", "cpu-ms/run"),
		besideReal("Miniflux with PostgreSQL", "Services/miniflux", "cpu-ms/run"),
		besideReal("PocketBase", "Services/pocketbase", "cpu-ms/run"),
	},
}

var seedCost = benchmarkTable{
	header: []string{"test", "a seed", "`go test`", "ratio"},
	runs:   []benchmarkRun{{dir: "internal/gotest/schedules", pattern: "^BenchmarkSeed$", length: "1x"}},
	figures: []figure{
		besideGoTest("a pool of workers with unbuffered channels", "Seed/Pool"),
		besideGoTest("a map behind a mutex", "Seed/Cache"),
		besideGoTest("four requests to an `httptest` server", "Seed/HTTP"),
	},
}

var challenges = benchmarkTable{
	header: []string{"challenge", "real time of a run"},
	runs:   []benchmarkRun{{dir: "internal/teach/maelstrom", pattern: "^BenchmarkChallenges$/3", length: "3x"}},
	figures: []figure{
		{what: "3c, with 5 nodes", measured: key{"Challenges/3c", "sec/op"}},
		{what: "3d, with 25 nodes", measured: key{"Challenges/3d", "sec/op"}},
	},
}

// measure runs each benchmark count times, and makes the table of their medians.
func (t benchmarkTable) measure(ctx context.Context, count int) (string, error) {
	var all []byte
	for _, r := range t.runs {
		output, err := r.run(ctx, count)
		if err != nil {
			return "", err
		}
		os.Stderr.Write(output)
		all = append(all, output...)
	}
	measured, err := medians(all)
	if err != nil {
		return "", err
	}
	rows := table{t.header}
	for _, f := range t.figures {
		row, err := f.row(measured)
		if err != nil {
			return "", err
		}
		rows = append(rows, row)
	}
	return rows.String(), nil
}

func (r benchmarkRun) run(ctx context.Context, count int) ([]byte, error) {
	args := []string{"test"}
	if r.machines {
		args = []string{"tool", "simtest"}
	}
	args = append(args, "-C", r.dir, "-tags=long", "-run=^$", "-bench="+r.pattern, "-benchtime="+r.length, fmt.Sprint("-count=", count))
	command := exec.CommandContext(ctx, "go", args...)
	command.Stderr = os.Stderr
	output, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("%v: %w\n%s", command, err, output)
	}
	return output, nil
}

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
	value, err := f.measured.seconds(measured)
	if err != nil {
		return nil, err
	}
	if f.baseline == (key{}) {
		return []string{f.what, duration(value)}, nil
	}
	baseline, err := f.baseline.seconds(measured)
	if err != nil {
		return nil, err
	}
	return comparedRow(f.what, value, baseline), nil
}

// seconds returns the measured value of the key as a time.
func (k key) seconds(measured map[key]float64) (float64, error) {
	value, ok := measured[k]
	if !ok {
		return 0, fmt.Errorf("no benchmark %s printed a value in %s", k.benchmark, k.unit)
	}
	if k.unit == simulatedPerSecond {
		return 1 / value, nil
	}
	return value * secondsIn[k.unit], nil
}

// comparedRow formats a time, its baseline and their ratio. The times are in seconds.
func comparedRow(what string, value, baseline float64) []string {
	return []string{what, duration(value), duration(baseline), fmt.Sprintf("%.1f", value/baseline)}
}

// duration formats seconds in the largest unit that they fill: "1.25 ms".
func duration(seconds float64) string {
	value := seconds
	for _, unit := range []string{"s", "ms", "µs"} {
		if value >= 1 {
			return threeDigits(value) + " " + unit
		}
		value *= 1000
	}
	return threeDigits(value) + " ns"
}

func threeDigits(value float64) string {
	if value >= 99.95 {
		return fmt.Sprintf("%.0f", value)
	}
	return fmt.Sprintf("%#.3g", value)
}
