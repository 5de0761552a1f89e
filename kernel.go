// Package seedbed is the root of a module for deterministic simulation testing of distributed systems. Tests begin
// with package [seedbed.example/simtest].
package seedbed

import (
	"embed"

	"seedbed.example/internal/base/module"
)

// kernel has the source files of the simulated Linux and of the packages that it imports, without their tests. Seedbed
// copies them into the standard library of a simulated test. They are here because a package can embed only the files
// below its own directory.
//
//go:embed internal/realcode/linux/*[^t].go internal/realcode/linux/*[^s]t.go internal/realcode/subnet/subnet.go
//go:embed internal/realcode/seeded/*[^t].go
//go:embed internal/core/opkind/opkind.go internal/core/simdisk/*[^t].go storage/*[^t].go sim/choice/*[^t].go sim/choice/*[^s]t.go
//go:embed internal/realcode/tcp/*[^t].go internal/realcode/tcp/*[^s]t.go internal/realcode/tcp/*[^e]st.go
var kernel embed.FS

func init() { module.Kernel = kernel }
