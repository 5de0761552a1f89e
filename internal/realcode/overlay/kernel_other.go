//go:build !linux || !(amd64 || arm64)

package overlay

// addKernel adds nothing: the simulated Linux does not compile here, so the sockets of tests are real ones.
func addKernel(map[string]string) error { return nil }
