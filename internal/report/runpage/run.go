package runpage

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/report/chart"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/page"
	"seedbed.example/internal/report/steps"
	"seedbed.example/internal/run/runner"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A run is what the scripts of a page know about a run. Its type there is Data, in web/run.js of package page.
type run struct {
	page.Heading
	picture
	Name      string        `json:"name,omitempty"`    // on the switch between the runs of a page
	Without   uint64        `json:"without,omitempty"` // of a neighbor: the event of the failure's line that is marked with it
	Needs     explain.Needs `json:"needs"`
	Contrasts []string      `json:"contrasts,omitempty"` // remarks that follow the steps
	End       time.Duration `json:"end"`
	Lanes     []page.Lane   `json:"lanes"` // by ID, from 1
	page.TextTable
	Events     [][]int64        `json:"events"` // at, kind, node, peer, cause, name, detail, effect; the texts are indexes
	Story      []uint64         `json:"story"`  // IDs of the events that matter
	Lines      []line           `json:"lines"`
	First      []explain.State  `json:"first,omitempty"`
	Last       []explain.State  `json:"last,omitempty"`
	Legend     string           `json:"legend,omitempty"`
	Omission   string           `json:"omission,omitempty"` // what the lines leave out
	Listed     bool             `json:"listed,omitempty"`   // it follows a list of steps
	Service    bool             `json:"service,omitempty"`  // it has machines
	Decisive   []uint64         `json:"decisive,omitempty"` // the events of the faults without which it passes
	Damages    []damage         `json:"damages,omitempty"`
	Spans      []page.Span      `json:"spans"`
	Operations []page.Operation `json:"operations"`
	Statuses   [][]int64        `json:"statuses"` // event, node, text
	Plan       []string         `json:"plan"`
	Orders     string           `json:"orders"` // the page of the operations' orders, "" if there is none
	Sections   []chart.Section  `json:"sections"`
}

// Findings are what other runs have shown about a run.
type findings struct {
	neighbors []explain.Neighbor
	bug       []explain.Line // the steps in which its injected bug acts
	instead   []explain.Line // what it does in place of a run with a bug
}

func newRun(s *runner.Scenario, r *runner.Result, found findings) *run {
	explanation := explain.Run(r, found.neighbors...)
	p := &run{ // the script wants [] and not null
		Heading: newHeading(s, r, explanation.Headline), picture: newPicture(r.World), End: r.Simulated,
		First: explanation.First, Last: explanation.Last, Legend: explanation.Legend, Omission: explanation.Omission(),
		Needs: explanation.Needs, Contrasts: explanation.Conclusions(), Listed: r.Config.Steps != nil,
		Service: r.Inventory().Machines, Damages: damagesOf(r.World),
		TextTable: page.NewTextTable(), Lanes: []page.Lane{}, Events: [][]int64{},
		Spans: spansOf(r), Operations: []page.Operation{}, Statuses: [][]int64{}, Plan: []string{}, Lines: []line{},
	}
	for id := range sim.NodeID(len(r.World.Servers()) + len(r.World.Clients())) {
		server, ok := r.World.Node(id + 1).(interface{ Unused() bool })
		p.Lanes = append(p.Lanes, page.Lane{
			Name: r.World.Name(id + 1), Client: r.World.Client(id+1) > 0, Unused: ok && server.Unused(),
			Drawn: record.Of(r.World).Sketches.Drawn[int(id+1)],
		})
	}
	trace := r.World.Trace()
	events := shownEvents(r)
	for i := range events {
		e := &events[i]
		p.Events = append(p.Events, []int64{
			int64(e.At), p.IndexOf(string(e.Kind)), int64(e.Node.Node()), int64(e.Peer.Node()), int64(e.Cause), p.IndexOf(e.Name), p.IndexOf(e.Detail), p.IndexOf(e.Effect),
		})
	}
	for _, s := range trace.Statuses {
		p.Statuses = append(p.Statuses, []int64{int64(s.Event), int64(s.Node), p.IndexOf(s.Text)})
	}
	p.Spans = append(p.Spans, neededPauses(r, found.neighbors)...)
	p.addOperations(r)
	p.Sections = explain.Sections(r)
	p.addLines(explanation.Lines, 0, 0)
	verdict := &p.Lines[len(p.Lines)-1]
	if verdict.Event > 0 {
		verdict.At = events[verdict.Event-1].At
	}
	p.markLines(found.bug, isBug)
	p.markLines(found.instead, isInstead)
	for _, n := range found.neighbors {
		if n.Passes() && n.Event != 0 {
			p.Decisive = append(p.Decisive, n.Event)
			p.Decisive = append(p.Decisive, n.Others...)
		}
	}
	p.addStory(r, events)
	for _, e := range explain.WithoutPacing(r.Plan) {
		p.Plan = append(p.Plan, explain.Named(r, e))
	}
	return p
}

// addOperations adds the operations of the history.
func (p *run) addOperations(r *runner.Result) {
	operations := r.World.History().Operations()
	var wrong uint64 // the number of the call with the wrong answer
	evidence := make(map[uint64]bool)
	if len(r.Violations) > 0 && r.Violations[0].Counterexample != nil {
		wrong = r.Violations[0].Counterexample.Unexplained.Invoked
		for _, op := range r.Violations[0].Counterexample.Operations {
			evidence[op.Invoked] = true
		}
	}
	calls, recording := steps.CallsOf(r.World), record.Of(r.World).Sketches
	for i := range operations {
		op := &operations[i]
		call, end := calls.Events(op)
		if call == nil {
			continue
		}
		added := page.Operation{
			Call: call.ID, Outcome: op.Outcome.String(),
			Text:  cmp.Or(recording.Caption(op.Input), recording.Text(call.ID), fmt.Sprint(op.Input)),
			Wrong: wrong != 0 && op.Invoked == wrong, Evidence: evidence[op.Invoked],
		}
		if end != nil {
			added.Return, added.Answer = end.ID, op.Outcome.String()
		}
		if end != nil && op.Outcome == history.OK {
			added.Answer = strings.Replace(models.Describe(op.Input, op.Output), fmt.Sprint(op.Input), added.Text, 1)
		}
		p.Operations = append(p.Operations, added)
	}
}

// orders returns the page of the history of a run, "" if it has none.
func orders(r *runner.Result) string {
	name := func(client int) string { return r.World.Name(r.World.Clients()[client-1]) }
	return page.Orders(r.World.History(), r.Model, r.Simulated, name)
}
