// Package background has twelve services with outboxes, leases, schedulers and consumers, each correct and with one bug. A
// model wrote them from the manual. Their rates are in internal/dev/catches/table.txt.
package background

import (
	"os"
	"slices"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// A service is correct by default, and has one bug that its world can switch on.
type service struct {
	name  string
	world func(w *sim.World, broken bool) scenarios.Setup
	bug   string
}

var services = []service{
	{"orders", orders, "The relay follows the sequence numbers of the outbox, and skips an event that commits out of order."},
	{"payouts", payouts, "The idempotency key names the attempt, so a retry after the lease pays again."},
	{"exports", exports, "A commit whose answer is lost queues the finished job again."},
	{"billing", billing, "Any other period counts as a new one, so a clock that steps back bills a period twice."},
	{"trips", trips, "The compensation is tried only once, so a canceled trip keeps its room."},
	{"uploads", uploads, "A failure to mark an upload as complete is only logged, so the janitor later deletes its blob."},
	{"mailer", mailer, "A mail moves between two lists in two commands, and is lost between them."},
	{"points", points, "The credit and the acknowledgement are two steps, so a reclaimed message is credited again."},
	{"monitors", monitors, "The result of a probe is saved unconditionally, which brings back a deleted monitor."},
	{"spool", spool, "The compactor renames the new log without an fsync, so a power loss takes the pending events."},
	{"webhooks", webhooks, "Retries live only in timers, so a restart strands the deliveries that wait for one."},
	{"texts", texts, "Each error is retried although the gateway may have sent the text."},
}

// seeds is the length of a search.
const seeds = 100

func (s service) built(broken bool) simtest.World {
	return func(w *sim.World) scenarios.Setup { return s.world(w, broken) }
}

// The table of catches counts the failures of these tests. With BROKEN=1 each service has its bug, and should fail.
func TestSearch(t *testing.T) {
	broken := os.Getenv("BROKEN") != ""
	for _, s := range slices.Concat(services, slowServices) {
		t.Run(s.name, func(t *testing.T) {
			if broken {
				t.Log(s.bug)
			}
			simtest.Run(t, seeds, s.built(broken))
		})
	}
}
