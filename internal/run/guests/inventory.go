package guests

import "strings"

// An Inventory lists the real code of a run. The zero value is that of a world of nodes.
type Inventory struct {
	Machines bool    // it has a simulated Linux in the process of the test, as each server of real code needs
	Programs []Build // the binaries that it could start in child processes
	Postgres string  // the version of its database, such as "15.18", or "" if it has none

	// ReusedProcess says that a start of a program has had the process of an earlier one.
	ReusedProcess bool

	// Hurried says that a program was restarted less often than usual: see [surroundings.Purpose.MayHurry].
	Hurried bool
}

// HasCode reports whether code of the run has had the simulated Linux, so that it depends on the platform and on modules.
func (i Inventory) HasCode() bool { return i.Machines || len(i.Programs) > 0 }

// IsEmpty reports whether the run has had only nodes, which are cheap, and can follow a list of steps.
func (i Inventory) IsEmpty() bool { return !i.HasCode() && i.Postgres == "" }

// A Build identifies the binary of a program.
type Build struct {
	Package string `json:"package"`           // its import path, or the name of a native program's file
	Version string `json:"version,omitempty"` // of its module, unless that was built from a directory
	Flags   string `json:"flags,omitempty"`   // of the go command
	Go      string `json:"go"`                // the version of the compiler; "" for a native program
	Modules string `json:"modules,omitempty"` // the other modules in it, each as path@version
	Sources string `json:"sources"`           // a hash of its files that are in no released module, or of a native program's file
	Cgo     bool   `json:"cgo,omitempty"`     // it has C code of its own

	// A native program has these files too. Each is its name, "@" and a hash.
	Interpreter string `json:"interpreter,omitempty"`
	Libraries   string `json:"libraries,omitempty"`
}

// NativeFiles returns all files of a native program in that form.
func (b Build) NativeFiles() []string {
	if b.Go != "" {
		return nil
	}
	return append([]string{b.Package + "@" + b.Sources}, strings.Fields(b.Interpreter+" "+b.Libraries)...)
}
