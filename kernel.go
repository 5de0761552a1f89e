// Package seedbed is the root of a module for deterministic simulation testing of distributed systems. Tests begin
// with package [seedbed.example/simtest].
package seedbed

import "embed"

// Kernel has the source files of the simulated Linux and of the packages that it imports, without their tests. Seedbed
// copies them into the standard library of a simulated test. They are here because a package can embed only the files
// below its own directory.
//
//go:embed internal/guest/linux/*[^t].go internal/guest/linux/*[^s]t.go internal/guest/subnet/subnet.go
//go:embed internal/simdisk/*[^t].go storage/*[^t].go sim/choice/*[^t].go sim/choice/*[^s]t.go
//go:embed internal/tcp/*[^t].go internal/tcp/*[^s]t.go internal/tcp/*[^e]st.go
var Kernel embed.FS
