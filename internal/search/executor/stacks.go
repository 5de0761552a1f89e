package executor

import (
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// stacksOfRun returns the stacks of the goroutines that keep a run from going on. Its watchdog must be the caller: that
// has started the run, which tells its goroutines from those of the other runs in this process.
func stacksOfRun() string {
	buffer := make([]byte, 1<<20)
	buffer = buffer[:runtime.Stack(buffer, true)]
	stacks := strings.Split(string(buffer), "\n\n")
	own := descendants(stacks)
	var inside []string
	for i, stack := range stacks {
		header, _, _ := strings.Cut(stack, "\n")
		runs := strings.Contains(header, "[running") || strings.Contains(header, "[runnable")
		switch {
		case runs && strings.Contains(header, "synctest bubble"): // a goroutine of a machine, whose creator may have ended
			inside = slices.Insert(inside, 0, stack)
		case strings.Contains(header, "[coroutine"): // it waits for the run
		case own[i] && framesOfRuns.MatchString(stack):
			inside = append(inside, stack)
		}
	}
	return strings.Join(inside, "\n\n")
}

var (
	framesOfRuns = regexp.MustCompile(`runner\.\(\*Scenario\)\.runOnce|executor\.\(\*Supervisor\)\.Run\(|engine\.newProcess`)
	creator      = regexp.MustCompile(`\ncreated by .* in (goroutine \d+)\n`)
)

// descendants reports for each stack whether it is that of the first goroutine, or of one that this has started, directly
// or through others.
func descendants(stacks []string) []bool {
	own := make([]bool, len(stacks))
	for i := range stacks {
		ancestor := i
		for ancestor > 0 {
			ancestor = creatorOf(stacks[ancestor], stacks)
		}
		own[i] = ancestor == 0
	}
	return own
}

// creatorOf returns the index of the goroutine that has started another one, or -1 if it has ended.
func creatorOf(stack string, stacks []string) int {
	match := creator.FindStringSubmatch(stack)
	if match == nil {
		return -1
	}
	return slices.IndexFunc(stacks, func(other string) bool { return strings.HasPrefix(other, match[1]+" ") })
}
