package schedules

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// This file reads the state of a running process from /proc. A system without it shows each process as blocked, so the
// watchdog counts real time there.

// cpuTime returns how much a process has used, or 0 if that is not known.
func cpuTime(pid int) time.Duration {
	const user, system = 11, 12        // the fields
	const tick = 10 * time.Millisecond // their unit
	fields := statusFields(fmt.Sprintf("/proc/%d/stat", pid))
	if len(fields) <= system {
		return 0
	}
	inUser, _ := strconv.Atoi(fields[user])
	inSystem, _ := strconv.Atoi(fields[system])
	return time.Duration(inUser+inSystem) * tick
}

// isBlocked reports whether all threads of a process sleep. One that waits for a core or for the disk does not.
func isBlocked(pid int) bool {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/stat", pid)) // the pattern is valid
	for _, thread := range threads {
		fields := statusFields(thread)
		if len(fields) > 0 && fields[0] != "S" {
			return false
		}
	}
	return true
}

// statusFields returns those that follow the name of the program, which may contain anything.
func statusFields(path string) []string {
	text, _ := os.ReadFile(path) // the process may have ended
	return strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:]))
}
