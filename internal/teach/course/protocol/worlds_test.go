package protocol

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	worldclock "seedbed.example/clock" // learners may have a clock of their own
	"seedbed.example/internal/teach/course/outage"
	"seedbed.example/internal/teach/course/wrongclocks"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
	messages, clocks := []string{"loss", "duplicate", "delay", "reorder"}, []string{"clockoffset", "clockjump", "clockfreeze", "clockdrift"}
	crashes, links := []string{"crash", "point", "powerloss"}, []string{"isolate", "oneway", "partition", "clog"}
	everything := slices.Concat(messages, clocks, crashes, links)
	for _, world := range []struct {
		name   string
		core   int // how many servers, at least, work again in the end; the others are gone for good
		faults []string
	}{
		{"no fault", 3, nil},
		{"messages get lost or are late", 3, messages},
		{"clocks are wrong", 3, clocks},
		{"servers crash", 3, crashes},
		{"a server is gone for good", 2, crashes},
		{"everything", 2, everything},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 500, func(w *sim.World) scenarios.Setup { return numbersWorld(w, world.core, world.faults) })
		})
	}
	t.Run("prompt answers when nothing fails", func(t *testing.T) { // so that waiting out the faults is no solution
		simtest.Run(t, 50, func(w *sim.World) scenarios.Setup {
			s := numbersWorld(w, 3, nil)
			s.Span, s.Bound = time.Millisecond, 1500*time.Millisecond
			return s
		})
	})
	t.Run("a long outage", func(t *testing.T) {
		simtest.Run(t, 1, func(w *sim.World) scenarios.Setup { return outageWorld(w, "Next") })
	})
	t.Run("a long outage at any moment", func(t *testing.T) {
		simtest.Run(t, 100, func(w *sim.World) scenarios.Setup { return outageWorld(w, "") })
	})
	t.Run("faults at the worst moments", func(t *testing.T) {
		simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
			s := numbersWorld(w, 2, everything)
			s.Faults = "mix"
			return s
		})
	})
	t.Run("all wall clocks are wrong", func(t *testing.T) {
		simtest.Run(t, 200, func(w *sim.World) scenarios.Setup {
			return wrongclocks.WithWrongClocks(w, numbersWorld(w, 3, nil))
		})
	})
}

func numbersWorld(w *sim.World, core int, kinds []string) scenarios.Setup {
	servers := []sim.NodeID{1, 2, 3}
	for _, id := range servers {
		w.AddNode(fmt.Sprint("server ", id), func() sim.Node { return &Server{Servers: servers} })
	}
	s := scenarios.Setup{
		Faults: "chaos", Without: faults.KindsExcept(kinds...), Span: 2 * time.Second, Core: core, RestDown: true,
		Workload: scenarios.Workload{Operations: 30, Client: func(c *scenarios.Client) {
			client := &Client{Process: c.Process, Servers: servers}
			if c.Number == 1 && slices.Contains(kinds, "clockdrift") { // faults change only the clocks of servers
				w.NoteFault("clockdrift", "make the clocks of client 1 run 10% fast")
				w.AdjustClock(c.ID(), func(c *worldclock.Clock, now time.Duration) { _ = c.SetDrift(now, 100_000) })
			}
			take := func(int) {
				op := c.Invoke("next number")
				op.OK(client.Next())
			}
			c.Each(take)
			c.AwaitHeal()
			take(0)
		}},
		Check: func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf(checkNumbers(w.History().Operations()))
		},
	}
	if kinds == nil {
		s.Faults = "calm"
	}
	return s
}

// checkNumbers finds two numbers that are equal or in the wrong order. Gaps are allowed.
func checkNumbers(operations []history.Operation) []checkers.Violation {
	for i, b := range operations {
		for _, a := range operations[:i] { // each began before b
			wrong := ""
			switch first, second := a.Output.(int), b.Output.(int); {
			case first == second:
				wrong = fmt.Sprintf("number %d was returned twice", first)
			case first > second && (a.Client == b.Client || a.Return < b.Call):
				wrong = fmt.Sprintf("%d was returned after %d: want a greater number", second, first)
			default:
				continue
			}
			return []checkers.Violation{{Checker: "numbers", Message: wrong, Counterexample: &checkers.Counterexample{
				Operations: []history.Operation{a, b}, Unexplained: b,
			}}}
		}
	}
	return nil
}

// outageWorld cuts a client off for a long time: before its first call, which has a name, or else at any moment.
func outageWorld(w *sim.World, first string) scenarios.Setup {
	check := numbersWorld(w, 3, nil).Check
	connect := func(c *scenarios.Client) (change, read func()) {
		client := &Client{Process: c.Process, Servers: []sim.NodeID{1, 2, 3}}
		take := func() {
			op := c.Invoke("next number")
			op.OK(client.Next())
		}
		return take, take
	}
	o := &outage.Outage{World: w}
	var s scenarios.Setup
	if first == "" {
		s = o.AtAnyMoment(connect)
	} else {
		s = o.FromTheStart(first, false, connect)
	}
	s.Check = check
	return s
}
