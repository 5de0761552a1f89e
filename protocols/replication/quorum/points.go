package quorum

// Points at which a simulation can crash or pause a replica: between two effects
// that must be safe to separate.
const (
	versionWritten  = "version written, before its sync"
	versionTaken    = "version synced, before it is acknowledged"
	queryEnds       = "read quorum gathered, before the client knows"
	propagationEnds = "write quorum holds it, before the client knows"
)

// Points returns the names that replicas pass to [sim.Env.Point].
func Points() []string { return []string{versionWritten, versionTaken, queryEnds, propagationEnds} }

// Alternatives are behaviors that are correct but unusual. A simulation turns
// them on.
const (
	bareQuorum = "ask a bare quorum"
	noRepair   = "leave a repair out"
)

// Alternatives returns the names that replicas pass to [sim.Env.Buggify].
func Alternatives() []string { return []string{bareQuorum, noRepair} }
