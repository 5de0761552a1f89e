package service_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/protocols/service"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A fake is a service whose answers are given: after some time each, in this order.
type fake struct {
	env     sim.Env
	answers []answer
	calls   []time.Duration // when each call was made
}

type answer struct {
	after  time.Duration
	status service.Status
}

func (f *fake) call(_ service.Call, done func(service.Status)) {
	a := f.answers[min(len(f.calls), len(f.answers)-1)]
	f.calls = append(f.calls, f.env.Elapsed())
	f.env.After(a.after, func() { done(a.status) })
}

type tester struct{ start func(env sim.Env) }

func (n tester) Start(env sim.Env)               { n.start(env) }
func (n tester) Receive(sim.NodeID, sim.Message) {}

// policy makes calls at these times through a policy, and returns when they ended, with which status.
func policy(t *testing.T, f *fake, at []time.Duration, wrap func(env sim.Env, next service.Caller) service.Caller) (ended []answer) {
	t.Helper()
	w := sim.NewWorld(sim.Options{Choices: choice.Seed(1)})
	defer w.Close()
	w.AddNode("caller", func() sim.Node {
		return tester{func(env sim.Env) {
			f.env = env
			caller := wrap(env, f.call)
			for _, d := range at {
				env.After(d, func() {
					caller(service.Call{Key: "page", Deadline: env.Elapsed() + time.Second}, func(s service.Status) {
						ended = append(ended, answer{env.Elapsed(), s})
					})
				})
			}
		}}
	})
	if !w.RunFor(time.Minute) {
		t.Fatal(w.Violations())
	}
	return ended
}

const ms = time.Millisecond

// Retries stop at the deadline, after the last try, and when the budget is used up.
func TestRetries(t *testing.T) {
	retry := func(o service.Retries) func(sim.Env, service.Caller) service.Caller {
		return func(env sim.Env, next service.Caller) service.Caller {
			return service.Retry(env, next, o, service.Correct())
		}
	}
	refused := []answer{{10 * ms, service.Refused}}
	f := &fake{answers: refused}
	policy(t, f, []time.Duration{0}, retry(service.Retries{Tries: 3, First: 10 * ms, Last: 100 * ms}))
	if len(f.calls) != 3 {
		t.Errorf("%d calls, want 3", len(f.calls))
	}
	f = &fake{answers: refused}
	if ended := policy(t, f, []time.Duration{0}, retry(service.Retries{Tries: 1000, First: 400 * ms, Last: 400 * ms})); len(f.calls) > 11 || ended[0].after > time.Second {
		t.Errorf("%d calls until %v, want the last within a second", len(f.calls), ended[0].after)
	}
	f = &fake{answers: refused}
	policy(t, f, make([]time.Duration, 200), retry(service.Retries{Tries: 4, First: 10 * ms, Last: 100 * ms}))
	if retries := len(f.calls) - 200; retries < 10 || retries > 30 {
		t.Errorf("%d retries for 200 calls, want 10 %% and what was saved", retries)
	}
}

// A page that is missing is fetched once. One that is used shortly before its end is fetched again, and nobody waits.
func TestCache(t *testing.T) {
	f := &fake{answers: []answer{{100 * ms, service.OK}}}
	rules := service.Correct()
	rules.Expiry = func(_ service.Random, d time.Duration) time.Duration { return d }
	ended := policy(t, f, []time.Duration{0, 10 * ms, 20 * ms, 900 * ms, 950 * ms, 1500 * ms, 5 * time.Second}, func(env sim.Env, next service.Caller) service.Caller {
		return service.Cache(env, next, service.Caching{For: time.Second, Refresh: 300 * ms, Coalesce: true}, rules)
	})
	want := []time.Duration{100 * ms, 100 * ms, 100 * ms, 900 * ms, 950 * ms, 1500 * ms, 5100 * ms}
	for i, a := range ended {
		if a.after != want[i] || a.status != service.OK {
			t.Errorf("call %d ended at %v with %v, want %v", i+1, a.after, a.status, want[i])
		}
	}
	if !slices.Equal(f.calls, []time.Duration{0, 900 * ms, 5 * time.Second}) {
		t.Errorf("fetched at %v", f.calls)
	}
}
