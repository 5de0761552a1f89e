package historyfile

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/internal/dev/historytest"
	"seedbed.example/sim/history"
)

// drawHistory draws a history of a few clients. Some operations never return.
func drawHistory(t *rapid.T) *history.History {
	h := new(history.History)
	open := map[int]history.ID{}
	now := time.Duration(0)
	text := rapid.StringOfN(rapid.RuneFrom([]rune("ab1<\"\\\n\u2028é世\x00\x7f\ufffd🌱#/")), 0, 4, -1)
	for range rapid.IntRange(1, 40).Draw(t, "events") {
		now += time.Duration(rapid.IntRange(0, 3).Draw(t, "step"))
		client := rapid.IntRange(-1, 4).Draw(t, "client")
		id, busy := open[client]
		if !busy {
			in := history.Input{
				F: history.Function(rapid.IntRange(0, len(functions)-1).Draw(t, "f")), Key: text.Draw(t, "key"),
				Value: text.Draw(t, "value"), Old: text.Draw(t, "old"),
				From: text.Draw(t, "from"), To: text.Draw(t, "to"), Amount: rapid.Int64().Draw(t, "amount"),
			}
			open[client] = h.Invoke(client, now, used(in))
			continue
		}
		delete(open, client)
		switch outcome := history.Outcome(rapid.IntRange(0, 2).Draw(t, "outcome")); outcome {
		case history.OK:
			h.Return(id, now, history.OK, drawOutput(t, h.Operations()[id].Input.(history.Input).F, text))
		default:
			h.Return(id, now, outcome, nil)
		}
	}
	return h
}

func drawOutput(t *rapid.T, f history.Function, text *rapid.Generator[string]) history.Output {
	out := history.Output{Value: text.Draw(t, "out"), Found: rapid.Bool().Draw(t, "found"), Applied: rapid.Bool().Draw(t, "applied")}
	switch field := functions[f].output; {
	case field == "applied":
		return history.Output{Applied: out.Applied}
	case field == "value":
		return history.Output{Value: out.Value}
	case field == "found" && out.Found:
		return history.Output{Value: out.Value, Found: true}
	}
	return history.Output{}
}

// used returns an input without the fields that its function does not use.
func used(in history.Input) history.Input {
	for name, text := range map[string]*string{"value": &in.Value, "old": &in.Old, "from": &in.From, "to": &in.To} {
		if !slices.Contains(functions[in.F].input, name) {
			*text = ""
		}
	}
	if !slices.Contains(functions[in.F].input, "amount") {
		in.Amount = 0
	}
	return in
}

func TestDecodeReadsAnyHistory(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		h, model := drawHistory(t), rapid.SampledFrom([]string{"", "kv"}).Draw(t, "model")
		text := historytest.JSONLines(h, model)
		format, err := Detect([]byte(text))
		if err != nil || format != JSONLines {
			t.Fatalf("detected as %q, %v", format, err)
		}
		recording, err := Decode(strings.NewReader(text), format)
		if err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		if diff := cmp.Diff(h.Operations(), recording.History.Operations()); diff != "" || recording.Model != model {
			t.Fatalf("model %q, want %q; operations (-written +read):\n%s", recording.Model, model, diff)
		}
	})
}

func TestDecodeDetectsTruncatedFiles(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := historytest.JSONLines(drawHistory(t), "kv")
		whole := strings.TrimSuffix(text, "\n")
		cut := whole[:rapid.IntRange(0, len(whole)-1).Draw(t, "length")]
		if _, err := Decode(strings.NewReader(cut), JSONLines); err == nil {
			t.Fatalf("got no error for\n%s", cut)
		}
	})
}
