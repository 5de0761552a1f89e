package friend

import "time"

// SendIntact returns a faster Send of a *network.Network, for messages that no condition affects. That returns the time
// until a message arrives. For any other message it does nothing, and ok is false.
var SendIntact func(network any) func(from, to, kind int) (delay time.Duration, ok bool)
