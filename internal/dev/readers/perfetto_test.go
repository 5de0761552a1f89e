package readers

import (
	"cmp"
	"encoding/json"
	"slices"
	"testing"
)

// A traceEvent is an event of the Trace Event Format.
type traceEvent struct {
	Name, Ph, Cat string
	Ts, Dur       float64
	Pid, Tid      int
	Args          struct{ Name string }
}

// readTraceEvents returns the events of a file by their phase. It checks that each slice has a duration and a named
// process and thread, and that none overlaps another of its thread when times are truncated to nanoseconds.
func readTraceEvents(t reporter, file []byte) map[string][]traceEvent {
	t.Helper()
	var trace struct{ TraceEvents []traceEvent }
	if err := json.Unmarshal(file, &trace); err != nil {
		t.Fatalf("%v", err)
	}
	if slices.Contains(file, 0x7f) {
		t.Fatalf("Perfetto refuses a DEL that is not escaped")
	}
	byPhase := make(map[string][]traceEvent)
	owners := make(map[int]int) // the process of each thread and process that has a name
	for _, e := range trace.TraceEvents {
		byPhase[e.Ph] = append(byPhase[e.Ph], e)
		if id := cmp.Or(e.Tid, e.Pid); e.Ph == "M" {
			if owners[id] != 0 || id == 0 {
				t.Fatalf("%+v: its number is taken", e)
			}
			owners[id] = e.Pid
		}
	}
	slices.SortStableFunc(byPhase["X"], func(a, b traceEvent) int { return cmp.Compare(a.Ts, b.Ts) })
	ends := make(map[int]int64) // by thread
	for _, e := range byPhase["X"] {
		if owners[e.Tid] != e.Pid || owners[e.Pid] != e.Pid || e.Dur <= 0 || int64(e.Ts*1e3) < ends[e.Tid] {
			t.Fatalf("%+v in a thread of process %d that is busy until %d ns", e, owners[e.Tid], ends[e.Tid])
		}
		ends[e.Tid] = int64(e.Ts*1e3) + int64(e.Dur*1e3)
	}
	return byPhase
}

// busyRuns have requests that overlap, and faults and roles that do.
var busyRuns = [][]string{
	{"service", "--seed", "2", "--set", "operations=200"},
	{"raft", "--seed", "3", "--set", "operations=60"},
}

func TestPerfettoRulesHoldUnderFaults(t *testing.T) {
	for _, args := range busyRuns {
		events := readTraceEvents(t, record(t, "run.perfetto.json", args...))
		isFault := func(e traceEvent) bool { return e.Cat == "fault" }
		if len(events["X"]) < 100 || !slices.ContainsFunc(events["X"], isFault) {
			t.Errorf("%v: %d slices, want more, and a fault among them", args, len(events["X"]))
		}
	}
}

// hostileSlices returns the names of the slices of hostileRun, sorted.
func hostileSlices(a, b string) []string {
	names := []string{named(a), named(a), named(b), named(b), "down"}
	if a != "" { // an empty role is none
		names = append(names, named(a))
	}
	slices.Sort(names)
	return names
}

func TestPerfettoRulesGiveNamesBack(t *testing.T) {
	forHostileTexts(t, func(t reporter, a, b string) {
		events := readTraceEvents(t, exported(t, "run.perfetto.json", hostileRun(t, a, b)))
		var got []string
		for _, e := range events["X"] {
			got = append(got, e.Name)
		}
		if slices.Sort(got); !slices.Equal(got, hostileSlices(a, b)) {
			t.Fatalf("slices %q, want %q", got, hostileSlices(a, b))
		}
		if got := events["M"][0].Args.Name; got != named(a) {
			t.Fatalf("the process is %q, want %q", got, a)
		}
	})
}
