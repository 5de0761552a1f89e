package bundled

import (
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/outbox"
	"seedbed.example/sim"
)

// awaitQuiet waits until the faults have ended and nothing has been left to do for a second:
// longer than any message is in flight.
func awaitQuiet(c *runner.Client, left func() (sagas, messages int)) {
	const checks, pause = 10, 100 * time.Millisecond
	c.AwaitHeal()
	fewestSagas, fewestMessages := left()
	for quiet := 0; quiet < checks; quiet++ {
		c.Sleep(pause)
		sagas, messages := left()
		if sagas+messages > 0 {
			quiet = -1
		}
		if sagas < fewestSagas || messages < fewestMessages {
			c.Progressed()
		}
		fewestSagas, fewestMessages = min(sagas, fewestSagas), min(messages, fewestMessages)
	}
}

// undelivered returns how many messages the services have not sent yet, or the broker has not
// delivered. It counts a server that is down as a million.
func undelivered(w *sim.World, broker sim.NodeID, services []sim.NodeID) int {
	const down = 1_000_000
	b, up := w.Node(broker).(*outbox.Broker)
	if !up {
		return down
	}
	left := b.Pending()
	for _, id := range services {
		if s, up := w.Node(id).(interface{ Unsent() int }); up {
			left += s.Unsent()
		} else {
			left += down
		}
	}
	return left
}
