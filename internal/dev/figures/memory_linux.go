package main

import (
	"fmt"
	"os"
	"syscall"
)

// peakMemory returns the largest resident set of a process that has ended.
func peakMemory(state *os.ProcessState) string {
	return fmt.Sprintf("%d MB", state.SysUsage().(*syscall.Rusage).Maxrss/1024)
}
