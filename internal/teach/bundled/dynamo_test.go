package bundled_test

import (
	"testing"

	"seedbed.example/internal/teach/bundled"
)

func TestDynamoHolds(t *testing.T) {
	holds(t, bundled.Dynamo(), 25,
		map[string]string{"quorums": "strict", "conflicts": "lww"},
		map[string]string{"quorums": "strict", "r": "1", "w": "3", "faults": "network"},
		map[string]string{"quorums": "strict", "n": "5", "r": "3", "w": "3", "keys": "1"},
		map[string]string{"r": "1", "w": "1", "faults": "chaos"},
		map[string]string{"nodes": "9", "n": "2", "keys": "10"},
		map[string]string{"conflicts": "lww", "faults": "clock", "keys": "1"},
	)
}
