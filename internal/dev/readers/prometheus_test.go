package readers

import (
	"bytes"
	"slices"
	"testing"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
)

func TestPrometheusGivesLabelsBack(t *testing.T) {
	forHostileTexts(t, func(t reporter, a, b string) {
		r := hostileRun(t, a, b)
		file := exported(t, "run.prom", r)
		parser := expfmt.NewTextParser(model.UTF8Validation)
		families, err := parser.TextToMetricFamilies(bytes.NewReader(file))
		if err != nil {
			t.Fatalf("%v in\n%s", err, file)
		}
		for _, want := range []struct{ metric, label, text string }{
			{"operation_duration_seconds", "client", r.World.Name(client)},
			{"request_duration_seconds", "service", a},
			{"request_duration_seconds", "request", b},
			{"starts_total", "service", a},
			{"dropped_messages_total", "message", b},
		} {
			var got []string
			for _, m := range families[want.metric].GetMetric() {
				for _, l := range m.GetLabel() {
					if l.GetName() == want.label {
						got = append(got, l.GetValue())
					}
				}
			}
			if !slices.Contains(got, shown(want.text, all)) {
				t.Fatalf("%s has %s=%q, want %q", want.metric, want.label, got, want.text)
			}
		}
	})
}
