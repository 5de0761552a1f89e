// Package linux tests the simulated Linux with whole programs: it compares machines with the real kernel, makes system
// calls in assembly, and runs the tests of Go's standard library on machines.
//
// It is a module of its own because it needs golang.org/x/sys. Only the slow checks run it.
package linux
