//go:build linux && (amd64 || arm64)

package linux

import (
	"strings"
	"syscall"
)

// offerDirectory is where package buggify looks. That imports nothing of this module, so it has the name too.
const offerDirectory = "/proc/seedbed/buggify/"

// An Offeree is a [Host] that decides about the faults which its program offers.
type Offeree interface {
	// Offer reports whether the fault with a name occurs now.
	Offer(name string) bool
}

// offer answers a call of access if that offers a fault.
func (k *Kernel) offer(path string) (errno syscall.Errno, offered bool) {
	name, found := strings.CutPrefix(path, offerDirectory)
	host, decides := k.host.(Offeree)
	if !found || !decides || name == "" {
		return 0, false
	}
	if host.Offer(strings.ToValidUTF8(name, "?")) {
		return 0, true
	}
	return syscall.ENOENT, true
}
