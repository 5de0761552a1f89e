package paxos

// Points at which a simulation can crash or pause a server: between two effects
// that must be safe to separate.
const (
	recordsWritten = "records written, before their sync"
	recordsSynced  = "records synced, before the answer"
	valuePicked    = "value picked, before it is proposed"
	valueChosen    = "value chosen, before it is announced"
)

// Points returns the names that servers pass to [sim.Env.Point].
func Points() []string { return []string{recordsWritten, recordsSynced, valuePicked, valueChosen} }

// Alternatives are behaviors that are correct but unusual. A simulation turns
// them on.
const (
	bareMajority = "ask a bare majority"
	tellNobody   = "tell nobody what was chosen"
	noBackoff    = "next ballot at once"
)

// Alternatives returns the names that servers pass to [sim.Env.Buggify].
func Alternatives() []string { return []string{bareMajority, tellNobody, noBackoff} }
