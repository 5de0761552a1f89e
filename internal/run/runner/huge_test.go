package runner_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestHugeSetupIsRefused(t *testing.T) {
	for want, size := range map[string]struct{ servers, clients, operations, keys int }{
		"servers is 2,001: want at most 2,000": {servers: 2001},
		"Clients is 1,000,000":                 {servers: 1, clients: 1e6},
		"Operations is 2,000,000,000":          {servers: 1, operations: 2e9},
		"Keys is 1,000,000,000":                {servers: 1, keys: 1e9},
	} {
		s := scenarios.New("huge", func(w *sim.World) scenarios.Setup {
			for range size.servers {
				w.Serve("server", func(*sim.Process) {})
			}
			return scenarios.Setup{Workload: scenarios.Workload{
				Store: scenarios.Server(1, time.Second), Clients: size.clients, Operations: size.operations, Keys: size.keys,
			}}
		})
		if _, err := s.Run(t.Context(), scenarios.Config{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}
