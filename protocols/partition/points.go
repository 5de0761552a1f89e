package partition

// Points at which a simulation can crash or pause a server: between two effects that must be
// safe to separate.
const (
	mapChanged = "map saved, before the old owner knows"
	handedOver = "shard handed over, before the rest is sent"
	takenOver  = "shard stored, before the old owner knows"
	copyStored = "shard acknowledged, before the old copy is deleted"
)

// Points returns the names that the coordinator and servers pass to [sim.Env.Point].
func Points() []string { return []string{mapChanged, handedOver, takenOver, copyStored} }

// copyAgain is a correct but unusual behavior. A simulation turns it on.
const copyAgain = "copy again before the handover"

// Alternatives returns the names that servers pass to [sim.Env.Buggify].
func Alternatives() []string { return []string{copyAgain} }
