package readers

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"go.opentelemetry.io/collector/pdata/ptrace"
	"olympos.io/encoding/edn"
)

// record runs a scenario and returns what the command writes to a file with this name.
func record(t *testing.T, name string, args ...string) []byte {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	command := exec.Command("go", append([]string{"run", "./cmd/seedbed", "run", "--trace", path}, args...)...)
	command.Dir = filepath.Join("..", "..", "..")
	if output, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestOpenTelemetryReadsSpans(t *testing.T) {
	traces, err := (&ptrace.JSONUnmarshaler{}).UnmarshalTraces(record(t, "run.otlp.json", "service", "--faults", "calm", "--set", "operations=50"))
	if err != nil {
		t.Fatal(err)
	}
	spans := make(map[string]ptrace.Span) // by ID
	services := make(map[string]string)
	for _, resource := range traces.ResourceSpans().All() {
		service, _ := resource.Resource().Attributes().Get("service.name")
		for _, scope := range resource.ScopeSpans().All() {
			for _, span := range scope.Spans().All() {
				spans[span.SpanID().String()], services[span.SpanID().String()] = span, service.Str()
			}
		}
	}
	paths := 0 // from a client through a gateway to the catalog
	for id, span := range spans {
		parent, ok := spans[span.ParentSpanID().String()]
		if !ok {
			if !strings.HasPrefix(services[id], "client") {
				t.Errorf("a request to %s has no parent", services[id])
			}
			continue
		}
		if parent.TraceID() != span.TraceID() || span.StartTimestamp() < parent.StartTimestamp() || span.EndTimestamp() > parent.EndTimestamp() {
			t.Errorf("%s of %s is not within that of %s", span.Name(), services[id], services[parent.SpanID().String()])
		}
		if strings.HasPrefix(services[id], "catalog") && strings.HasPrefix(services[parent.SpanID().String()], "gateway") {
			paths++
		}
	}
	if paths < 20 {
		t.Errorf("%d requests went through a gateway to the catalog, want more", paths)
	}
}

func TestPrometheusReadsMetrics(t *testing.T) {
	text := record(t, "run.prom", "raft", "--faults", "network")
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(strings.NewReader(string(text)))
	if err != nil {
		t.Fatal(err)
	}
	operations := uint64(0)
	for _, m := range families["operation_duration_seconds"].GetMetric() {
		operations += m.GetHistogram().GetSampleCount()
	}
	if operations < 100 || len(families["dropped_messages_total"].GetMetric()) == 0 || len(families["starts_total"].GetMetric()) < 10 {
		t.Errorf("%d operations, and these metrics:\n%s", operations, text)
	}
}

// Each message has an arrow from the request that caused it, as the Trace Event Format wants: both ends have the same ID, and lie within slices.
func TestChromeTraceHasConnectedSlices(t *testing.T) {
	var trace struct {
		TraceEvents []struct {
			Name, Ph string
			Ts, Dur  float64
			Pid, Tid int
			ID       uint64
		}
	}
	if err := json.Unmarshal(record(t, "run.perfetto.json", "service", "--faults", "calm", "--set", "operations=50"), &trace); err != nil {
		t.Fatal(err)
	}
	within := func(at float64, pid, tid int) bool {
		return slices.ContainsFunc(trace.TraceEvents, func(e struct {
			Name, Ph string
			Ts, Dur  float64
			Pid, Tid int
			ID       uint64
		}) bool {
			return e.Ph == "X" && e.Pid == pid && e.Tid == tid && e.Ts <= at && at <= e.Ts+e.Dur
		})
	}
	ends := make(map[uint64]string)
	for _, e := range trace.TraceEvents {
		if e.Ph == "s" || e.Ph == "f" {
			ends[e.ID] += e.Ph
			if !within(e.Ts, e.Pid, e.Tid) {
				t.Errorf("arrow %d ends outside of any slice", e.ID)
			}
		}
	}
	if len(ends) < 50 {
		t.Errorf("%d arrows", len(ends))
	}
	for id, both := range ends {
		if both != "sf" {
			t.Errorf("arrow %d has the ends %q", id, both)
		}
	}
}

func TestEDNReaderReadsHistory(t *testing.T) {
	decoder := edn.NewDecoder(bytes.NewReader(record(t, "run.edn", "quorum", "--faults", "calm", "--set", "operations=50")))
	types := make(map[edn.Keyword]int)
	for {
		var event struct {
			Process int
			Type    edn.Keyword
			F       edn.Keyword
			Value   []any
			Time    int64
		}
		err := decoder.Decode(&event)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil || len(event.Value) != 2 {
			t.Fatalf("%v, %+v", err, event)
		}
		types[event.Type]++
	}
	if types["invoke"] < 50 || types["ok"] != types["invoke"] {
		t.Errorf("events: %v", types)
	}
}
