package explore_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

type Ping struct{}

// pinger has a server that sends one message after 10 ms and writes a file, and another one that does nothing.
func pinger() *runner.Scenario {
	return runner.New("pinger", func(w *sim.World) runner.Setup {
		w.Serve("a", func(p *sim.Process) {
			p.Sleep(10 * time.Millisecond)
			p.Send(2, Ping{})
			p.Buggify("twice")
			p.Point("sent")
			_, _ = p.Disk().Create("file")
			p.Sleep(sim.MaxTime)
		})
		w.Serve("b", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
		return runner.Setup{Span: time.Second}
	})
}

func TestFaultThatMatchesNothingMakesTheVerdictUnknown(t *testing.T) {
	loss := func(kinds ...string) faults.Fault { return faults.Loss{Rate: choice.Always, Kinds: kinds} }
	point := func(sends, passes string) faults.Fault {
		return faults.Point{Node: 1, Times: 1, Sends: sends, Passes: passes, Then: "pause", Nodes: []sim.NodeID{2},
			Lasts: 1}
	}
	for _, c := range []struct {
		entry faults.Entry
		want  string // "" if it matches
	}{
		{faults.Entry{Fault: loss("Ping")}, ""},
		{faults.Entry{Fault: loss("Pong")}, "type Pong was sent\n  The types that were sent are Ping."},
		{faults.Entry{Fault: loss("Ping", "Pong")}, "type Pong was sent"},
		{faults.Entry{For: time.Millisecond, Fault: loss("Ping")}, "no such message was sent while the entry lasted"},
		{faults.Entry{At: 20 * time.Millisecond, Fault: loss("Ping")}, "no such message"},
		{faults.Entry{Fault: loss()}, ""},
		{faults.Entry{For: time.Millisecond, Fault: loss()}, "no such message"},
		{faults.Entry{Fault: faults.Mute{Node: 1, Kinds: []string{"Ping"}}}, ""},
		{faults.Entry{Fault: faults.Mute{Node: 2, Kinds: []string{"Ping"}}}, "no such message"},
		{faults.Entry{Fault: point("Ping", "")}, ""},
		{faults.Entry{Fault: point("Pong", "")}, "type Pong was sent"},
		{faults.Entry{Fault: point("", "sent")}, ""},
		{faults.Entry{Fault: point("", "send")}, "did not get there"},
		{faults.Entry{Fault: faults.Buggify{Name: "twice", Rate: choice.Percent}}, ""},
		{faults.Entry{Fault: faults.Buggify{Name: "thrice", Rate: choice.Percent}}, "it met nothing"},
		{faults.Entry{Fault: faults.DiskSlow{Node: 1, By: 1000}}, ""},
		{faults.Entry{Fault: faults.DiskSlow{Node: 2, By: 1000}}, "the disk was not used"},
		{faults.Entry{Fault: faults.Stall{Node: 1, When: "sends", Times: 1 << 20}}, "it met nothing"},
		{faults.Entry{Fault: faults.Preempt{Nodes: []sim.NodeID{1}, By: 1e6}}, "it met nothing"},
		{faults.Entry{Fault: faults.Partition{Groups: [][]sim.NodeID{{1}}}}, ""},
	} {
		config := runner.Config{Plan: faults.Plan{c.entry}}
		one, err := executor.Run(t.Context(), pinger(), config)
		if err != nil {
			t.Fatal(err)
		}
		judge.Alone(one)
		check := func(how string, verdict checkers.Verdict, reason string) {
			if (c.want == "") != (verdict == checkers.Holds) || !strings.Contains(reason, c.want) {
				t.Errorf("%v, %s: %s: %s\nwant %q", c.entry, how, verdict, reason, c.want)
			}
		}
		check("one run", one.Verdict, one.Reason)
		for _, strategy := range []string{"", "pct", "guided"} {
			report := run(t, explore.Hunt{Scenario: pinger(), Config: config, Strategy: strategy, Seeds: 3})
			check("strategy "+strategy, report.Verdict(), report.Reason())
		}
	}
}
