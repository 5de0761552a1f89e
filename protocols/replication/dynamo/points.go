package dynamo

// Points at which a simulation can crash or pause a node: between two effects that must be
// safe to separate.
const (
	writeStored    = "write stored by its coordinator only"
	objectStored   = "object stored, before that is acknowledged"
	quorumAnswered = "quorum answered, before the client knows"
)

// Points returns the names that nodes pass to [sim.Env.Point].
func Points() []string { return []string{writeStored, objectStored, quorumAnswered} }

// noRepair is a behavior that is correct but unusual. A simulation turns it on.
const noRepair = "leave a repair out"

// Alternatives returns the names that nodes pass to [sim.Env.Buggify].
func Alternatives() []string { return []string{noRepair} }
