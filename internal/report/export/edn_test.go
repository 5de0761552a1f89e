package export_test

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/histories/historyfile"
	"seedbed.example/internal/report/export"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

func TestTransactionsAreWrittenAsJepsenReadsThem(t *testing.T) {
	call := history.Transaction(history.Step{Key: "x"}, history.Step{Key: "y"}, history.Step{F: history.Append, Key: "x", Value: "2"}, history.Step{F: history.Write, Key: "z", Value: "3"})
	r, err := runner.New("transactions", func(w *sim.World) runner.Setup {
		w.Go("client", func(p *sim.Process) {
			steps := call.Steps()
			steps[0].Value, steps[0].Found = history.List("0", "1"), true
			p.Invoke(call).OK(history.Answer(steps...))
			p.Invoke(call).Unknown()
		})
		return runner.Setup{}
	}).Run(t.Context(), runner.Config{Record: true})
	if err != nil {
		t.Fatal(err)
	}
	var text bytes.Buffer
	if err := export.WriteTrace(&text, "run.edn", r); err != nil {
		t.Fatal(err)
	}
	recording, err := historyfile.Decode(&text, historyfile.JepsenEDN)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, op := range recording.History.Operations() {
		out, _ := op.Output.(history.Output)
		got = append(got, op.Input.(history.Input).Value, op.Outcome.String(), out.Value)
	}
	asked := `r "x", r "y", append "x" "2", w "z" "3"`
	if diff := cmp.Diff([]string{asked, "ok", `r "x" ["0" "1"], r "y", append "x" "2", w "z" "3"`, asked, "unknown", ""}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
