package checkers

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/models"
)

// The files under testdata have histories, written as [script] reads them, and
// the output of a checker. Run the test with -rewrite to update the output.
func TestHistories(t *testing.T) {
	datadriven.Walk(t, "testdata/histories", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			h := script(t, d.Input)
			var lines []string
			add := func(violations []Violation) {
				for _, v := range violations {
					line := v.Message
					if v.Kind != "" {
						line = v.Kind + ": " + line
					}
					lines = append(lines, line)
				}
			}
			switch d.Cmd {
			case "linearizable":
				var id string
				d.ScanArgs(t, "model", &id)
				model, ok := models.Find(id)
				if !ok {
					d.Fatalf(t, "unknown model %q", id)
				}
				if err := model.Accepts(h); err != nil {
					return err.Error() + "\n"
				}
				result := Linearizable(t.Context(), h, model, 0)
				lines = append(lines, result.String())
				add(result.Violations())
			case "durable":
				add(Durable(h))
			case "sessions":
				add(Sessions(h, allGuarantees...))
			case "siblings":
				since := time.Duration(0)
				if d.HasArg("since") {
					var text string
					d.ScanArgs(t, "since", &text)
					since, _ = time.ParseDuration(text)
				}
				add(Siblings(h, since, d.HasArg("lww")))
			case "staleness":
				s := MeasureStaleness(h)
				lines = append(lines, s.String())
				if d.HasArg("time") {
					var text string
					d.ScanArgs(t, "time", &text)
					limit, err := time.ParseDuration(text)
					if err != nil {
						d.Fatalf(t, "%v", err)
					}
					add(s.OlderThan(limit))
				}
				if d.HasArg("versions") {
					var limit int
					d.ScanArgs(t, "versions", &limit)
					add(s.FurtherThan(limit))
				}
			default:
				d.Fatalf(t, "unknown command %q", d.Cmd)
			}
			if lines == nil {
				lines = []string{"no violations"}
			}
			return fmt.Sprintln(strings.Join(lines, "\n"))
		})
	})
}
