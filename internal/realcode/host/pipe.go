package host

// A Piped is a server that runs the binary of a main package, and has its messages on its standard input and output.
// Unlike other programs, it needs no changed Go runtime in the process of the simulation.
type Piped struct {
	Package, Executable, Dir string // see sim.Command
	Args                     []string
	Race                     bool // build it with the race detector
	// After is when it starts, in nanoseconds of virtual time. Messages that arrive earlier are lost.
	After int64

	// Restarted returns the lines that the program finds in its input when it starts again after a fault.
	Restarted func() string

	// Input returns the line for a message that has arrived, with its end.
	Input func(message any) string
	// Output is called for each line of the standard output, which is valid only during the call. It returns the
	// message to send, or nil.
	Output func(line []byte) (to int, message any)
	// Traced reports whether a line of the standard error belongs in the trace.
	Traced func(line []byte) bool
}
