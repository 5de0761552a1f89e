package main

import (
	"os"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestMain(m *testing.M) {
	if os.Args[1] == "hunt" {
		main()
	}
	m.Run()
}

func TestRun(t *testing.T) { simtest.Run(t, 100, world) }

func FuzzWorld(f *testing.F) { simtest.Fuzz(f, world) }

func TestRapid(t *testing.T) {
	simtest.Rapid(t, func(rt *rapid.T, w *sim.World) {
		world(w)
		w.RunFor(time.Duration(rapid.IntRange(1, 9).Draw(rt, "seconds")) * time.Second)
		if !w.ClientsFinished() {
			rt.Fatal("the client has not finished")
		}
	})
}

func TestRapidThatChecksNothing(t *testing.T) {
	simtest.Rapid(t, func(_ *rapid.T, w *sim.World) {
		world(w)
		w.RunFor(time.Second)
	})
}
