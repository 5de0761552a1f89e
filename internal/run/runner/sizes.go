package runner

import (
	"fmt"

	"seedbed.example/internal/base/prose"
)

// The largest setup. A run at one of these limits takes seconds, and up to a gigabyte.
const (
	mostServers    = 2000 // faults of the network know each pair
	mostClients    = 10_000
	mostOperations = 1_000_000
	mostKeys       = 1_000_000
)

// checkSizes returns an error if a setup with a number of servers is too large.
func (s *Setup) checkSizes(servers int) error {
	l := &s.Workload
	for _, size := range []struct {
		what        string
		value, most int
	}{
		{"the number of servers", servers, mostServers},
		{"scenarios.Workload.Clients", l.Clients, mostClients},
		{"scenarios.Workload.Operations", l.Operations, mostOperations},
		{"scenarios.Workload.Keys", l.Keys, mostKeys},
	} {
		if size.value > size.most {
			return fmt.Errorf("%s is %s: want at most %s; many small runs find more than one large run",
				size.what, prose.Large(size.value), prose.Large(size.most))
		}
	}
	return nil
}
