//go:build !linux || !(amd64 || arm64)

package child

type process struct{}

// Keep does nothing where there are no child processes.
func Keep() (release func()) { return func() {} }

// Interrupt does nothing where there are no child processes.
func (r *Run) Interrupt() string { return "" }

// Running returns 0 where there are no child processes.
func (r *Run) Running() int { return 0 }
