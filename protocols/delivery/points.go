package delivery

// Points at which a simulation can crash or pause a server: between two effects that must be safe
// to separate.
const (
	logWritten = "log written, before its sync"
	logSynced  = "log synced, before the answers"
	halfway    = "between the effects of records and the commit of their offset"
)

// Points returns the names that the broker and consumers pass to [sim.Env.Point].
func Points(g Guarantee) []string {
	if g == EffectivelyOnce {
		return []string{logWritten, logSynced} // effects and offset are one step
	}
	return []string{logWritten, logSynced, halfway}
}

// Kinds returns the types of all messages.
func Kinds() []string {
	return []string{"Produce", "Stored", "Poll", "Batch", "Commit", "Committed", "Refused", "Rebalanced"}
}
