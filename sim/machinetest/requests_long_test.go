//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"testing"

	"seedbed.example/sim"
)

func TestRequestsOfAProgramInTheTrace(t *testing.T) {
	testRequestsInTheTrace(t, func(w *sim.World) { w.Program("api", sim.Command{Package: "./testdata/payments/server"}) })
}
