package compare

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// An Experiment runs variants of a system of services under the same load, and with the same events.
type Experiment struct {
	ID       string
	Question string
	Setup    string        // what happens
	Patience time.Duration // users wait this long for an answer
	Within   time.Duration // a good answer comes in this time
	Key      string        // only requests for this key count; "" is all
	Events   []Event
	Length   time.Duration
	Costs    bool // the number of workers is a result
	Variants []Variant
	// Lesson says in a few sentences what the results show, in the order of the variants.
	Lesson func(results []Result) string
}

// An Event is a time in which something is different, such as an outage.
type Event struct {
	Name     string
	From, To time.Duration
	Attack   bool // requests should not be answered, and don't count in the whole run
}

// A Variant is one of the systems that an [Experiment] compares.
type Variant struct {
	Name, Summary string
	// Build adds the system and its load to a world, and schedules the fault. It returns the servers whose load
	// is measured. They must call began when they begin to work on a request.
	Build func(w *sim.World, began func(*service.Request)) []sim.NodeID
}

// A Series is what happened in a run of a [Variant], second by second.
type Series struct {
	Variant string   `json:"variant"`
	Seconds []Second `json:"seconds"`
}

// A Second is a second of a run. Operations belong to the second in which they were called.
type Second struct {
	All      int           `json:"all"`      // requests of users
	Sent     int           `json:"sent"`     // those that count
	Good     int           `json:"good"`     // those that were answered in time
	Received int           `json:"received"` // by the servers: with retries
	Wasted   int           `json:"wasted"`   // requests that the servers have begun when the user had left or had another answer
	Waiting  int           `json:"waiting"`  // in the queues of the servers, at the end of the second
	Workers  int           `json:"workers"`  // of the servers
	Median   time.Duration `json:"medianNanoseconds"`
	Slowest  time.Duration `json:"p99Nanoseconds"` // 99 % were faster
}

// Run runs a variant.
func (e *Experiment) Run(v Variant, seed uint64) Series {
	w := runner.NewWorld(sim.Options{Choices: choice.Seed(seed)})
	defer w.Close()
	wasted := 0
	servers := v.Build(w, func(r *service.Request) {
		const travel = 10 * time.Millisecond // a server can't know how long a request has travelled
		if op := &w.History().Operations()[uint32(r.Trace)-1]; op.Returned > 0 && w.Now() > op.Return+travel {
			wasted++
		}
	})
	s := Series{Variant: v.Name, Seconds: make([]Second, e.Length/time.Second)}
	before := make(map[sim.NodeID]uint64) // what each server had received
	wastedBefore := 0
	for i := range s.Seconds {
		w.RunUntil(time.Duration(i+1)*time.Second - 1) // before what happens at the full second
		for _, id := range servers {
			if server, ok := w.Node(id).(interface{ Counts() service.Counts }); ok {
				counts := server.Counts()
				if counts.Received < before[id] { // it has started again
					before[id] = 0
				}
				s.Seconds[i].Received += int(counts.Received - before[id])
				before[id] = counts.Received
				s.Seconds[i].Waiting += counts.Waiting
				s.Seconds[i].Workers += counts.Workers
			}
		}
		s.Seconds[i].Wasted, wastedBefore = wasted-wastedBefore, wasted
	}
	w.RunFor(e.Patience) // for the last answers
	if found := w.Violations(); len(found) > 0 {
		panic("compare: the run of " + v.Name + " ended early: " + found[0].Message)
	}
	took := make([][]time.Duration, len(s.Seconds))
	operations := w.History().Operations()
	for i := range operations {
		op := &operations[i]
		second := int(op.Call / time.Second)
		if second >= len(s.Seconds) {
			continue
		}
		s.Seconds[second].All++
		if e.Key != "" && op.Input != e.Key {
			continue
		}
		s.Seconds[second].Sent++
		if op.Outcome != history.OK {
			continue
		}
		took[second] = append(took[second], op.Return-op.Call)
		if op.Return-op.Call <= e.Within {
			s.Seconds[second].Good++
		}
	}
	for i, all := range took {
		if slices.Sort(all); len(all) > 0 {
			s.Seconds[i].Median, s.Seconds[i].Slowest = all[len(all)/2], all[len(all)*99/100]
		}
	}
	return s
}

// A Result sums up a [Series].
type Result struct {
	Good      int            `json:"goodPercent"`          // good answers in the whole run
	Before    int            `json:"beforePercent"`        // before the first event
	During    []int          `json:"duringPercent"`        // during each event
	After     int            `json:"afterPercent"`         // after the last one
	Recovered *time.Duration `json:"recoveredNanoseconds"` // how long after the last event nearly all answers were good again; nil is never
	Requests  int            `json:"requestsPer100"`       // requests to servers for 100 requests of users, since the last event began
	Wasted    int            `json:"wasted"`               // requests that servers have begun when the user had left or had another answer
	Workers   int            `json:"workers"`              // on average, except during the last event
}

// Recovery says when the system has recovered: "recovers within 2s", "recovers at once", or "does not recover".
func (r Result) Recovery() string {
	if r.Recovered == nil {
		return "does not recover"
	}
	if *r.Recovered == 0 {
		return "recovers at once"
	}
	return fmt.Sprintf("recovers within %v", *r.Recovered)
}

// Sum returns the result of a series.
func (e *Experiment) Sum(s *Series) Result {
	wanted := slices.Clone(s.Seconds)
	for _, event := range e.Events {
		if event.Attack {
			clear(wanted[event.From/time.Second : event.To/time.Second])
		}
	}
	r := Result{Good: share(wanted)}
	begin, end := 0, 0
	for _, event := range e.Events {
		begin, end = int(event.From/time.Second), int(event.To/time.Second)
		r.During = append(r.During, share(s.Seconds[begin:end]))
	}
	r.Before, r.After = share(s.Seconds[:int(e.Events[0].From/time.Second)]), share(s.Seconds[end:])
	received, sent, workers, counted := 0, 0, 0, 0
	for i, second := range s.Seconds {
		r.Wasted += second.Wasted
		if i < begin || i >= end {
			workers += second.Workers
			counted++
		}
		if i >= begin {
			received += second.Received
			sent += second.All
		}
	}
	r.Workers, r.Requests = workers/max(counted, 1), (100*received+sent/2)/max(sent, 1)
	last := len(s.Seconds)
	for last > begin && share(s.Seconds[last-1:last]) >= recovered {
		last--
	}
	if last < len(s.Seconds) {
		after := max(time.Duration(last)*time.Second-e.Events[len(e.Events)-1].To, 0)
		r.Recovered = &after
	}
	return r
}

// recovered is the share of good answers, in percent, with which a system has recovered.
const recovered = 95

// share returns the share of good answers, in percent.
func share(seconds []Second) int {
	sent, good := 0, 0
	for _, second := range seconds {
		sent += second.Sent
		good += second.Good
	}
	return (100*good + sent/2) / max(sent, 1)
}
