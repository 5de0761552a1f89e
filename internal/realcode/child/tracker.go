//go:build linux && (amd64 || arm64)

package child

import (
	"debug/elf"
	"fmt"
	"runtime/debug"
	"slices"

	"seedbed.example/internal/realcode/assertion"
)

// A tracker is the package variable in which the Antithesis SDK notes the assertions that it has written. It writes
// only the first failure of each in a process, and has no function that makes it forget one.
type tracker struct {
	address, size uintptr // 0 if the program has no SDK, or one whose assertions do nothing
	unknown       string  // the version of the SDK, if the type of its tracker is not known
}

// findTracker returns the tracker of a binary.
func findTracker(f *elf.File, info *debug.BuildInfo) (tracker, error) {
	at := slices.IndexFunc(info.Deps, func(m *debug.Module) bool { return m.Path == assertion.Module })
	if at < 0 {
		return tracker{}, nil
	}
	version := info.Deps[at].Version
	if !assertion.IsKnown(version) {
		return tracker{unknown: version}, nil
	}
	symbols, err := f.Symbols()
	if err != nil {
		return tracker{}, err
	}
	for _, s := range symbols {
		if s.Name == assertion.Tracker {
			return tracker{address: uintptr(s.Value), size: uintptr(s.Size)}, nil
		}
	}
	return tracker{}, nil
}

// RearmAssertions makes the program write each assertion again when it is next evaluated. It takes effect before the
// current system call returns.
func (l *Life) RearmAssertions() error {
	t := l.binary.tracker
	if t.unknown != "" {
		return fmt.Errorf("the Antithesis SDK %s writes only the first. Use a version up to v0.9, "+
			"or leave out the faults of the disk with Setup.Without", t.unknown)
	}
	if t.address != 0 && l.process != nil {
		l.process.record(downEmptyMap, t.address, t.size)
	}
	return nil
}
