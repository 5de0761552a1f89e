package caches

import (
	"os"
	"testing"
	"time"

	_ "example.test/caches/pure"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestInputs(t *testing.T) {
	simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
		w.Machine("idle", func() { select {} })
		w.ClientProgram("go", sim.Command{Package: "./program", Files: os.DirFS("../files")})
		w.ClientProgram("native", sim.Command{Executable: "native"})
		if os.Getenv("EDIT") != "" {
			saved := time.Now().Add(-time.Minute)
			if err := os.Chtimes(os.Getenv("EDIT"), saved, saved); err != nil {
				t.Error(err)
			}
		}
		return scenarios.Setup{Faults: "calm"}
	})
}
