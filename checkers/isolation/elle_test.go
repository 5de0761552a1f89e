package isolation

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
)

// A situation is a history with the verdicts that the unit tests of Elle expect for one like it. The file says more.
type situation struct {
	name, history string
	elle          map[Level]string
	here          map[Level]string // the verdicts that differ on purpose
	why           string
}

func readSituations(t *testing.T, path string) (all []*situation) {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var s *situation
	for line := range strings.Lines(string(text)) {
		word, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		switch word {
		case "", "#":
		case "=":
			s = &situation{name: rest, elle: make(map[Level]string), here: make(map[Level]string)}
			all = append(all, s)
		case "elle":
			readVerdicts(t, s.elle, rest)
		case "here":
			readVerdicts(t, s.here, rest)
		case "why":
			s.why = rest
		default:
			s.history += line
		}
	}
	return all
}

// readVerdicts reads a verdict and the levels that have it.
func readVerdicts(t *testing.T, verdicts map[Level]string, line string) {
	words := strings.Fields(line)
	for _, name := range words[1:] {
		l, ok := Find(name)
		switch {
		case ok:
			verdicts[l] = words[0]
		case name != "others":
			t.Fatalf("%s: there is no level %s", line, name)
		}
		for _, other := range AllLevels() {
			if !ok && verdicts[other] == "" && other != Causal { // which in Elle is no model of transactions
				verdicts[other] = words[0]
			}
		}
	}
}

func TestSituationsOfElle(t *testing.T) {
	all := readSituations(t, "testdata/elle.txt")
	agree, verdicts, reasons := 0, 0, make(map[string]int)
	for _, s := range all {
		h := parse(t, s.history)
		if len(s.elle) == 0 || (len(s.here) == 0) != (s.why == "") {
			t.Errorf("%s: want a verdict of Elle, and a reason if and only if one differs", s.name)
		}
		same := true
		for l, elle := range s.elle {
			want, differs := s.here[l]
			if !differs {
				want = elle
			} else if want == elle {
				t.Errorf("%s: %v is said to differ, but does not", s.name, l)
			}
			got, found := Check(h, l)()
			if string(got) != want || Judge(h).Verdict(l) != got {
				t.Errorf("%s: %v %v, want %s\n%v", s.name, l, got, want, found)
			}
			same = same && string(got) == elle
			verdicts++
		}
		if same {
			agree++
		} else {
			reasons[s.why]++
		}
	}
	t.Logf("%d situations with %d verdicts; %d agree in all of them", len(all), verdicts, agree)
	for _, why := range slices.Sorted(maps.Keys(reasons)) {
		t.Logf("%d differ: %s", reasons[why], why)
	}
}

// Each model of Elle is a level, or there is a reason why it is none.
func TestNamesOfElle(t *testing.T) {
	for want, names := range map[Level]string{
		ReadUncommitted: "PL-1", ReadCommitted: "PL-2", CursorStability: "PL-CS", ConsistentView: "PL-2+",
		RepeatableRead: "PL-2.99", SnapshotIsolation: "PL-SI", StrictSerializable: "PL-SS strong-serializable",
		Serializable:                 "PL-3 conflict-serializable view-serializable 1SR",
		StrongSessionSerializable:    "session-serializable",
		StrongSessionReadUncommitted: "strong-session-PL-1", StrongReadUncommitted: "strong-PL-1",
		StrongSessionReadCommitted: "strong-session-PL-2", StrongReadCommitted: "strong-PL-2",
		MonotonicAtomicView: "monotonic-atomic-view", Prefix: "prefix",
	} {
		for name := range strings.FieldsSeq(names + " " + strings.ReplaceAll(want.String(), " ", "-")) {
			got, ok := Find(":" + name)
			if !ok || got != want || Unsupported(name) != nil {
				t.Errorf("%s is %v, %v, %v, want %v", name, got, ok, Unsupported(name), want)
			}
		}
	}
	for name := range strings.FieldsSeq(`forward-consistent-view PL-FCV monotonic-snapshot-read PL-MSR monotonic-view PL-2L
		update-serializable PL-3U update-atomic linearizable sequential PRAM monotonic-reads monotonic-writes
		read-your-writes writes-follow-reads`) {
		_, ok := Find(name)
		if ok || Unsupported(":"+name) == nil {
			t.Errorf("%s is a level, or there is no reason why not", name)
		}
	}
	_, ok := Find("read-comitted")
	if ok || Unsupported("read-comitted") != nil {
		t.Error("a misspelled name is known")
	}
}

// The pairs are those of which Elle's tests ask for the stronger or the weaker one.
func TestImplicationsOfElle(t *testing.T) {
	for _, pair := range [][2]Level{
		{StrictSerializable, Serializable}, {StrictSerializable, StrongSessionSerializable},
		{RepeatableRead, ReadCommitted}, {Serializable, ReadAtomic},
	} {
		if !pair[0].Implies(pair[1]) || pair[1].Implies(pair[0]) {
			t.Errorf("want %v to be stronger than %v", pair[0], pair[1])
		}
	}
}
