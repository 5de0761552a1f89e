// Package zoneinfo has the time zones of a machine. They are those of the Go toolchain that has built the test, so they
// are the same on every computer.
package zoneinfo

import (
	_ "time/tzdata" // which fills archive
	_ "unsafe"      // for linkname
)

// Package tzdata does not export its data. The overlay adds a variable to it that has this name for the linker too.
//
//go:linkname archive time/tzdata.seedbedArchive
var archive string

// Archive returns a zip file without compression that has a file for each zone, such as Europe/Berlin. It is empty in a
// binary that can't run machines.
func Archive() string { return archive }
