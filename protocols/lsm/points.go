package lsm

// Points at which a simulation can crash or pause the server: between two effects that must be
// safe to separate.
const (
	logWritten      = "log written, before its sync"
	manifestWritten = "manifest written, before it replaces the old one"
	manifestRenamed = "manifest renamed, before the sync of the directory"
)

// Points returns the names that servers pass to [sim.Env.Point].
func Points() []string { return []string{logWritten, manifestWritten, manifestRenamed} }
