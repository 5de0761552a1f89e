//go:build linux && (amd64 || arm64) && (long || slow)

package maelstrom

import (
	"encoding/json"
	"maps"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/report/runpage"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
)

func TestMain(m *testing.M) {
	release := child.Keep()
	code := m.Run()
	release()
	os.Exit(code)
}

// hunt returns a hunt of the bundled solution. Settings are pairs such as "nodes=3".
func hunt(t testing.TB, workload, bug, settings string) explore.Hunt {
	arguments, _ := json.Marshal(strings.Fields(workload + " " + bug))
	values := runner.Values{
		"directory": "solution", "package": ".", "arguments": string(arguments), "workload": workload,
		"consistency-models": "strict-serializable", "nodes": "3", "clients": "6", "span": "5s", "operations": "60",
	}
	for _, setting := range strings.Fields(settings) {
		name, value, _ := strings.Cut(setting, "=")
		values[name] = value
	}
	s, err := Scenario(values)
	if err != nil {
		t.Fatal(err)
	}
	return explore.Hunt{Scenario: s, Config: runner.Config{Parameters: maps.Clone(values)}}
}

func run(t testing.TB, h explore.Hunt, seed uint64, record bool) *runner.Result {
	h.Config.Seed, h.Config.Record = seed, record
	r, err := h.Scenario.Run(t.Context(), h.Config)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

const partitions = "nemesis=partition nemesis-interval=2s "

func TestCorrectSolutionsHold(t *testing.T) {
	for workload, settings := range map[string]string{
		"echo": "", "unique-ids": "availability=total", "broadcast": "latency=50ms latency-dist=exponential",
		"g-set": "latency=20ms latency-dist=uniform", "g-counter": "", "pn-counter": "", "kafka": "max-writes-per-key=4",
		"lin-kv": "", "txn-list-append": "",
		"txn-rw-register": "availability=total consistency-models=read-uncommitted,read-committed",
	} {
		t.Run(workload, func(t *testing.T) {
			h := hunt(t, workload, "", partitions+settings)
			h.From, h.Seeds = slow.Range(2, 300)
			report, err := h.Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if report.Verdict() != checkers.Holds || report.Injected["partition"] == 0 || report.Answered < 50*h.Seeds {
				t.Errorf("%s %s %v, after %d answers and %v", report.Verdict(), report.Reason(), report.Failures,
					report.Answered, report.Injected)
			}
			ofCheck := func(item evidence.Item) bool { return item.Check != "" }
			if !slices.ContainsFunc(report.Evidence.Items, ofCheck) {
				t.Errorf("the check does not say what it has examined: %s", report.Evidence.Summary())
			}
		})
	}
}

func TestBugsAreFound(t *testing.T) {
	for _, c := range []struct{ workload, bug, settings, want string }{
		{"echo", "wrong-echo", "", `echo: wrong echo: n`},
		{"echo", "extra-field", "", `has the field "from", which Maelstrom does not allow in echo_ok`},
		{"echo", "log-on-stdout", "", "logs on the standard error.\ngot an echo"},
		{"echo", "wrong-dest", "", `its "dest" is "n99": want a node from n0 to n2`},
		{"echo", "panic", "", "panicked: assignment to entry in nil map"},
		{"echo", "exit", "", "exit status 1\nIts last output:\n  2020/01/01 00:00:00 out of ideas"},
		{"echo", "deadlock", "", "waits in sync.Mutex.Lock"},
		{"unique-ids", "clock", "", "duplicate"},
		{"unique-ids", "needs-a-peer", partitions + "availability=total", "all must succeed, but n"},
		{"unique-ids", "needs-a-peer", partitions + "availability=0.99", "99% of"},
		{"broadcast", "no-retry", partitions, "still lacks it after 10s without faults"},
		{"g-set", "invents", "", "unexpected"},
		{"g-counter", "no-cas", "", "counter: too low"},
		{"pn-counter", "stale-read", "", "the acknowledged adds amount to"},
		{"kafka", "no-cas", "", "inconsistent offsets"},
		{"kafka", "only-the-last", "", "although offset"},
		{"kafka", "commits-too-much", "", "uncommitted offset"},
		{"lin-kv", "seq-kv", "", "linearizability"},
		{"lin-kv", "lww-kv", "", "linearizability"},
		{"lin-kv", "lin-tso", "span=10s", "no read succeeds"},
		{"txn-list-append", "no-cas", "", "isolation"},
		{"txn-rw-register", "", "consistency-models=serializable", "isolation"},
		{"txn-rw-register", "unlocks", "consistency-models=read-committed", "isolation"},
	} {
		t.Run(c.workload+" "+c.bug, func(t *testing.T) {
			h := hunt(t, c.workload, c.bug, c.settings)
			h.Seeds, h.Workers = 30, 1
			report, err := h.Run(t.Context())
			if err != nil || len(report.Failures) == 0 {
				t.Fatalf("no failure: %v", err)
			}
			if v := report.Failures[0].Violations[0]; !strings.Contains(v.Checker+": "+v.Message, c.want) {
				t.Errorf("%s: %s\nwant %q", v.Checker, v.Message, c.want)
			}
		})
	}
}

func TestASeedIsOneRun(t *testing.T) {
	h := hunt(t, "kafka", "", partitions)
	first, recorded, other := run(t, h, 1, false), run(t, h, 1, true), run(t, h, 2, false)
	if first.Hash != recorded.Hash || first.Hash == other.Hash {
		t.Errorf("seed 1 has the hashes %v and %v, and seed 2 has %v", first.Hash, recorded.Hash, other.Hash)
	}
}

// The solution sends an element to n0 after 100 ms, and that to the others after another 100 ms.
func TestFigures(t *testing.T) {
	h := hunt(t, "broadcast", "", "latency=100ms operations=400 span=4s")
	r := run(t, h, 0, true)
	f, _ := FiguresOf(r)
	sent := r.World.Network().Sent()
	if want := float64(sent["gossip"]+sent["gossip_ok"]) / 406; math.Abs(f.MessagesPerOperation-want) > 1e-9 {
		t.Errorf("%v messages per operation, want %v", f.MessagesPerOperation, want)
	}
	if !f.Stable || f.Median < 100*time.Millisecond || f.Max < 300*time.Millisecond || f.Max > 450*time.Millisecond {
		t.Errorf("%+v: want a stable latency of up to about 400 ms", f)
	}
	if s := Sections(r); len(s) != 1 || len(s[0].Charts) != 3 || len(s[0].Charts[2].Series) != 2 {
		t.Errorf("the page has %+v", s)
	}
	data, err := runpage.Data(t.Context(), runpage.Page{Scenario: h.Scenario, Run: r})
	if unused := strings.Count(string(data), `"unused":true`); err != nil || unused != 4 {
		t.Errorf("the page leaves out %d servers, want the four services: %v", unused, err)
	}
	tight := Challenge{Target: &Figures{MessagesPerOperation: 30, Median: time.Second, Max: 100 * time.Millisecond}}
	if missed := tight.Missed(f); len(missed) != 1 || !strings.HasPrefix(missed[0], "maximum stable latency") {
		t.Errorf("missed %q", missed)
	}
}

func TestRunsThatShowNothingAreUnknown(t *testing.T) {
	cases := []struct{ workload, bug, settings, want string }{
		{"echo", "", "operations=0", "no operation was sent"},
		{"broadcast", "", "operations=0", "nothing was added"},
		{"g-counter", "", "operations=0", "nothing was added"},
		{"lin-kv", "lin-tso", "operations=6", "too few to tell why"},
		{"txn-rw-register", "forgets", "consistency-models=read-committed", "no read has found a value"},
		{"echo", "flood", "nodes=2", "100,000 messages within one second"},
		{"echo", "loop", "nodes=1", "n0 computes without a pause"},
	}
	for _, c := range cases[:len(cases)-slow.Or(1, 0)] { // the last takes seconds
		r := run(t, hunt(t, c.workload, c.bug, c.settings), 0, false)
		if r.Verdict != checkers.Unknown || !strings.Contains(r.Reason, c.want) {
			t.Errorf("%v: %s: %s", c, r.Verdict, r.Reason)
		}
	}
}

// A node may hand a request to a service as it is, and a field in_reply_to of 0 does not make that a reply.
func TestAServiceAnswersAClient(t *testing.T) {
	if r := run(t, hunt(t, "lin-kv", "forwards", "availability=total"), 0, false); r.Verdict != checkers.Holds {
		t.Errorf("%s: %s %v", r.Verdict, r.Reason, r.Violations)
	}
}

// BenchmarkChallenges makes runs with the sizes of three challenges. Maelstrom needs their virtual time for one.
func BenchmarkChallenges(b *testing.B) {
	for _, c := range []struct{ id, workload, settings string }{
		{"3c", "broadcast", "nodes=5 clients=5 span=20s operations=200 nemesis=partition"},
		{"3d", "broadcast", "nodes=25 clients=25 span=20s operations=2000 latency=100ms"},
		{"5b", "kafka", "nodes=2 clients=4 span=20s operations=20000"},
	} {
		b.Run(c.id, func(b *testing.B) {
			h := hunt(b, c.workload, "", c.settings)
			if _, err := h.Builds(b.Context()); err != nil {
				b.Fatal(err)
			}
			var simulated time.Duration
			for seed := uint64(0); b.Loop(); seed++ {
				simulated += run(b, h, seed, false).Simulated
			}
			b.ReportMetric(simulated.Seconds()/b.Elapsed().Seconds(), "times-real-time")
		})
	}
}
