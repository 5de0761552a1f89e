package testwriter

import (
	"go/types"
	"reflect"
	"testing"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
)

type role interface{ expire() }

type leader struct{ term int }

func (leader) expire()  {}
func (l *leader) beat() { l.term++ }

func TestTimerIsAMethodExpressionThatCompiles(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	actor := (*engine.World)(w).Actor(w.Serve("server", func(*sim.Process) {}))
	pkg := &goPackage{name: "testwriter", declared: map[string]bool{"role": true, "leader": true}}
	n := newNames(pkg, reflect.TypeFor[leader]().PkgPath())
	for want, f := range map[string]func(){
		"(*leader).beat": new(leader).beat,
		"leader.expire":  leader{}.expire,
		"role.expire":    role(leader{}).expire,
		`"literal"`:      func() {},
	} {
		if got := n.timer(actor.NewTimer(f), "literal"); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestVariableDoesNotHideAPredeclaredName(t *testing.T) {
	n := newNames(&goPackage{name: "store"}, "example.com/store")
	for _, name := range types.Universe.Names() {
		if n.unique(name) == name {
			t.Errorf("a variable is called %s", name)
		}
	}
}
