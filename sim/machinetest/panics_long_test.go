//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"testing"

	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
)

func TestPanicsOfAProgram(t *testing.T) {
	defer executor.KeepProcesses()()
	testPanics(t, func(w *sim.World) { w.Program("web", sim.Command{Package: "./testdata/web/server"}) })
}
