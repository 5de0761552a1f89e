//go:build long || slow

package compare

import (
	"testing"

	sweep "seedbed.example/internal/dev/slow"
)

// What the comparison says is true for any seed, and so are the predictions in docs/course/services.md.
func TestDeliveries(t *testing.T) {
	for seed := range sweep.Or[uint64](1, 2) {
		r := printed[DeliveryResult](t, deliveryComparison(), seed)
		most, least, effectively := r[0], r[1], r[2]
		for i, fault := range DeliveryFaults {
			if most.Faults[i].Doubled > 0 || least.Faults[i].Lost > 0 || effectively.Faults[i].Lost+effectively.Faults[i].Doubled > 0 {
				t.Errorf("seed %d, %s: a guarantee is broken: %+v", seed, fault.Name, r)
			}
			if calm := i == 0; calm != (least.Faults[i].Doubled == 0) || calm && most.Faults[i].Lost > 0 {
				t.Errorf("seed %d, %s: %d lost at most once, %d doubled at least once", seed, fault.Name, most.Faults[i].Lost, least.Faults[i].Doubled)
			}
		}
		if most.Latency.Median < effectively.Latency.Median || effectively.Latency.Median < least.Latency.Median || most.Messages > least.Messages-80 {
			t.Errorf("seed %d: costs: %+v", seed, r)
		}
	}
}
