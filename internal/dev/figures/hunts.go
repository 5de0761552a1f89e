package main

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A longHunt is a command that hunts for some time, and prints its number of runs.
type longHunt struct {
	what, dir string
	test      string // "" for the command
}

var huntKinds = []longHunt{
	{"nodes: the bundled `raft`", ".", ""},
	{"machines: hashicorp/raft", "integrations/raft", "TestCrashes"},
	{"programs: hashicorp/raft", "integrations/raft", "TestCrashesOfPrograms"},
}

// Goals of a long hunt.
const (
	leastSpeedup = 1.9
	mostGrowth   = 1.1 // of the memory, from the second tenth of the time to the last
)

// longHunts makes the table of hunts on two cores. The same hunt runs on one core before and afterwards, for a tenth of
// the time each.
func longHunts(ctx context.Context, length time.Duration, match string) (string, error) {
	matching, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	w, err := newWorkspace(ctx)
	if err != nil {
		return "", err
	}
	defer w.remove()
	rows := table{{"hunt", "runs", "runs/s on one core", "on two", "ratio", "memory, 2nd tenth", "last tenth"}}
	for _, h := range huntKinds {
		if !matching.MatchString(h.what) {
			continue
		}
		row, err := h.measure(w, length)
		if err != nil {
			return rows.String(), fmt.Errorf("%s: %w", h.what, err)
		}
		rows = append(rows, row)
		fmt.Fprintln(os.Stderr, row)
	}
	return rows.String(), nil
}

func (h longHunt) measure(w *workspace, length time.Duration) ([]string, error) {
	binary, err := h.build(w)
	if err != nil {
		return nil, err
	}
	const beginning = 5 * time.Second // whose runs don't count for the rate, since processes start in it
	if length/10 <= beginning {
		return nil, fmt.Errorf("-hunt %v: want more than %v", length, 10*beginning)
	}
	var runs [6]float64
	var memory []float64
	for i, part := range []struct {
		cores  string
		length time.Duration
	}{
		{"0,1", beginning}, // fills caches, and may have no time for a run
		{"0", beginning}, {"0,1", beginning}, {"0", length / 10}, {"0,1", length}, {"0", length / 10},
	} {
		fmt.Fprintf(os.Stderr, "%s: %v on the cores %s\n", h.what, part.length, part.cores)
		stop := watchMemory(length / 300)
		runs[i], err = h.run(w, binary, part.cores, part.length)
		if samples := stop(); part.length == length {
			memory = samples
		}
		if err != nil && i > 0 {
			return nil, err
		}
	}
	one := ((runs[3]+runs[5])/2 - runs[1]) / (length/10 - beginning).Seconds()
	two := (runs[4] - runs[2]) / (length - beginning).Seconds()
	tenth := len(memory) / 10
	if tenth == 0 {
		return nil, fmt.Errorf("only %d samples of the memory were taken: use a longer -hunt", len(memory))
	}
	early, late := slices.Max(memory[tenth:2*tenth]), slices.Max(memory[len(memory)-tenth:])
	return []string{
		h.what, count(uint64(runs[4])), threeDigits(one), threeDigits(two),
		fmt.Sprintf("%.2f%s", two/one, verdict(two/one >= leastSpeedup)),
		fmt.Sprintf("%.0f MB", early), fmt.Sprintf("%.0f MB%s", late, verdict(late <= mostGrowth*early)),
	}, nil
}

func (h longHunt) build(w *workspace) (string, error) {
	if h.test != "" {
		return w.tests(h.dir)
	}
	commands, err := w.commands(today)
	if err != nil {
		return "", err
	}
	return commands[0], nil
}

// run hunts on a list of cores, and returns the number of runs.
func (h longHunt) run(w *workspace, binary, cores string, length time.Duration) (float64, error) {
	args := []string{"-test.run=^" + h.test + "$", "-test.v", "-test.timeout=0"}
	pattern := `(?s)(?:seeds that fail as [^\n]*: (\d+)\n.*?)?(\d+) seeds hold`
	if h.test == "" {
		args, pattern = []string{"hunt", "raft", "--faults=swarm", "--format=json", "--for=" + length.String()}, `"runs": *(\d+)`
	}
	const anyFailure = "SEEDBED_IGNORE=." // a long hunt finds bugs of the library, and must go on
	f, err := w.run(h.dir, 0, []string{"SEEDBED_FOR=" + length.String(), anyFailure},
		append([]string{"taskset", "-c", cores, binary}, args...)...)
	if err != nil {
		return 0, err
	}
	groups := regexp.MustCompile(pattern).FindStringSubmatch(f.output)
	if groups == nil {
		return 0, fmt.Errorf("the output has no number of runs:\n%s", f.output)
	}
	runs := 0.0
	for _, group := range groups[1:] {
		n, _ := strconv.ParseFloat(group, 64) // there may be no known failures
		runs += n
	}
	return runs, nil
}

// watchMemory takes samples of the megabytes that the descendants of this process use, until stop is called.
func watchMemory(interval time.Duration) (stop func() []float64) {
	ticker, done, result := time.NewTicker(max(interval, time.Second)), make(chan struct{}), make(chan []float64)
	go func() {
		for samples := []float64(nil); ; {
			select {
			case <-ticker.C:
				samples = append(samples, memoryBelow(strconv.Itoa(os.Getpid())))
			case <-done:
				result <- samples
				return
			}
		}
	}()
	return func() []float64 {
		ticker.Stop()
		close(done)
		return <-result
	}
}

// memoryBelow adds up the proportional set sizes of the descendants of a process, so that shared pages count once. A
// process may end while it is looked at.
func memoryBelow(process string) (megabytes float64) {
	threads, _ := os.ReadDir("/proc/" + process + "/task")
	for _, thread := range threads {
		children, _ := os.ReadFile("/proc/" + process + "/task/" + thread.Name() + "/children")
		for _, child := range strings.Fields(string(children)) {
			text, _ := os.ReadFile("/proc/" + child + "/smaps_rollup")
			_, rest, _ := strings.Cut(string(text), "\nPss:")
			var kilobytes float64
			fmt.Sscan(rest, &kilobytes)
			megabytes += kilobytes/1024 + memoryBelow(child)
		}
	}
	return megabytes
}
