package machine

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
)

// A mapping is memory that init, TestMain or a test has mapped. Package runtime has the same type.
type mapping struct {
	from, to uintptr
	origin   uintptr
}

// mappings are the writable ones. Private memory is exchanged as variables are, if there is not too much of it. The
// rest is read-only for programs.
type mappings struct {
	version   uint64
	all       []mapping // also those that are not writable
	copied    []part
	protected []part
}

func (m mapping) String() string {
	name := "the test"
	if f := runtime.FuncForPC(m.origin - 1); f != nil {
		name = runtime.FuncForPC(f.Entry()).Name() // not one that is inlined there
	}
	return "the memory that " + name + " has mapped"
}

// update reports whether the mappings have changed since it was last called.
func (m *mappings) update() bool {
	const most = 32 << 20
	all, version := toolchain.isolation.mappings(nil)
	if version == m.version {
		return false
	}
	m.protect(false)
	*m = mappings{version: version, all: all}
	defer m.protect(true)
	text, _ := os.ReadFile("/proc/self/maps")
	size := uintptr(0)
	for line := range strings.Lines(string(text)) {
		var from, to, offset uintptr
		var access, device string
		var inode uint64
		_, err := fmt.Sscanf(line, "%x-%x %s %x %s %d", &from, &to, &access, &offset, &device, &inode)
		if err != nil || !strings.HasPrefix(access, "rw-") {
			continue
		}
		for _, a := range all {
			start, end := max(from, a.from), min(to, a.to)
			if start >= end {
				continue
			}
			p := part{piece: piece{address: start, size: end - start}, variable: a.String(), indirect: true}
			if access == "rw-p" && inode == 0 && size+p.size <= most { // a file may be shorter than its mapping
				m.copied, size = append(m.copied, p), size+p.size
			} else {
				m.protected = append(m.protected, p)
			}
		}
	}
	return true
}

// protect makes the mappings that are not copied read-only, or writable again.
func (m *mappings) protect(on bool) {
	for i := range m.protected {
		setWritable(&m.protected[i].piece, !on)
	}
}

// protectedAt returns the name of the protected mapping at an address, or "".
func (m *mappings) protectedAt(address uintptr) string {
	if i := slices.IndexFunc(m.protected, func(p part) bool { return address-p.address < p.size }); i >= 0 {
		return m.protected[i].variable
	}
	return ""
}

// MappedByTest returns words for a mapping of the test that overlaps some addresses, or "". Programs must not unmap or
// change it.
func MappedByTest(from, size uintptr) string {
	for _, m := range variables.outside.mappings.all {
		if from < m.to && m.from < from+size {
			return m.String()
		}
	}
	return ""
}
