package plainpostgres

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// CPUTime returns the user and system time of this process and all that it has started. Unlike getrusage, it counts
// those that still run, as a server does.
func CPUTime() time.Duration { return cpuTimeOf("self") }

func cpuTimeOf(pid string) (sum time.Duration) {
	stat, err := os.ReadFile("/proc/" + pid + "/stat")
	if err != nil {
		return 0 // it has ended, and counts for its parent
	}
	const tick, firstTime, times = 10 * time.Millisecond, 11, 4 // see proc(5)
	afterName := string(stat[strings.LastIndexByte(string(stat), ')')+1:])
	for _, field := range strings.Fields(afterName)[firstTime : firstTime+times] {
		ticks, _ := strconv.Atoi(field)
		sum += time.Duration(ticks) * tick
	}
	lists, _ := filepath.Glob("/proc/" + pid + "/task/*/children")
	for _, list := range lists {
		children, _ := os.ReadFile(list)
		for child := range strings.FieldsSeq(string(children)) {
			sum += cpuTimeOf(child)
		}
	}
	return sum
}
