// Package usage says how much CPU time and memory a process uses. It knows that only on Linux.
package usage

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// A Process is the usage of one at some moment. The zero value means that it is unknown.
type Process struct {
	ID       int
	CPU      time.Duration // of all its threads
	Resident int64         // bytes
}

// Of returns the usage of the process with an ID, which may be 0 for none.
func Of(id int) Process {
	// These count from the state, which follows the name: see proc_pid_stat(5).
	const userTicks, systemTicks, residentPages, tick = 11, 12, 21, 10 * time.Millisecond
	if id == 0 {
		return Process{}
	}
	stat := read(fmt.Sprintf("/proc/%d/stat", id))
	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
	if len(fields) <= residentPages {
		return Process{}
	}
	number := func(field int) int64 {
		n, _ := strconv.ParseInt(fields[field], 10, 64) // the kernel has printed it
		return n
	}
	cpu := time.Duration(number(userTicks)+number(systemTicks)) * tick
	return Process{ID: id, CPU: cpu, Resident: number(residentPages) * int64(os.Getpagesize())}
}

// CPUSince returns the CPU time between an earlier usage and this one, or 0 if that is of another process.
func (p Process) CPUSince(earlier Process) time.Duration {
	if p.ID != earlier.ID {
		return 0
	}
	return p.CPU - earlier.CPU
}
