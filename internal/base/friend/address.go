package friend

// A FormerAddress says what becomes of an address when its server gets another.
type FormerAddress uint8

const (
	Reachable   FormerAddress = iota // its packets still reach the server
	Silent                           // they are lost
	Unreachable                      // they are lost, and attempts to connect fail with EHOSTUNREACH
)

// Stale is the name of the trace event in which a machine uses a former address or a dead connection.
const Stale = "stale"
