package isolation

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/sim/history"
)

// parse reads a history: a line for each transaction, with its client and its answer.
func parse(t *testing.T, text string) *history.History {
	h, open := new(history.History), make(map[history.ID]string)
	end := func() {
		for id := range h.Len() {
			answer, ok := open[history.ID(id)]
			delete(open, history.ID(id))
			switch {
			case !ok:
			case answer == "fail":
				h.Return(history.ID(id), 0, history.Failed, nil)
			case answer != "info":
				h.Return(history.ID(id), 0, history.OK, history.Output{Value: answer})
			}
		}
	}
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line == "then" {
			end()
			continue
		}
		var client int
		who, answer, _ := strings.Cut(line, ": ")
		if _, err := fmt.Sscan(who, &client); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		steps, outcome, failed := strings.Cut(answer, " -> ")
		if failed {
			answer = outcome
		}
		call, err := history.ParseSteps(steps)
		if err != nil {
			t.Fatal(err)
		}
		for i := range call {
			if call[i].F == history.Read {
				call[i].Value, call[i].Found = "", false
			}
		}
		open[h.Invoke(client, 0, history.Transaction(call...))] = answer
	}
	end()
	return h
}

func TestPublishedHistories(t *testing.T) {
	datadriven.RunTest(t, "testdata/published.txt", func(t *testing.T, d *datadriven.TestData) string {
		r, want := Judge(parse(t, d.Input)), StrictSerializable
		if len(d.CmdArgs) > 0 {
			var name, initial string
			d.ScanArgs(t, "level", &name)
			d.MaybeScanArgs(t, "x", &initial)
			want, _ = Find(name)
			var err error
			r, err = JudgeContext(t.Context(), parse(t, d.Input), Options{Want: want,
				Initial: func(key string) (string, bool) { return initial, key == "x" && initial != "" }})
			if err != nil {
				return err.Error()
			}
		}
		text := r.String() + "\n"
		for _, v := range r.Violations(want) {
			text += v.Message + "\n"
		}
		return text
	})
}
