//go:build !linux

package main

import "os"

// peakMemory is measured only on Linux: other systems report it in other ways.
func peakMemory(*os.ProcessState) string { return "memory not measured" }
