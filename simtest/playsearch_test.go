package simtest

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A revision is the code of a teller and its vault after some commits. The vault has a bug that only one order of the digits
// shows, and only if the last one comes while the vault is checking the others. No search finds that by chance.
type revision struct {
	renamedMessage, renamedTimer, enveloped bool
	handshake, deferred, moreTicks          bool
	otherValues, retries                    bool
	checkAfter                              time.Duration
	fixed                                   bool
}

type (
	keyed struct {
		Digit int
		Stale bool
	}
	pressed keyed
	parcel  struct{ Body sim.Message }
	greet   struct{}
	greeted struct{}
)

var vaultCode = []int{6, 2, 8, 0, 5, 3, 9, 1, 7, 4}

type teller struct {
	revision
	env   sim.Env
	ticks int
}

func (n *teller) Start(env sim.Env) {
	n.env = env
	if n.renamedTimer {
		env.After(100*time.Millisecond, n.wake)
	} else {
		env.After(100*time.Millisecond, n.tick)
	}
	if n.retries {
		env.After(50*time.Millisecond, n.retry)
	}
}

// retry sends digits that the vault ignores.
func (n *teller) retry() {
	for digit := range vaultCode {
		n.env.Send(b, keyed{Digit: digit, Stale: true})
	}
}

func (n *teller) wake() { n.tick() }

func (n *teller) tick() {
	n.ticks++
	switch {
	case n.moreTicks && n.ticks < 3:
		n.env.After(100*time.Millisecond, n.tick)
	case n.handshake:
		n.env.Send(b, greet{})
	case n.deferred:
		n.env.After(3*time.Millisecond, n.dial)
	default:
		n.dial()
	}
}

func (n *teller) Receive(sim.NodeID, sim.Message) { n.dial() }

func (n *teller) dial() {
	for digit := range vaultCode {
		var m sim.Message = keyed{Digit: digit}
		switch {
		case n.renamedMessage:
			m = pressed{Digit: digit}
		case n.otherValues && digit == vaultCode[len(vaultCode)-2]:
			m = keyed{Digit: digit + 10}
		}
		if n.enveloped {
			m = parcel{m}
		}
		n.env.Send(b, m)
	}
}

type vault struct {
	revision
	env    sim.Env
	dialed []int
	began  time.Duration
}

func (v *vault) Start(env sim.Env) { v.env = env }

func (v *vault) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case parcel:
		v.Receive(from, m.Body)
	case greet:
		v.env.Send(from, greeted{})
	case keyed:
		if !m.Stale {
			v.enter(m.Digit % 10)
		}
	case pressed:
		v.enter(m.Digit)
	}
}

func (v *vault) enter(digit int) {
	v.dialed = append(v.dialed, digit)
	if len(v.dialed) == len(vaultCode)-1 {
		v.began = v.env.Elapsed()
	}
	waited := v.env.Elapsed() - v.began
	isChecking := waited >= v.checkAfter && waited < 3*v.checkAfter
	v.env.Always("the vault stays shut", v.fixed || !isChecking || !slices.Equal(v.dialed, vaultCode))
}

func (r revision) world(w *sim.World) scenarios.Setup {
	w.AddNode("teller", func() sim.Node { return &teller{revision: r} })
	w.AddNode("vault", func() sim.Node { return &vault{revision: r} })
	return scenarios.Setup{Span: time.Second}
}

var firstRevision = revision{checkAfter: 10 * time.Millisecond}

// openVault is a script as Seedbed writes it.
func openVault(s *sim.Script) {
	s.MayRefuse()
	s.Fire(a, "tick")
	dialCode(s)
}

func dialCode(s *sim.Script) {
	for i, digit := range vaultCode {
		if i == len(vaultCode)-1 {
			s.Wait(15 * time.Millisecond)
		}
		s.Deliver(sim.Sent(a, b, func(m keyed) bool { return m.Digit == digit }))
	}
}

// guarded returns the run by which a fixture is judged.
func guarded(t *testing.T, f Fixture, o Options, script func(*sim.Script)) *runner.Result {
	t.Helper()
	r := played(t, f, script)
	nearby, err := f.searchNear(t, newProperty(t, f.World), o, r)
	if err != nil {
		t.Fatal(err)
	}
	if nearby == nil {
		return r
	}
	return nearby.Result
}

func TestWrittenScriptOutlivesChangesOfTheCode(t *testing.T) {
	if played(t, Fixture{World: firstRevision.world, KeepLimits: true}, openVault).Verdict != checkers.Violated {
		t.Fatal("the script does not open the vault")
	}
	for name, change := range map[string]func(*revision){
		"a renamed message": func(r *revision) { r.renamedMessage = true },
		"a renamed timer":   func(r *revision) { r.renamedTimer = true },
		"an envelope":       func(r *revision) { r.enveloped = true },
		"a new phase":       func(r *revision) { r.handshake = true },
		"a new timer":       func(r *revision) { r.deferred = true },
		"a retry":           func(r *revision) { r.retries = true },
		"more ticks":        func(r *revision) { r.moreTicks = true },
		"another value":     func(r *revision) { r.otherValues = true },
		"a shorter timeout": func(r *revision) { r.checkAfter = 4 * time.Millisecond },
		"a longer timeout":  func(r *revision) { r.checkAfter = 50 * time.Millisecond },
		"many of them": func(r *revision) {
			*r = revision{renamedMessage: true, renamedTimer: true, enveloped: true, handshake: true, checkAfter: 25 * time.Millisecond}
		},
	} {
		today := firstRevision
		change(&today)
		f := Fixture{World: today.world, KeepLimits: true}
		if played(t, f, openVault).Verdict != checkers.Holds {
			t.Errorf("%s: the script needs no search", name)
		}
		r := guarded(t, f, Options{}, openVault)
		if r.Verdict != checkers.Violated || r.Violations[0].Kind != "the vault stays shut" {
			t.Errorf("%s: got %v %v", name, r.Verdict, r.Violations)
		}

		today.fixed = true
		r = guarded(t, Fixture{World: today.world, KeepLimits: true}, Options{}, openVault)
		if r.Verdict != checkers.Holds {
			t.Errorf("%s and a fix: got %v %v", name, r.Verdict, r.Violations)
		}
	}
}

func TestConditionOfAWrittenScriptOutlivesNewNames(t *testing.T) {
	for selector, goal := range map[string]sim.Selection{"type": sim.Sent[keyed](a, b), "kind": sim.Sent[any](a, b).Kind("keyed")} {
		script := func(s *sim.Script) {
			s.MayRefuse()
			s.Among(a).Until("the teller dials", func() bool { return s.Has(goal) })
			dialCode(s)
		}
		for name, today := range map[string]revision{"a renamed message": {renamedMessage: true}, "an envelope": {enveloped: true}} {
			today.checkAfter = firstRevision.checkAfter
			r := guarded(t, Fixture{World: today.world, KeepLimits: true}, Options{}, script)
			if r.Verdict != checkers.Violated || r.Violations[0].Kind != "the vault stays shut" {
				t.Errorf("%s, selected by its %s: got %v %v", name, selector, r.Verdict, r.Violations)
			}
		}
	}
}

func TestSearchNearAScriptBlamesOnlyTheSystem(t *testing.T) {
	today := firstRevision
	today.renamedTimer = true
	f := Fixture{World: today.world, KeepLimits: true}
	r := guarded(t, f, Options{Ignore: []string{"stays shut"}}, openVault)
	if r.Verdict != checkers.Holds {
		t.Errorf("a known failure: got %v", r.Violations)
	}

	today.fixed, f.World = true, func(w *sim.World) scenarios.Setup { return today.world(w) }
	for name, rest := range map[string]func(*sim.Script){
		"an expectation": func(s *sim.Script) { s.Expect("it has been refused", false) },
		"a panic":        func(s *sim.Script) { panic("it has not been refused") },
		"a client":       func(s *sim.Script) { s.Go("judge", func(p *sim.Process) { p.Always("it has been refused", false) }) },
		"a loop": func(s *sim.Script) {
			for !s.Has(sim.Sent[greeted](b, a)) {
				s.Restart(a)
			}
		},
	} {
		r := guarded(t, f, Options{}, func(s *sim.Script) {
			openVault(s)
			rest(s)
		})
		if r.Verdict != checkers.Holds {
			t.Errorf("%s after the refused step: got %v", name, r.Violations)
		}
	}
}

func TestOnlyARegressionTestIsPlayedAgain(t *testing.T) {
	for _, keepLimits := range []bool{false, true} {
		calls := 0
		Fixture{World: scribes, KeepLimits: keepLimits}.Play(t, func(s *sim.Script) {
			calls++
			if !keepLimits {
				s.MayRefuse()
			}
		})
		if calls != 1 {
			t.Errorf("KeepLimits is %v, and the script was called %d times", keepLimits, calls)
		}
	}
}

func TestWrittenPlanFollowsAChangeOfTiming(t *testing.T) {
	startsAfter := func(d time.Duration) World {
		return func(w *sim.World) scenarios.Setup {
			w.Serve("server", func(p *sim.Process) {
				p.Always("it does not start while it is due", w.Now() < d || w.Now() > d+20*time.Millisecond)
				p.Sleep(sim.MaxTime)
			})
			return scenarios.Setup{Faults: "crash", Span: time.Second}
		}
	}
	const plan = `[{"at":"500ms","for":"1ms","fault":"crash","nodes":[1]}]`
	for due, want := range map[time.Duration]checkers.Verdict{450 * time.Millisecond: checkers.Violated, time.Hour: checkers.Holds} {
		r := guarded(t, Fixture{World: startsAfter(due), Plan: plan, KeepLimits: true}, Options{}, nil)
		if r.Verdict != want {
			t.Errorf("due at %v: got %v, want %v", due, r.Verdict, want)
		}
	}
}
