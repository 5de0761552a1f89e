// Package native prepares programs that are not written in Go to run in a simulation.
//
// Such a program is installed on the computer, and runs as it is. This package finds it with its interpreter and its
// libraries, decides which files of the computer it sees, and compiles the stub that loads it. Package child runs the
// stub as it runs the binary of a Go program. stub/stub.h says how the stub works.
package native
