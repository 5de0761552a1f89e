package outbox

// Points at which a simulation can crash or pause a server: between two effects
// that must be safe to separate.
const (
	transactionWritten = "transaction written, before its sync"
	transactionSynced  = "transaction synced, before its messages leave"
	messageWritten     = "message written by the broker, before its sync"
	messageSynced      = "message synced by the broker, before its answer"
)

// Points returns the names that services and the broker pass to [sim.Env.Point].
func Points() []string {
	return []string{transactionWritten, transactionSynced, messageWritten, messageSynced}
}

// Alternatives are behaviors that are correct but unusual. A simulation turns
// them on.
const (
	compactEarly = "compact early"
	deliverTwice = "deliver twice"
)

// Alternatives returns the names that services and the broker pass to
// [sim.Env.Buggify].
func Alternatives() []string { return []string{compactEarly, deliverTwice} }

// Kinds returns the types of the messages between services and the broker.
func Kinds() []string { return []string{"Publish", "Published", "Deliver", "Acknowledge"} }
