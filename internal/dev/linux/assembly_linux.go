//go:build amd64 || arm64

package linux

// These functions call getpid in assembly, as libraries do that bypass package syscall.

func plainCall() int

// macroCall has the instruction within a macro, and a frame without a stack map.
func macroCall() int

// blockingCall tells the scheduler that it is in a system call.
func blockingCall() int

// lookalike returns a constant with the bytes of the instruction of amd64.
func lookalike() int
