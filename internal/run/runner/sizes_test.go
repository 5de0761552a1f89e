package runner_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// strikesOf returns the faults that the reactions of the first seeds have injected.
func strikesOf(t *testing.T, s *runner.Scenario, seeds uint64) (strikes faults.Plan) {
	for seed := range seeds {
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		drawn := make(map[string]bool)
		for _, e := range r.Plan {
			drawn[e.String()] = true
		}
		for _, e := range r.PlainPlan() {
			if !drawn[e.String()] {
				strikes = append(strikes, e)
			}
		}
	}
	return strikes
}

func TestLengthsOfFaultsComeFromTheTimers(t *testing.T) {
	medianPause := func(slower, span time.Duration) time.Duration {
		var lengths []time.Duration
		for _, e := range strikesOf(t, slowElections(3, slower, runner.Setup{Span: span}), 60) {
			if faults.KindOf(e.Fault) == "pause" {
				lengths = append(lengths, e.For)
			}
		}
		if len(lengths) == 0 {
			t.Fatalf("no server is paused in a span of %v", span)
		}
		slices.Sort(lengths)
		return lengths[len(lengths)/2]
	}
	const timeout = 90 * time.Millisecond
	for _, c := range []struct{ slower, span time.Duration }{
		{1, 400 * time.Millisecond}, {1, 30 * time.Second}, {10, 4 * time.Second},
	} {
		timeout := c.slower * timeout
		got := medianPause(c.slower, c.span)
		if got < timeout || got > 6*timeout {
			t.Errorf("with timeouts of %v and a span of %v, pauses last %v: want a few timeouts", timeout, c.span, got)
		}
	}
}

func TestLargeClusterIsLeftWithABareQuorum(t *testing.T) {
	for _, c := range []struct {
		name  string
		setup runner.Setup
		spare int
	}{
		{"majority", runner.Setup{}, 4},
		{"larger quorum", runner.Setup{Core: 7}, 2},
		{"limit", runner.Setup{MaxDown: 3}, 3},
	} {
		cuts := make(map[int]int) // by the size of their smaller side
		for _, e := range strikesOf(t, elections(9, c.setup), 80) {
			if cut, ok := e.Fault.(faults.Partition); ok {
				cuts[min(len(cut.Groups[0]), len(cut.Groups[1]))]++
			}
		}
		for size, count := range cuts {
			if size > 1 && count > cuts[c.spare] || cuts[c.spare]*2 < cuts[1] {
				t.Errorf("%s: got cuts %v, want many of %d servers", c.name, cuts, c.spare)
				break
			}
		}
		if len(cuts) == 0 {
			t.Errorf("%s: there is no cut", c.name)
		}
	}
}

func TestZonesOfAPlanAreChecked(t *testing.T) {
	for want, zones := range map[string][][]sim.NodeID{
		"zones: zone 2 is empty": {{1}, {}},
		"zones: node 2 twice":    {{1, 2}, {2, 3}},
		"zones: 4":               {{4}},
	} {
		react := faults.React{
			Then: "crash", On: "all", Share: choice.Always, Rate: choice.Always, Nodes: []sim.NodeID{1}, Zones: zones,
			Lately: faults.Duration(time.Second), Lasts: faults.Duration(time.Second),
		}
		_, err := elections(3, runner.Setup{}).Run(t.Context(), runner.Config{Plan: faults.Plan{{Fault: react}}})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %q", zones, err, want)
		}
	}
}

func TestShortSpanIsReported(t *testing.T) {
	for _, c := range []struct {
		setup runner.Setup
		want  string
	}{
		{runner.Setup{Span: 4 * time.Second}, "the span of 4s is short for timeouts of about 900ms. Set Setup.Span to 14s or more"},
		{runner.Setup{Span: 14 * time.Second}, ""},
		{runner.Setup{Span: 4 * time.Second, Faults: "calm"}, ""},
	} {
		r := mustRun(t, slowElections(3, 10, c.setup), runner.Config{Seed: 1, Mixed: true})
		got := strings.Join(judge.FactsOf(r).NotTested(), "\n")
		if !strings.Contains(got, c.want) || c.want == "" && strings.Contains(got, "Setup.Span") {
			t.Errorf("span %v, profile %q: got %q, want %q", c.setup.Span, c.setup.Faults, got, c.want)
		}
	}
}

func TestDefaultSpanOfNodesFollowsTheirTimeouts(t *testing.T) {
	withSpan := slowElections(3, 20, runner.Setup{})
	s := runner.New("elections", func(w *sim.World) runner.Setup {
		setup := withSpan.Build(w, nil, "")
		setup.Span, setup.Bound = 0, 0
		return setup
	})
	var longest time.Duration
	for seed := range uint64(6) {
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		longest = max(longest, r.Span())
		if advice := strings.Join(judge.FactsOf(r).NotTested(), "\n"); strings.Contains(advice, "Setup.Span") {
			t.Errorf("seed %d has the advice %q", seed, advice)
		}
	}
	if longest < 20*time.Second {
		t.Errorf("the longest span is %v, want one with a dozen timeouts of 1.8s", longest)
	}
}

func TestSteadyClientsSendNoBursts(t *testing.T) {
	longestGap := func(plan faults.Plan) (longest time.Duration) {
		var last time.Duration
		s := runner.New("pace", func(*sim.World) runner.Setup {
			client := func(c *runner.Client) {
				c.Each(func(int) { longest, last = max(longest, c.Elapsed()-last), c.Elapsed() })
			}
			return runner.Setup{Workload: runner.Workload{Clients: 1, Operations: 49, Client: client}}
		})
		mustRun(t, s, runner.Config{Plan: plan})
		return longest
	}
	const pace = 100 * time.Millisecond
	bursts, steady := longestGap(faults.Plan{}), longestGap(faults.Plan{{Fault: faults.Steady{}}})
	if bursts < 4*pace || steady > 2*pace+pace/32 {
		t.Errorf("the longest gaps are %v in bursts and %v at a steady pace of %v", bursts, steady, pace)
	}
}

// A journal appends the value of each write to a file, in records that divide a sector unless the value is long.
type journal struct{ env sim.Env }

func (j *journal) Start(env sim.Env) { j.env = env }

func (j *journal) Receive(from sim.NodeID, m sim.Message) {
	record := make([]byte, max(len(m.(history.Input).Value), 16))
	file, err := j.env.Disk().Open("log")
	if err != nil {
		file, err = j.env.Disk().Create("log")
	}
	if err != nil {
		return
	}
	size, _ := file.Size()
	_, err = file.WriteAt(record, size)
	if err == nil && file.Sync() == nil && j.env.Disk().SyncDir() == nil {
		j.env.Send(from, history.Output{})
	}
}

func TestRunsThatDamageAWriteAreCounted(t *testing.T) {
	summary := func(without ...string) string {
		s := runner.New("journal", func(w *sim.World) runner.Setup {
			server := w.AddNode("journal", func() sim.Node { return new(journal) })
			store := runner.Server(server, 100*time.Millisecond)
			writes := runner.Workload{Store: store, Functions: []history.Function{history.Write}}
			return runner.Setup{Workload: writes, Without: without}
		})
		var all evidence.Evidence
		for seed := range uint64(60) {
			all.Add(&judge.FactsOf(mustRun(t, s, runner.Config{Seed: seed, Mixed: true})).Basis.Evidence)
		}
		return all.Summary()
	}
	const none = "; no injected crash tore or lost a write, so torn records were not tested"
	got := summary()
	if !strings.HasSuffix(got, " tore or lost a write") {
		t.Errorf("got %q, want runs that damaged a write", got)
	}
	for _, without := range []string{"crash", "longvalues"} {
		got := summary(without)
		if !strings.HasSuffix(got, none) {
			t.Errorf("without %s: got %q, want %q", without, got, none)
		}
	}

	diskless := judge.FactsOf(mustRun(t, elections(3, runner.Setup{}), runner.Config{Mixed: true}))
	got = diskless.Basis.Evidence.Summary()
	if strings.Contains(got, "damaged") {
		t.Errorf("without disks: got %q", got)
	}
}
