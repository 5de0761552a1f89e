package readers

import (
	"bytes"
	"errors"
	"io"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"olympos.io/encoding/edn"

	"seedbed.example/internal/histories/historyfile"
	"seedbed.example/internal/report/export"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A jepsenEvent is a line of a history.
type jepsenEvent struct {
	Process int
	Type, F edn.Keyword
	Value   any
}

// EDN has these escape sequences. The library also takes those of JSON, which Clojure refuses.
var ednEscape = regexp.MustCompile(`\\([trn\\"]|u[0-9a-fA-F]{4})`)

// readEDN returns the events of a history. It checks Jepsen's rule that a process has one operation at a time, and none
// after one of unknown outcome.
func readEDN(t reporter, file []byte) (events []jepsenEvent) {
	t.Helper()
	if bytes.ContainsRune(ednEscape.ReplaceAll(file, nil), '\\') {
		t.Fatalf("an escape sequence that EDN lacks in\n%s", file)
	}
	latest := make(map[int]edn.Keyword) // by process
	for decoder := edn.NewDecoder(bytes.NewReader(file)); ; {
		var e jepsenEvent
		if err := decoder.Decode(&e); errors.Is(err, io.EOF) {
			return events
		} else if err != nil {
			t.Fatalf("%v in\n%s", err, file)
		}
		if before := latest[e.Process]; before == "info" || (before == "invoke") == (e.Type == "invoke") {
			t.Fatalf("process %d has %v after %v", e.Process, e.Type, before)
		}
		latest[e.Process], events = e.Type, append(events, e)
	}
}

// checkValues exports the operations of a client, and compares the values of their returns. Two texts that would look
// the same must be refused.
func checkValues(t reporter, a, b string, operations func(p *sim.Process), want ...any) {
	t.Helper()
	r := run(t, func(w *sim.World) { w.Go("client", operations) })
	if a != b && shown(a, all) == shown(b, all) {
		if export.WriteTrace(io.Discard, "run.edn", r) == nil {
			t.Fatalf("%q and %q are one value", a, b)
		}
		return
	}
	file := exported(t, "run.edn", r)
	var got []any
	for _, e := range readEDN(t, file) {
		if e.Type != "invoke" {
			got = append(got, e.Value)
		}
	}
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("got  %q\nwant %q\nfrom\n%s", got, want, file)
	}
	format, err := historyfile.Detect(file)
	if err != nil || format != historyfile.JepsenEDN {
		t.Fatalf("Seedbed takes its own file for %q (%v):\n%s", format, err, file)
	}
	if recording, err := historyfile.Decode(bytes.NewReader(file), format); err != nil {
		t.Fatalf("Seedbed does not read its own file: %v\n%s", err, file)
	} else if recording.History.Len() != len(want) {
		t.Fatalf("Seedbed reads %d operations in\n%s", recording.History.Len(), file)
	}
}

func TestEDNReaderGivesRegistersBack(t *testing.T) {
	forHostileTexts(t, func(t reporter, a, b string) {
		x, y := shown(a, all), shown(b, all)
		checkValues(t, a, b, func(p *sim.Process) {
			p.Invoke(history.Input{F: history.Write, Key: a, Value: b}).Unknown()
			p.Invoke(history.Input{F: history.Read, Key: a}).OK(history.Output{Value: b, Found: true})
			p.Invoke(history.Input{F: history.Read, Key: b}).OK(history.Output{})
			p.Invoke(history.Input{F: history.CAS, Key: a, Old: b, Value: a}).OK(history.Output{Applied: true})
		}, []any{x, y}, []any{x, y}, []any{y, nil}, []any{x, []any{y, x}})
	})
}

func TestEDNReaderGivesTransactionsBack(t *testing.T) {
	word := strings.NewReplacer(" ", "", "[", "", "]", "") // steps can't have these
	r, w, appends := edn.Keyword("r"), edn.Keyword("w"), edn.Keyword("append")
	forHostileTexts(t, func(t reporter, a, b string) {
		a, b = word.Replace(a)+".", word.Replace(b)+"."
		x, y := shown(a, all), shown(b, all)
		bracketed := "[" + b + "]"
		checkValues(t, a, b, func(p *sim.Process) {
			steps := []history.Step{
				{F: history.Append, Key: a, Value: b}, {Key: a},
				{F: history.Write, Key: "register", Value: bracketed}, {Key: "register"},
			}
			op := p.Invoke(history.Transaction(steps...))
			steps[1].Value, steps[1].Found = history.List(a, b), true
			steps[3].Value, steps[3].Found = bracketed, true
			op.OK(history.Answer(steps...))
		}, []any{
			[]any{appends, x, y}, []any{r, x, []any{x, y}},
			[]any{w, "register", "[" + y + "]"}, []any{r, "register", "[" + y + "]"},
		})
	})
}

func TestJepsenRulesHoldForConcurrentOperationsOfOneClient(t *testing.T) {
	write := history.Input{F: history.Write, Key: "x", Value: "1"}
	r := run(t, func(w *sim.World) {
		for _, name := range []string{"a", "b"} {
			w.Go(name, func(p *sim.Process) {
				p.Invoke(write) // never returns
				first, second := p.Invoke(write), p.Invoke(write)
				second.OK(history.Output{})
				first.OK(history.Output{})
				p.Invoke(write).OK(history.Output{})
			})
		}
	})
	if events := readEDN(t, exported(t, "run.edn", r)); len(events) != 14 {
		t.Errorf("%d events, want 14: %v", len(events), events)
	}
}

func TestJepsenRulesHoldUnderFaults(t *testing.T) {
	types := make(map[edn.Keyword]int)
	for _, e := range readEDN(t, record(t, "run.edn", "quorum", "--seed", "3", "--faults", "network")) {
		types[e.Type]++
	}
	if types["ok"] < 10 || types["info"] == 0 {
		t.Errorf("events: %v, want some of unknown outcome", types)
	}
}
