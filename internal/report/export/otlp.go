package export

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/clock"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// The parts of OTLP in JSON that are needed: see opentelemetry.io/docs/specs/otlp.
type (
	otlpTraces struct {
		ResourceSpans []otlpResource `json:"resourceSpans"`
	}
	otlpResource struct {
		Resource struct {
			Attributes []otlpAttribute `json:"attributes"`
		} `json:"resource"`
		ScopeSpans []otlpScope `json:"scopeSpans"`
	}
	otlpScope struct {
		Scope struct {
			Name string `json:"name"`
		} `json:"scope"`
		Spans []otlpSpan `json:"spans"`
	}
	otlpSpan struct {
		TraceID  string      `json:"traceId"`
		SpanID   string      `json:"spanId"`
		ParentID string      `json:"parentSpanId,omitempty"`
		Name     string      `json:"name"`
		Kind     int         `json:"kind"`
		Begin    string      `json:"startTimeUnixNano"`
		End      string      `json:"endTimeUnixNano"`
		Notes    []otlpEvent `json:"events,omitempty"`
		Status   otlpStatus  `json:"status"`
	}
	otlpEvent struct {
		At   string `json:"timeUnixNano"`
		Name string `json:"name"`
	}
	otlpStatus struct {
		Code    int    `json:"code,omitempty"`
		Message string `json:"message,omitempty"`
	}
	otlpAttribute struct {
		Key   string `json:"key"`
		Value struct {
			Text string `json:"stringValue"`
		} `json:"value"`
	}
)

func attribute(key, value string) otlpAttribute {
	a := otlpAttribute{Key: key}
	a.Value.Text = value
	return a
}

// A runDigest identifies a run. A backend merges all spans with one trace ID, so two runs must not share any, while a
// run that is repeated must give the same file.
type runDigest []byte

// digestOf hashes the events themselves, because the trace hash leaves out what messages contain.
func digestOf(r *runner.Result) runDigest {
	h := sha256.New()
	fmt.Fprintf(h, "%q %d %q %q\n", r.Scenario, r.Config.Seed, r.Config.Mistake, r.Values)
	for _, id := range allNodes(r.World) {
		fmt.Fprintf(h, "%q\n", r.World.Name(id))
	}
	for _, e := range r.World.Trace().Events {
		fmt.Fprintf(h, "%d %d %s %d %d %q %q\n", e.Cause, e.At, e.Kind, e.Node, e.Peer, e.Name, e.Detail)
	}
	return h.Sum(nil)
}

// id returns the ID of the trace or span that begins with an event. Samplers expect its bits to look random.
func (d runDigest) id(kind string, event uint64, bytes int) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%x %s %d", []byte(d), kind, event))
	return hex.EncodeToString(sum[:bytes])
}

// writeSpans writes the spans of a run as OTLP in JSON, which Jaeger, Tempo and others read. Each operation of a client
// is a trace. Times are virtual, from [clock.Epoch].
func writeSpans(out io.Writer, r *runner.Result) error {
	const server, client, failed = 2, 3, 2
	at := func(d time.Duration) string { return strconv.FormatInt(clock.Epoch.Add(d).UnixNano(), 10) }
	run := digestOf(r)
	byNode := make(map[sim.NodeID][]otlpSpan)
	var nodes []sim.NodeID
	for _, s := range spansOf(r.World.Trace().Events) {
		x := otlpSpan{
			TraceID: run.id("trace", s.operation, 16), SpanID: run.id("span", s.id, 8), Name: nonEmpty(s.name),
			Kind: server, Begin: at(s.begin), End: at(s.end),
		}
		if s.parent == nil {
			x.Kind = client
			if s.outcome != "ok" {
				x.Status = otlpStatus{failed, s.outcome}
			}
		} else {
			x.ParentID = run.id("span", s.parent.id, 8)
		}
		for _, e := range s.notes {
			x.Notes = append(x.Notes, otlpEvent{at(e.At), validUTF8(strings.TrimLeft(e.String(), " "))})
		}
		if byNode[s.node] == nil {
			nodes = append(nodes, s.node)
		}
		byNode[s.node] = append(byNode[s.node], x)
	}
	slices.Sort(nodes)
	traces := otlpTraces{ResourceSpans: []otlpResource{}}
	for _, id := range nodes {
		scope := otlpScope{Spans: byNode[id]}
		scope.Scope.Name = "seedbed"
		resource := otlpResource{ScopeSpans: []otlpScope{scope}}
		resource.Resource.Attributes = []otlpAttribute{attribute("service.name", nonEmpty(r.World.Name(id)))}
		traces.ResourceSpans = append(traces.ResourceSpans, resource)
	}
	return json.NewEncoder(out).Encode(traces)
}
