package readers

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"go.opentelemetry.io/collector/pdata/ptrace"
)

// readSpans returns the spans of a file, and the service of each.
func readSpans(t reporter, file []byte) (spans []ptrace.Span, services []string) {
	t.Helper()
	traces, err := (&ptrace.JSONUnmarshaler{}).UnmarshalTraces(file)
	if err != nil {
		t.Fatalf("%v in\n%s", err, file)
	}
	for _, resource := range traces.ResourceSpans().All() {
		service, _ := resource.Resource().Attributes().Get("service.name")
		for _, scope := range resource.ScopeSpans().All() {
			for _, span := range scope.Spans().All() {
				spans, services = append(spans, span), append(services, service.Str())
			}
		}
	}
	return spans, services
}

func TestOpenTelemetryGivesNamesBack(t *testing.T) {
	forHostileTexts(t, func(t reporter, a, b string) {
		r := hostileRun(t, a, b)
		spans, services := readSpans(t, exported(t, "run.otlp.json", r))
		var got []string
		for i, span := range spans {
			got = append(got, services[i], span.Name())
		}
		caller := named(r.World.Name(client))
		if want := []string{named(a), named(b), caller, named(a), caller, named(a)}; !slices.Equal(got, want) {
			t.Fatalf("services and spans %q, want %q", got, want)
		}
		if note := spans[0].Events().At(0).Name(); !strings.HasSuffix(note, "  "+shown(a, all)) {
			t.Fatalf("the note is %q, want %q", note, a)
		}
	})
}

// The runs differ only in a description, which the trace hash does not cover.
func TestOpenTelemetryIDsBelongToOneRun(t *testing.T) {
	seen := make(map[string]bool)
	for _, text := range []string{"x", "y"} {
		build := func() []byte {
			r := hostileRun(t, "a", "b")
			r.World.Trace().Events[len(r.World.Trace().Events)-1].Detail = text
			return exported(t, "run.otlp.json", r)
		}
		file := build()
		if !bytes.Equal(file, build()) {
			t.Error("the same run gives two different files")
		}
		spans, _ := readSpans(t, file)
		for _, span := range spans {
			ids := []string{span.SpanID().String()}
			if span.ParentSpanID().IsEmpty() {
				ids = append(ids, span.TraceID().String())
			}
			for _, id := range ids {
				if id == "" || seen[id] {
					t.Errorf("the ID %q is empty, or occurs twice", id)
				}
				seen[id] = true
			}
		}
	}
	if len(seen) != 10 {
		t.Errorf("%d IDs, want those of 3 spans and 2 traces for each run", len(seen))
	}
}
