package primarybackup

// Points at which a simulation can crash or pause a server: between two effects
// that must be safe to separate.
const (
	recordsWritten = "records written, before their sync"
	recordsSynced  = "records synced, before the answer"
	viewEntered    = "view entered"
	primaryBegins  = "became primary"
	committed      = "entries acknowledged by enough, before they are applied"
	logTruncated   = "log truncated"
	stateSaved     = "state saved, before the log is cut"
	viewDecided    = "view decided, before it is sent"
)

// Points returns the names that replicas and the view service pass to
// [sim.Env.Point].
func Points() []string {
	return []string{recordsWritten, recordsSynced, viewEntered, primaryBegins, committed, logTruncated, stateSaved, viewDecided}
}

// Alternatives are behaviors that are correct but unusual. A simulation turns
// them on.
const (
	oneEntry   = "one entry a message"
	earlyState = "state saved early"
	wholeState = "the whole state in place of the log"
)

// Alternatives returns the names that replicas pass to [sim.Env.Buggify].
func Alternatives() []string { return []string{oneEntry, earlyState, wholeState} }
