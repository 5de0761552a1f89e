package faults_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A fakeServer has all parts, and notes what faults ask of them. Each fault has an effect at once.
type fakeServer struct{ calls []string }

func (s *fakeServer) begin(hit func(), call ...any) (end func()) {
	s.calls = append(s.calls, strings.TrimSpace(fmt.Sprintln(call...)))
	hit()
	return func() { s.calls = append(s.calls, "end") }
}

func (s *fakeServer) UseNameServer()                    { s.calls = append(s.calls, "UseNameServer") }
func (s *fakeServer) CountSites()                       { s.calls = append(s.calls, "CountSites") }
func (s *fakeServer) RemoveWhileDown(hit func()) func() { return s.begin(hit, "RemoveWhileDown") }
func (s *fakeServer) ShutDown() func()                  { return s.begin(func() {}, "ShutDown") }

func (s *fakeServer) FailLookups(silent bool, hit func()) func() {
	return s.begin(hit, "FailLookups", silent)
}

func (s *fakeServer) RenewAddress(former ability.FormerAddress, hit func()) func() {
	return s.begin(hit, "RenewAddress", former == ability.Unreachable)
}

func (s *fakeServer) Preempt(longest, until time.Duration, hit func()) func() {
	return s.begin(hit, "Preempt", longest, until)
}

func (s *fakeServer) LoseCommit(after bool, times int, hit func()) func() {
	return s.begin(hit, "LoseCommit", after, times)
}

func (s *fakeServer) Slow(rate uint32, longest time.Duration, hit func()) func() {
	return s.begin(hit, "Database.Slow", rate, longest)
}

func (s *fakeServer) LimitSessions(most int, hit func()) func() {
	return s.begin(hit, "LimitSessions", most)
}

func (s *fakeServer) FailOver(silent bool, hit func()) func() {
	return s.begin(hit, "FailOver", silent)
}

func (s *fakeServer) Fail(how string, handled bool, times int, delay time.Duration, hit func()) func() {
	return s.begin(hit, "Fail", how, handled, times, delay)
}

type fakeStartup struct{ *fakeServer }

func (s fakeStartup) Slow(rate choice.Rate, longest time.Duration, hit func()) func() {
	return s.begin(hit, "Startup.Slow", rate, longest)
}

// hasEffect injects a fault from 1s to 2s into a world whose only server has some parts.
func hasEffect(fault faults.Fault, parts ability.Parts) bool {
	w := engine.NewWorld(engine.Options{})
	defer w.Close()
	node := w.AddNode("server", func() engine.Node { return &booting{} }, func(engine.Node, *engine.Actor) {})
	ability.Provide(w, func(engine.NodeID) ability.Parts { return parts })
	in := new(faults.Injector)
	in.Inject(w, []sim.NodeID{node}, faults.Plan{{At: time.Second, For: time.Second, Fault: fault}}, nil)
	w.RunFor(3 * time.Second)
	return len(in.NotInjected()) == 0
}

func TestFaultsActOnThePartsThatAServerHas(t *testing.T) {
	const minute = faults.Duration(time.Minute)
	one := []sim.NodeID{1}
	for _, c := range []struct {
		fault faults.Fault
		want  string
	}{
		{faults.Lookup{Nodes: one, Silent: true}, "UseNameServer, FailLookups true, end"},
		{faults.NXDomain{Node: 1}, "UseNameServer, RemoveWhileDown, end"},
		{faults.NewAddress{Node: 1, Unreachable: true}, "UseNameServer, RenewAddress true, end"},
		{faults.Preempt{Nodes: one, By: minute}, "CountSites, Preempt 1m0s 2s, end"},
		{faults.SlowStart{Node: 1, Rate: choice.Percent, By: minute}, "Startup.Slow 1% 1m0s, end"},
		{faults.DBCommit{Node: 1, When: "after", Times: 3}, "LoseCommit true 3, end"},
		{faults.DBSlow{Node: 1, Rate: choice.Percent, By: minute}, "Database.Slow 10000 1m0s, end"},
		{faults.DBFull{Node: 1, Left: 2}, "LimitSessions 2, end"},
		{faults.DBRestart{Node: 1}, "ShutDown, end"},
		{faults.Failover{Node: 1, Old: "silent"}, "UseNameServer, FailOver true, end"},
		{faults.API{Node: 1, Then: "slow", Times: 2, By: minute}, "Fail slow false 2 1m0s, end"},
	} {
		s := new(fakeServer)
		if !hasEffect(c.fault, ability.Parts{Name: s, Threads: s, Startup: fakeStartup{s}, Database: s, API: s}) {
			t.Errorf("%v does not count as injected", c.fault)
		}
		if got := strings.Join(s.calls, ", "); got != c.want {
			t.Errorf("%v: got %s, want %s", c.fault, got, c.want)
		}
		if hasEffect(c.fault, ability.Parts{}) {
			t.Errorf("%v counts as injected into a server without parts", c.fault)
		}
	}
}
