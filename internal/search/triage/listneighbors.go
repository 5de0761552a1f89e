package triage

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// mostMessages is how many lost and late messages of a list are tested.
const mostMessages = 64

// listNeighbors is [Neighbors] for a run that follows a list of steps. Most of the messages that a list leaves out or puts
// off are merely not needed. So each is delivered in time once, and is a cause only if the run then passes.
func listNeighbors(ctx context.Context, s *runner.Scenario, r *runner.Result) []explain.Neighbor {
	ofFaults, ofMessages := Experiments(r)
	neighbors := runExperiments(ctx, s, r, ofFaults)
	l := newListedRun(r)
	if len(ofFaults) == 0 {
		ofMessages = append(ofMessages, l.withEachMessageInOrder()...)
	}
	ofMessages = ofMessages[:min(len(ofMessages), mostMessages)]
	addPassing := func() {
		for _, n := range runExperiments(ctx, s, r, ofMessages) {
			if n.Passes() {
				neighbors = append(neighbors, n)
			}
		}
	}
	addPassing()
	if !slices.ContainsFunc(neighbors, explain.Neighbor.Passes) {
		// A message may help only if its answer arrives too. That would mark far too many where there are other causes.
		known := l.account.Sendings()
		for _, e := range ofMessages {
			e.Config.Steps.Known = known
		}
		addPassing()
	}
	neighbors = append(neighbors, l.jointCauses(ctx, s, neighbors)...)
	neighbors = append(neighbors, l.lossesBeforeStall(ctx, s, neighbors)...)
	neighbors = confirmNeeds(ctx, s, r, neighbors)

	// The explanation compares the failure with one run that passes.
	first := slices.IndexFunc(neighbors, explain.Neighbor.Passes)
	if first >= 0 {
		recorded, err := counterfactual(ctx, s, r, configOf(neighbors[first].Result), 0)
		if err == nil {
			neighbors[first].Result = recorded
		}
	}
	return neighbors
}

// A listedRun is a recorded run that has followed a list.
type listedRun struct {
	result  *runner.Result
	base    runner.Config
	taken   []steplist.Taken
	steps   []steplist.Step // see [steplist.Merge]
	account *steplist.Account
}

func newListedRun(r *runner.Result) listedRun {
	base := configOf(r)
	base.Record = false // a trace costs much more than its run
	engine := r.World
	return listedRun{r, base, conduct.Of(engine).Taken(), steplist.Merge(r.Config.Steps.Steps, conduct.Of(engine).Taken()), conduct.Of(engine).Account()}
}

func (l listedRun) with(steps []steplist.Step) runner.Config {
	config := l.base
	config.Steps = l.base.Steps.With(steps)
	return config
}

// without returns the run without what its list does in some events. Each is a crash, a late timer, the delivery of a duplicate,
// or the sending of a message, which then arrives at once.
func (l listedRun) without(events ...uint64) runner.Config {
	steps, punctual := slices.Clone(l.steps), slices.Clone(l.base.Steps.Punctual)
	remove := func(id int) { steps = slices.DeleteFunc(steps, func(s steplist.Step) bool { return s.ID == id }) }
	for _, t := range l.taken {
		switch {
		case !slices.Contains(events, t.Event):
		case t.Do.EndsNode(), t.Again:
			remove(t.ID)
		case t.Late:
			punctual = append(punctual, t.Node)
		}
	}
	unused := l.unusedID()
	for _, sent := range slices.Backward(inOrder(events)) { // so that the messages of one step stay in order
		delivery, isMessage := l.deliveryOf(sent)
		if !isMessage {
			continue
		}
		if slices.ContainsFunc(l.steps, func(s steplist.Step) bool { return s.ID == delivery.ID }) {
			remove(delivery.ID)
		} else { // the deliveries that a list lacks all have the same ID
			delivery.ID = unused
			unused++
		}
		steps = deliveredAtOnce(steps, delivery)
	}
	config := l.with(steps)
	config.Steps.Punctual = punctual
	return config
}

// deliveryOf returns the step that delivers the message of a sending, or that would do so.
func (l listedRun) deliveryOf(sent uint64) (_ steplist.Step, isMessage bool) {
	for _, m := range l.account.Mishaps {
		if m.Event == sent && m.Kind != steplist.Duplicate {
			return m.Delivery, true
		}
	}
	events := l.result.World.Trace().Events
	delivery, isMessage := l.account.Deliveries[sent]
	delivery.ID = l.unusedID()
	for _, t := range l.taken {
		if t.Do == steplist.Deliver && t.Event != 0 && events[t.Event-1].Cause == sent {
			delivery = t.Step
		}
	}
	return delivery, isMessage
}

func (l listedRun) withoutEachCrash() (all []Experiment) {
	for _, t := range l.taken {
		if !t.Do.EndsNode() {
			continue
		}
		nodes := []sim.NodeID{sim.NodeID(t.Node)}
		entry := faults.Entry{At: t.Time.Round(time.Microsecond) - l.result.Origin(), Fault: faults.Crash{Nodes: nodes}}
		if t.Do == steplist.Kill {
			entry.Fault = faults.Kill{Nodes: nodes}
		}
		all = append(all, Experiment{explain.NameFault(l.result, entry), t.Event, l.without(t.Event)})
	}
	return all
}

// withoutPauses has an experiment for each node with a late timer.
func (l listedRun) withoutPauses() (all []Experiment) {
	w := l.result.World
	for _, node := range slices.Concat(w.Servers(), w.Clients()) {
		late := slices.DeleteFunc(slices.Clone(l.taken), func(t steplist.Taken) bool { return !t.Late || t.Node != int(node) })
		if len(late) == 0 {
			continue
		}
		latest := slices.MaxFunc(late, func(a, b steplist.Taken) int {
			return cmp.Compare(record.Of(w).Fired(a.Event).Late, record.Of(w).Fired(b.Event).Late)
		})
		all = append(all, Experiment{"the pauses of " + w.Name(node), latest.Event, l.without(latest.Event)})
	}
	return all
}

// withEachMessageInTime has an experiment for each message that is lost, late or duplicated.
func (l listedRun) withEachMessageInTime() (all []Experiment) {
	w, messages := l.result.World, explain.MessagesOf(l.result)
	for _, m := range l.account.Mishaps {
		delivery := m.Delivery
		kind := messages.Which(m.Event)
		what := fmt.Sprintf("the %s of %s to %s", m.Kind, kind, w.Name(sim.NodeID(delivery.Node)))
		if m.Kind == steplist.Pause {
			what = fmt.Sprintf("the pause of %s that holds up %s", w.Name(sim.NodeID(delivery.Node)), kind)
		}
		all = append(all, Experiment{what, m.Event, l.without(m.Event)})
	}
	return all
}

// deliveredAtOnce inserts the delivery of a message just after the step that sends it.
func deliveredAtOnce(steps []steplist.Step, delivery steplist.Step) []steplist.Step {
	after := 1 + slices.IndexFunc(steps, func(s steplist.Step) bool { return s.ID == delivery.By })
	if after < len(steps) && steps[after].Within != "" { // that crash belongs to the sender's step
		after++
	}
	delivery.At = 0
	return slices.Insert(steps, after, delivery)
}

// unusedID returns an ID that is above those of all steps.
func (l listedRun) unusedID() (id int) {
	for _, s := range l.steps {
		id = max(id, s.ID)
	}
	return id + 1
}

// withEachMessageInOrder has an experiment for each message that is not late, but reaches its receiver after one that was
// sent later. Any network does that, and yet it may be all that a failure needs.
func (l listedRun) withEachMessageInOrder() (all []Experiment) {
	w, messages := l.result.World, explain.MessagesOf(l.result)
	account, events := l.account, w.Trace().Events
	for _, sent := range overtaken(events, explain.ViolatedAt(l.result)) {
		delivery, isListed := account.Deliveries[sent]
		if !isListed || slices.ContainsFunc(account.Mishaps, func(m steplist.Mishap) bool { return m.Event == sent }) {
			continue
		}
		what := fmt.Sprintf("the delay of %s to %s", messages.Which(sent), w.Name(sim.NodeID(delivery.Node)))
		all = append(all, Experiment{what, sent, l.without(sent)})
	}
	return all
}

// overtaken returns the sendings of the messages that are still on their way when their receiver gets a later one.
func overtaken(events []sim.TraceEvent, until time.Duration) (sendings []uint64) {
	underway := make(map[sim.NodeID][]*sim.TraceEvent) // by the receiver
	for i := range events {
		e := &events[i]
		switch {
		case e.At > until:
		case e.Kind == sim.SendEvent && e.Node != e.Peer:
			underway[e.Peer] = append(underway[e.Peer], e)
		case e.Kind == sim.DeliverEvent && e.Cause != 0:
			arrived := &events[e.Cause-1]
			var left []*sim.TraceEvent
			for _, other := range underway[arrived.Peer] {
				if other.At < arrived.At {
					sendings = append(sendings, other.ID)
				} else if other != arrived {
					left = append(left, other)
				}
			}
			underway[arrived.Peer] = left
		}
	}
	return sendings
}
