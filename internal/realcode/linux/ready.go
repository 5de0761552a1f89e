//go:build linux && (amd64 || arm64)

package linux

// Ready reports whether package internal/poll would find a socket or pipe ready. Tests compare that with the real kernel.
func (k *Kernel) Ready(number int) (read, write bool) {
	o := k.descriptor(number).object.(waitable)
	return o.ready(reading), o.ready(writing)
}
