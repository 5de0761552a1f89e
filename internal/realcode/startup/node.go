package startup

import (
	"fmt"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/realcode/crashloop"
)

// A World is what is known of the nodes at the end of a run.
type World struct {
	Nodes []Node // by their numbers; there is no number 0

	Disturbed bool // there was a fault, which the test may have made by itself
}

// A Node is a server or a client.
type Node struct {
	Name       string
	Number     int
	Client     bool
	Up         bool
	MayExit    bool // see scenarios.Setup
	HasCommand bool // that can give it arguments, variables and files

	// These are empty unless it has run a program, on a machine.
	Record
	Machine      bool
	Lives        crashloop.Record
	Output       fmt.Stringer   // of its last start
	MissingCalls []string       // of that start
	Root         *simdisk.Inode // of its disk, if it has used one
}
