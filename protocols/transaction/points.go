package transaction

// Points at which a simulation can crash or pause a server: between two effects that must be safe to separate.
const (
	voteLogged     = "vote logged, before it is sent"
	decisionLogged = "decision logged, before it is sent"
	commitLogged   = "commit logged, before it is acknowledged"
)

// Points returns the names that servers pass to [sim.Env.Point].
func Points() []string { return []string{voteLogged, decisionLogged, commitLogged} }

// refusal is an alternative: a shard votes no without a reason, as it may.
const refusal = "vote no"

// Alternatives returns the names that servers pass to [sim.Env.Buggify].
func Alternatives() []string { return []string{refusal} }

// Kinds returns the types of messages between servers.
func Kinds() []string {
	return []string{"Prepare", "Vote", "Commit", "Abort", "Ack", "Inquire", "Phase1a", "Phase1b", "Phase2a", "Phase2b"}
}
