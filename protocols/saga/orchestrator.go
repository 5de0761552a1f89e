package saga

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/backoff"
	"seedbed.example/protocols/outbox"
	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
)

// Options configures an orchestrator. Zero fields mean the defaults.
type Options struct {
	outbox.Options
	Saga    *Rules        // default: Correct()
	Timeout time.Duration // for the reply of a step, after which the saga is compensated; default 300 ms

	// Watch is called with the orchestrator's state each time it starts, unless
	// it is nil.
	Watch func(*Sagas)
}

// Orchestrator returns the code of an orchestrator for [sim.World.Serve]. It
// executes sagas one after another.
func Orchestrator(o Options) func(p *sim.Process) {
	o.Rules = cmp.Or(o.Rules, outbox.Correct())
	o.Saga = cmp.Or(o.Saga, Correct())
	o.Timeout = cmp.Or(o.Timeout, 300*time.Millisecond)
	return func(p *sim.Process) { start(p, o).run() }
}

// An orchestrator is a running orchestrator.
type orchestrator struct {
	*sim.Process
	options  Options
	database *outbox.Database
	sagas    *Sagas
	broker   *rpc.Client[*outbox.Published]
	waits    *backoff.Backoff // before a command is repeated
	reply    *outbox.Deliver  // received but not processed, or nil
}

func start(p *sim.Process, options Options) *orchestrator {
	o := &orchestrator{Process: p, options: options, sagas: newSagas()}
	narrate.Attach(p, o.sketch)
	narrate.CaptionWith(p, caption)
	o.database = outbox.OpenDatabase(p, o.sagas, options.Rules, options.Compacts)
	if options.Watch != nil {
		options.Watch(o.sagas)
	}
	o.broker = rpc.NewClient[*outbox.Published](p, []sim.NodeID{options.Broker}, nil)
	o.waits = backoff.New(p.Rand("command again"), options.Timeout, 8*options.Timeout)
	return o
}

// run executes sagas forever.
func (o *orchestrator) run() {
	if s := o.sagas.unfinished(); s != nil && s.Phase != placed {
		o.noteResumption(s)
		o.Sometimes("a saga was resumed", true)
	}
	for {
		if s := o.sagas.unfinished(); s != nil {
			o.execute(s)
		} else {
			o.receiveReply(nil, sim.MaxTime)
		}
	}
}

// execute executes a saga to its end: T1, T2, .. in this order. If a step is
// refused or not answered in time, it compensates all steps that may have been
// executed: .., C2, C1.
func (o *orchestrator) execute(s *Saga) {
	last := len(Services()) - 1
	if s.Phase == placed {
		o.advance(s, doing, 0)
	}
	for s.Phase == doing {
		switch reply, ok := o.await(s, o.options.Timeout); {
		case !ok:
			o.noteTimeout(s)
			o.advance(s, undoing, s.Step)
		case !reply.OK && s.Step == 0:
			o.advance(s, aborted, 0)
		case !reply.OK:
			o.advance(s, undoing, s.Step-1)
		case s.Step < last:
			o.advance(s, doing, s.Step+1)
		default:
			o.advance(s, confirming, 0)
		}
	}
	for s.Phase == undoing {
		if o.requestUntilAnswered(s); s.Step > 0 {
			o.advance(s, undoing, s.Step-1)
		} else {
			o.advance(s, aborted, 0)
		}
	}
	for s.Phase == confirming {
		if o.requestUntilAnswered(s); s.Step < last {
			o.advance(s, confirming, s.Step+1)
		} else {
			o.advance(s, completed, 0)
		}
	}
}

// requestUntilAnswered waits for the reply to a compensation or confirmation.
// It repeats the command until the service replies.
func (o *orchestrator) requestUntilAnswered(s *Saga) {
	o.waits.Reset()
	for {
		reply, ok := o.await(s, o.waits.Next())
		if ok {
			o.Always("no service refuses to compensate or to confirm", reply.OK)
			return
		}
		o.noteRepetition(s)
		o.database.Commit(outbox.Transaction{Messages: []outbox.Draft{{Topic: s.service(), Body: s.command().String()}}})
	}
}

// advance moves a saga to a phase and step. One transaction stores this
// progress, puts the next command into the outbox, and marks the reply as
// processed.
func (o *orchestrator) advance(s *Saga, phase Phase, step int) {
	next := *s
	next.Phase, next.Step = phase, step
	o.noteProgress(&next)
	tx := outbox.Transaction{Change: encode(&next)}
	if !next.Ended() {
		tx.Messages = []outbox.Draft{{Topic: next.service(), Body: next.command().String()}}
	}
	if o.reply != nil {
		tx.Cause = &o.reply.ID
	}
	o.commit(tx)
	o.publish(&next)
	if o.reply != nil {
		o.Send(o.options.Broker, &outbox.Acknowledge{Number: o.reply.Number})
		o.reply = nil
	}
}

// commit commits a transaction that changes the progress of a saga.
func (o *orchestrator) commit(tx outbox.Transaction) {
	if change := tx.Change; !o.options.Saga.SaveProgress {
		tx.Change = ""
		if err := o.sagas.Apply(change); err != nil {
			o.Halt(err)
		}
	}
	o.database.Commit(tx)
}

// await publishes the messages in the outbox and waits for the reply to a
// saga's command. It reports whether the reply arrived before the timeout.
func (o *orchestrator) await(s *Saga, timeout time.Duration) (Reply, bool) {
	o.relay()
	deadline := o.Elapsed() + timeout
	for {
		left := deadline - o.Elapsed()
		if left <= 0 {
			return Reply{}, false
		}
		if reply, ok := o.receiveReply(s, left); ok {
			return reply, true
		}
	}
}

// relay publishes the messages in the outbox.
func (o *orchestrator) relay() {
	for message, more := o.database.Next(); more; message, more = o.database.Next() {
		published, err := o.broker.Ask(&outbox.Publish{Message: message}, o.broker.Begin())
		if err == nil {
			o.database.Sent(published.ID)
		}
	}
}

// receiveReply waits for the next message and handles it. It returns the
// message if it is the reply to the command of s.
func (o *orchestrator) receiveReply(s *Saga, timeout time.Duration) (Reply, bool) {
	from, m, err := o.Receive(timeout)
	if err != nil {
		return Reply{}, false
	}
	switch m := m.(type) {
	case *Place:
		if o.sagas.find(m.ID) == nil {
			o.noteOrder(m.Order)
			o.commit(outbox.Transaction{Change: encode(&Saga{Order: m.Order, Phase: placed})})
		}
		o.answer(from, m.ID)
	case *Read:
		o.answer(from, m.ID)
	case *outbox.Deliver:
		reply, err := parseReply(m.Body)
		if err != nil {
			o.Halt(fmt.Errorf("message %v: %w", m.Message, err))
		}
		if s != nil && s.answers(reply) {
			o.reply = m
			return reply, true
		}
		o.Send(from, &outbox.Acknowledge{Number: m.Number}) // delayed or repeated
	}
	return Reply{}, false
}

// answer sends the status of an order to a customer.
func (o *orchestrator) answer(to sim.NodeID, id string) {
	status := Unknown
	if s := o.sagas.find(id); s != nil {
		status = s.Status()
	}
	o.Send(to, &Answer{id, status})
}

// publish publishes the progress of a saga as the orchestrator's abstract
// state, like [sim.Stated] for nodes.
func (o *orchestrator) publish(s *Saga) {
	phase := slices.Index([]Phase{placed, doing, undoing, confirming, completed, aborted}, s.Phase)
	o.Publish(sim.State{Own: uint64(phase)<<2 | uint64(s.Step)})
}
