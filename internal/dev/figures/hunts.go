package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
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

// longHunts makes the table of hunts on two cores. Each takes turns with the same hunt on one core, which gets a
// quarter as much time.
func longHunts(ctx context.Context, length time.Duration, match string) (string, error) {
	matching, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	if length < 2*time.Minute {
		return "", fmt.Errorf("-hunt %v: want at least 2m", length)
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
	other := binary + ".copy" // a process that shared its pages would lower the proportional set sizes
	if _, err := w.run(".", 0, nil, "cp", binary, other); err != nil {
		return nil, err
	}
	// inTurns returns the hunts on one core and on two, which has run for about a length of time.
	inTurns := func(length time.Duration, after func(processes []string)) ([]*turnTaker, error) {
		one := &turnTaker{command: h.command(w, other, "0", length+length/4), turn: time.Second}
		two := &turnTaker{command: h.command(w, binary, "0,1", length+length/4), turn: time.Second, after: after}
		return []*turnTaker{one, two}, takeTurns(one, two, two, two, two)
	}
	_ = h.command(w, binary, "0,1", 15*time.Second).Run() // it only fills caches, and may have no time for a run

	short, err := inTurns(time.Minute, nil) // is subtracted, because processes start in the first seconds
	if err != nil {
		return nil, err
	}
	var memory []float64
	sides, err := inTurns(length, func(processes []string) {
		if memory = append(memory, memoryOf(processes)); len(memory)%60 == 0 {
			fmt.Fprintf(os.Stderr, "%s: %.0f MB after %d min\n", h.what, memory[len(memory)-1], len(memory)/60)
		}
	})
	if err != nil {
		return nil, err
	}
	var runs, rates [2]float64
	for i, long := range sides {
		first, errFirst := h.runs(short[i].output.String())
		runs[i], err = h.runs(long.output.String())
		if err := errors.Join(errFirst, err); err != nil {
			return nil, err
		}
		rates[i] = (runs[i] - first) / (long.active - short[i].active).Seconds()
	}
	one, two := rates[0], rates[1]
	tenth := len(memory) / 10
	if tenth == 0 {
		return nil, fmt.Errorf("only %d samples of the memory were taken: use a longer -hunt", len(memory))
	}
	early, late := slices.Max(memory[tenth:2*tenth]), slices.Max(memory[len(memory)-tenth:])
	return []string{
		h.what, count(uint64(runs[1])), threeDigits(one), threeDigits(two),
		fmt.Sprintf("%.2f%s", two/one, verdict(two/one >= leastSpeedup)),
		fmt.Sprintf("%.0f MB", early), fmt.Sprintf("%.0f MB%s", late, verdict(late <= mostGrowth*early)),
	}, nil
}

func (h longHunt) build(w *workspace) (string, error) {
	if h.test != "" {
		return w.tests(h.dir)
	}
	return w.command()
}

// command returns the command that hunts on a list of cores.
func (h longHunt) command(w *workspace, binary, cores string, length time.Duration) *exec.Cmd {
	args := []string{"-test.run=^" + h.test + "$", "-test.v", "-test.timeout=0"}
	if h.test == "" {
		args = []string{"hunt", "raft", "--faults=swarm", "--format=json", "--for=" + length.String()}
	}
	command := exec.CommandContext(w.ctx, "taskset", append([]string{"-c", cores, binary}, args...)...)
	command.Dir = h.dir
	const anyFailure = "SEEDBED_IGNORE=." // a long hunt finds bugs of the library, and must go on
	command.Env = append(command.Environ(), "SEEDBED_FOR="+length.String(), anyFailure)
	return command
}

// runs returns the number of runs in the output of the command.
func (h longHunt) runs(output string) (runs float64, err error) {
	pattern := `(?s)(?:seeds that fail as [^\n]*: (\d+)\n.*?)?(\d+) seeds hold`
	if h.test == "" {
		pattern = `"runs": *(\d+)`
	}
	groups := regexp.MustCompile(pattern).FindStringSubmatch(output)
	if groups == nil {
		return 0, fmt.Errorf("the output has no number of runs:\n%s", output)
	}
	for _, group := range groups[1:] {
		n, _ := strconv.ParseFloat(group, 64) // there may be no known failures
		runs += n
	}
	return runs, nil
}

// memoryOf adds up the proportional set sizes of processes, so that shared pages count once. A process may have ended.
func memoryOf(processes []string) (megabytes float64) {
	for _, process := range processes {
		text, _ := os.ReadFile("/proc/" + process + "/smaps_rollup")
		_, rest, _ := strings.Cut(string(text), "\nPss:")
		var kilobytes float64
		fmt.Sscan(rest, &kilobytes)
		megabytes += kilobytes / 1024
	}
	return megabytes
}
