package released

import (
	"errors"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/storage"
)

// A halter is a node that calls a function when it starts.
type halter func(env sim.Env)

func (h halter) Start(env sim.Env)             { h(env) }
func (halter) Receive(sim.NodeID, sim.Message) {}

func TestNoPanics(t *testing.T) {
	type life struct {
		fullDisk bool
		halt     string
	}
	for name, test := range map[string]struct {
		lives []life
		fails bool
	}{
		"panic":                        {[]life{{false, "panic: x"}}, true},
		"exit":                         {[]life{{false, "exit status 1"}}, false},
		"panic after an error":         {[]life{{true, "panic: x"}, {true, "panic: x"}}, false},
		"panic after an earlier error": {[]life{{true, "panic: x"}, {false, "panic: x"}}, true},
	} {
		w := sim.NewWorld(sim.Options{})
		var id sim.NodeID
		lives := test.lives
		noPanics(func(w *sim.World) scenarios.Setup {
			id = w.AddNode("server", func() sim.Node {
				return halter(func(env sim.Env) {
					if len(lives) == 0 {
						return
					}
					l := lives[0]
					lives = lives[1:]
					w.Disk(id).SetConditions(storage.Conditions{Full: l.fullDisk})
					if _, err := env.Disk().Create("file"); (err != nil) != l.fullDisk {
						t.Errorf("%s: Create returns %v", name, err)
					}
					env.Halt(errors.New(l.halt))
				})
			})
			return scenarios.Setup{}
		})(w)
		w.At(time.Millisecond, func() {}) // the server is still down
		w.At(2*time.Millisecond, func() { w.Restart(id) })
		w.RunFor(time.Second)
		w.Close()
		if got := w.Violations(); len(got) > 0 != test.fails || len(lives) > 0 {
			t.Errorf("%s: got %v with %d lives left, want a violation: %v", name, got, len(lives), test.fails)
		}
	}
}
