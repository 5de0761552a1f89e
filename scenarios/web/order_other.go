//go:build !(race && linux && (amd64 || arm64))

package web

// order is only for the race detector.
func (t *transport) order() {}
