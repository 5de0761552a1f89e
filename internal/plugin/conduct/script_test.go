package conduct_test

import (
	"fmt"
	"reflect"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// oldest selects the oldest message of a type.
func oldest[M any]() conduct.Selection {
	matches := func(m engine.Message) bool {
		_, ok := m.(M)
		return ok
	}
	typ := reflect.TypeFor[M]()
	return conduct.Select(0, 0, typ, typ.Name(), matches)
}

var aPing, aPong = oldest[ping](), oldest[pong]()

// scripted returns a pair at the end of a script. Limits may be nil.
func scripted(t *testing.T, limits *conduct.Limits, script func(*conduct.Script)) (p *pair, refusal string) {
	p = newPair(t, sim.Options{}, new(steplist.List))
	refusal = conduct.Of(p.World).PlayScript(conduct.Play{Script: script, Limits: limits, Patience: time.Second})
	return p, refusal
}

func TestScriptTakesItsSteps(t *testing.T) {
	for _, test := range []struct {
		name   string
		script func(*conduct.Script)
		want   []string // by the end of the script
	}{
		{
			"it selects the oldest message, unless it says otherwise",
			func(s *conduct.Script) {
				s.Deliver(aPing.Newest())
				s.Deliver(aPing)
				s.Deliver(aPong.Skip(1))
			},
			[]string{"ping 2 at 1ms", "ping 1 at 1ms", "pong 1 at 2ms"},
		},
		{
			"it drops and duplicates",
			func(s *conduct.Script) {
				s.Drop(aPing)
				s.Duplicate(aPing)
				s.Deliver(aPing)
				s.Deliver(aPing)
				s.Expect("no ping is left", !s.Has(aPing))
			},
			[]string{"ping 2 at 1ms", "ping 2 at 1ms"},
		},
		{
			"a held message waits while the others settle",
			func(s *conduct.Script) {
				held := s.Hold(aPing)
				s.Settle(nil)
				s.Deliver(held)
			},
			[]string{"ping 2 at 1ms", "pong 2 at 2ms", "ping 1 at 2ms"},
		},
		{
			"a timer fires only in its step",
			func(s *conduct.Script) {
				s.Wait(2 * timeout)
				s.Deliver(aPing)
				s.Deliver(aPong)
				s.Fire(asker, "expire")
			},
			[]string{"ping 1 at 20ms", "pong 1 at 21ms", "timeout at 21ms"},
		},
		{
			"a message waits for the restart of its receiver",
			func(s *conduct.Script) {
				s.End(answerer, steplist.Crash)
				s.Wait(5 * time.Millisecond)
				s.Restart(answerer)
				s.Deliver(aPing)
			},
			[]string{"ping 1 at 5ms"},
		},
		{
			"a side loses the messages that leave it",
			func(s *conduct.Script) {
				s.RunAmong([]engine.NodeID{asker}, "time passes", func() bool { return s.World().Now() > 0 })
				s.Expect("no ping is left", !s.Has(aPing))
			},
			[]string{"timeout at 10ms"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			p, _ := scripted(t, nil, test.script)
			p.wantEvents(t, test.want...)
			if len(p.Violations()) > 0 {
				t.Errorf("violations: %v", p.Violations())
			}
		})
	}
}

// Unlike a list, a script loses only the messages that it drops.
func TestMessagesThatAScriptLeavesArriveAfterIt(t *testing.T) {
	p, _ := scripted(t, nil, func(s *conduct.Script) { s.Deliver(aPing) })
	p.RunFor(time.Second)
	p.wantEvents(t, "ping 1 at 1ms", "ping 2 at 1ms", "pong 1 at 2ms", "pong 2 at 2ms", "timeout at 10ms")
}

func TestScriptStatesTheRandomNumbersOfItsNextStep(t *testing.T) {
	p, _ := scripted(t, nil, func(s *conduct.Script) {
		s.Answer("rand", "answerer number", 7)
		s.Deliver(aPing)
		s.Deliver(aPing)
	})
	if len(p.drawn) != 2 || p.drawn[0] != 7 || p.drawn[1] == 7 {
		t.Errorf("the answerer has drawn %v, want 7 and then another number", p.drawn)
	}
}

func TestScriptEndsAtAStepThatDoesNotFit(t *testing.T) {
	reliable := within(steplist.Freedoms{})
	for _, test := range []struct {
		name    string
		step    func(*conduct.Script)
		subject string // which the reason names
	}{
		{"no such message", func(s *conduct.Script) { s.Deliver(aPong) }, "pong"},
		{"no such timer", func(s *conduct.Script) { s.Fire(asker, "retry") }, "retry"},
		{"a restart of a live node", func(s *conduct.Script) { s.Restart(answerer) }, "answerer"},
		{"a drop without losses", func(s *conduct.Script) { s.Drop(aPing) }, "lost"},
		{"a duplicate without duplicates", func(s *conduct.Script) { s.Duplicate(aPing) }, "duplicated"},
		{"a crash without crashes", func(s *conduct.Script) { s.End(answerer, steplist.Crash) }, "crash"},
		{"a wait beyond the limit", func(s *conduct.Script) { s.Wait(time.Minute) }, "1m0s"},
	} {
		t.Run(test.name, func(t *testing.T) {
			script := func(s *conduct.Script) {
				test.step(s)
				t.Error("the script has gone on")
			}
			isReason := func(text string) bool {
				return strings.Contains(text, "script_test.go:") && strings.Contains(text, test.subject)
			}

			p, refusal := scripted(t, &reliable, script)
			violations := p.Violations()
			if refusal != "" || len(violations) != 1 || violations[0].Checker != "script" || !isReason(violations[0].Message) {
				t.Errorf("got the refusal %q and %v, want a violation that names its line and %q", refusal, violations, test.subject)
			}

			p, refusal = scripted(t, &reliable, func(s *conduct.Script) {
				s.MayRefuse()
				script(s)
			})
			if !isReason(refusal) || len(p.Violations()) > 0 {
				t.Errorf("got the refusal %q and %v, want a refusal that names its line and %q", refusal, p.Violations(), test.subject)
			}
		})
	}
}

func TestMistakeOfAScriptIsNeverARefusal(t *testing.T) {
	for name, mistake := range map[string]func(*conduct.Script){
		"a wrong name":        func(s *conduct.Script) { s.Node("nobody") },
		"a false expectation": func(s *conduct.Script) { s.Expect("a pong waits", s.Has(aPong)) },
	} {
		p, refusal := scripted(t, nil, func(s *conduct.Script) {
			s.MayRefuse()
			mistake(s)
		})
		if refusal != "" || len(p.Violations()) != 1 {
			t.Errorf("%s: got the refusal %q and %v, want a violation", name, refusal, p.Violations())
		}
	}
}

func TestGuessSkipsTheStepsOfAScriptThatDoNotFit(t *testing.T) {
	guess := &steplist.Guess{Script: &steplist.ScriptGuess{Names: []string{"ping", "pong"}, Waits: 100, Durations: 100}}
	p := newPair(t, sim.Options{}, &steplist.List{Guess: guess})
	log := conduct.Of(p.World)
	log.PlayScript(conduct.Play{Script: func(s *conduct.Script) {
		s.Restart(answerer)
		s.Deliver(aPing)
	}})
	p.wantEvents(t, "ping 1 at 1ms")
	outline := log.Outline()
	if outline.Calls != 2 || outline.Skipped != 1 || len(p.Violations()) > 0 {
		t.Errorf("got %+v and %v, want one of two steps skipped, and no violation", outline, p.Violations())
	}
}

func TestPreludeIsTheSameWithEachSeed(t *testing.T) {
	// The answerer draws its first number within the prelude, and its second one afterwards.
	numbers := func(seed choice.Seed) []uint64 {
		p := newPair(t, sim.Options{Choices: seed}, nil)
		script := func(s *conduct.Script) { s.Deliver(aPing) }
		conduct.NewPrelude(p.World).Play(conduct.Play{Script: script}, timeout)
		p.RunFor(time.Second)
		return p.drawn
	}
	a, b := numbers(1), numbers(2)
	if len(a) != 2 || len(b) != 2 || a[0] != b[0] || a[1] == b[1] {
		t.Errorf("two seeds have drawn %v and %v, want the same first number and different second ones", a, b)
	}
}

func TestRefusalInAHelperNamesTheLineOfTheScriptToo(t *testing.T) {
	var want string
	deliver := func(s *conduct.Script) {
		_, _, caller, _ := runtime.Caller(1)
		_, _, own, _ := runtime.Caller(0)
		want = fmt.Sprintf(`^script_test.go:%d: .* \(called from script_test.go:%d\)$`, own+2, caller)
		s.Deliver(aPong)
	}
	_, refusal := scripted(t, nil, func(s *conduct.Script) {
		s.MayRefuse()
		deliver(s)
	})
	if !regexp.MustCompile(want).MatchString(refusal) {
		t.Errorf("got the refusal %q, want one that matches %q", refusal, want)
	}
}
