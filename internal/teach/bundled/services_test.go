package bundled_test

import (
	"testing"

	"seedbed.example/internal/teach/bundled"
)

func TestServicesHoldWithMoreNodes(t *testing.T) {
	holds(t, bundled.Outbox(), 60,
		map[string]string{"nodes": "5", "clients": "5"},
		map[string]string{"nodes": "9", "operations": "100"},
	)
	holds(t, bundled.Saga(), 60, map[string]string{"nodes": "9", "clients": "5", "operations": "25"})
}
