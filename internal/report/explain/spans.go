package explain

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"seedbed.example/clock"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A requestSpan is the time in which a client waits for an operation, or a server handles a request.
type requestSpan struct {
	parent     *requestSpan
	operation  uint64 // the event in which its operation began
	id         uint64 // the event in which the span began
	node, peer sim.NodeID
	name       string
	begin, end time.Duration
	ended      bool   // the reply was sent, or the operation has returned
	outcome    string // of an operation: "ok", "fail" or "unknown"
	notes      []*sim.TraceEvent
}

// spansOf finds the spans of a recorded run. A message that a node sends while it handles a request belongs to the
// request; the first one back to its sender is the reply. Messages that no operation of a client has caused have no
// span.
func spansOf(events []sim.TraceEvent) (all []*requestSpan) {
	of := make([]*requestSpan, len(events)+1)   // by event
	replies := make(map[uint64]*requestSpan)    // by the event in which a reply was sent
	latest := make(map[sim.NodeID]*requestSpan) // the last operation of each client
	invoked := make(map[sim.NodeID]uint64)      // the cause of the event in which it began
	type link struct{ node, peer sim.NodeID }
	open := make(map[link][]*requestSpan) // requests without a reply, and others
	begin := func(e *sim.TraceEvent, parent *requestSpan) *requestSpan {
		s := &requestSpan{parent: parent, operation: e.ID, id: e.ID, node: e.Node.Node(), peer: e.Peer.Node(), name: e.Name, begin: e.At}
		if parent != nil {
			s.operation = parent.operation
		}
		all = append(all, s)
		return s
	}
	for i := range events {
		e := &events[i]
		s := of[e.Cause]
		switch node := e.Node.Node(); e.Kind {
		case sim.InvokeEvent:
			s = begin(e, nil)
			latest[node], invoked[node] = s, e.Cause
		case sim.ReturnEvent:
			if s == nil || s.parent != nil || s.node != node {
				s = latest[node]
			}
			if s != nil && !s.ended {
				s.ended, s.end, s.outcome = true, e.At, e.Name
			}
		case sim.SendEvent:
			if last := latest[node]; last != nil && !last.ended && (s == nil || invoked[node] == e.Cause) {
				s = last
			}
			request := s
			if s != nil && s.ended && s.parent != nil { // the next request from its queue
				from := link{node, e.Peer.Node()}
				for len(open[from]) > 0 && open[from][0].ended {
					open[from] = open[from][1:]
				}
				if len(open[from]) > 0 {
					request = open[from][0]
				}
			}
			if request != nil && request.parent != nil && request.node == node && request.peer == e.Peer.Node() && !request.ended {
				request.ended, request.end = true, e.At
				replies[e.ID] = request
			}
		case sim.DeliverEvent:
			if request := replies[e.Cause]; request != nil {
				s = request.parent
			} else if s != nil {
				s = begin(e, s)
				open[link{s.node, s.peer}] = append(open[link{s.node, s.peer}], s)
			}
		case sim.DropEvent, sim.NoteEvent:
			if s != nil {
				s.notes = append(s.notes, e)
			}
		}
		of[e.ID] = s
		if s != nil && !s.ended && s.node == e.Node.Node() {
			s.end = max(s.end, e.At)
		}
	}
	return all
}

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

// writeSpans writes the spans of a run as OTLP in JSON, which Jaeger, Tempo and others read. Each operation of a client
// is a trace. Times are virtual, from [clock.Epoch].
func writeSpans(out io.Writer, r *scenarios.Result) error {
	const server, client, failed = 2, 3, 2
	at := func(d time.Duration) string { return strconv.FormatInt(clock.Epoch.Add(d).UnixNano(), 10) }
	byNode := make(map[sim.NodeID][]otlpSpan)
	var nodes []sim.NodeID
	for _, s := range spansOf(r.World.Trace().Events) {
		x := otlpSpan{TraceID: fmt.Sprintf("%032x", s.operation), SpanID: fmt.Sprintf("%016x", s.id), Name: s.name, Kind: server, Begin: at(s.begin), End: at(s.end)}
		if s.parent == nil {
			x.Kind = client
			if s.outcome != "ok" {
				x.Status = otlpStatus{failed, s.outcome}
			}
		} else {
			x.ParentID = fmt.Sprintf("%016x", s.parent.id)
		}
		for _, e := range s.notes {
			x.Notes = append(x.Notes, otlpEvent{at(e.At), e.String()})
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
		resource.Resource.Attributes = []otlpAttribute{attribute("service.name", r.World.Name(id))}
		traces.ResourceSpans = append(traces.ResourceSpans, resource)
	}
	return json.NewEncoder(out).Encode(traces)
}
