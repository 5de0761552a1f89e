package crdt

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

// Options configures replicas. Zero fields mean the defaults.
type Options struct {
	Replicas   []sim.NodeID
	Gossip     time.Duration // interval in which a replica sends its document to another one; default 50 ms
	Rules      *Rules        // default: Correct()
	Invariants *Invariants   // default: none
}

func (o Options) withDefaults() Options {
	o.Gossip = cmp.Or(o.Gossip, 50*time.Millisecond)
	o.Rules = cmp.Or(o.Rules, Correct())
	return o
}

// Messages. They are sent by pointer and must not be changed afterwards.
type (
	// Request asks a replica to execute an update. The answer is an [Executed].
	Request struct {
		Number uint64 // of the client's updates, from 1
		Update Update
	}
	// Executed answers a Request. The update is durable.
	Executed struct {
		Number uint64
		Answer Answer
	}
	// Gossip has the whole state of a replica.
	Gossip struct {
		Document Document
		// Archived has the removed additions that Document.Tags lacks, once there are many: the
		// whole set is the merge of all. The elements are the same without them.
		Archived []*ORSet
	}
)

// A Replica executes updates without asking others, and sends its document to each of them
// in turn. It does not matter whether such a message is lost, late or repeated.
type Replica struct {
	options Options
	rules   *Rules
	env     sim.Env
	state   state
	archive archive     // the rest of state.Document.Tags
	log     *stable.Log // has parts of the state: merged, they are all that must not be lost
	gossip  sim.Timer
	peer    int // index of the replica that got the last message

	noted map[merging]string // the last note on each; nil unless the run is recorded
}

// A state is what a replica knows.
type state struct {
	Document Document
	Executed map[sim.NodeID]*Executed // the last answer to each client
}

// merge returns the state with what a later one has.
func (s state) merge(later state, r *Rules) state {
	return state{s.Document.merge(later.Document, r), union(s.Executed, later.Executed, func(_, last *Executed) *Executed { return last })}
}

// New returns a replica.
func New(options Options) *Replica {
	options = options.withDefaults()
	return &Replica{options: options, rules: options.Rules}
}

// Start implements [sim.Node].
func (r *Replica) Start(env sim.Env) {
	narrate.Attach(env, r.sketch)
	r.env = env
	if !narrate.DiscardsLog(env) {
		r.noted = make(map[merging]string)
		narrate.CaptionWith(env, r.caption)
	}
	r.log = stable.Open(env, "log", r.redo)
	r.peer = slices.Index(r.options.Replicas, env.ID())
	r.gossip = env.NewTimer(r.onGossip)
	r.gossip.Reset(r.options.Gossip)
}

// redo merges a record of the log into the state.
func (r *Replica) redo(record []byte) error {
	var part state
	if err := json.Unmarshal(record, &part); err != nil {
		return err
	}
	r.state = r.state.merge(part, r.rules)
	r.state.Document.Tags = r.archive.trim(r.state.Document.Tags, r.rules)
	return nil
}

// Receive implements [sim.Node].
func (r *Replica) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Request:
		r.execute(from, m)
	case *Gossip:
		document := r.state.Document.merge(m.Document, r.rules)
		document.Tags = r.archive.merge(document.Tags, from, m.Archived, r.rules)
		r.noteMerge(from, m.Document, document)
		r.change(document)
	}
}

// execute executes an update, or repeats the answer if it has done so before. The update is
// durable before anybody hears of it.
func (r *Replica) execute(from sim.NodeID, m *Request) {
	client := from.Node()
	last := r.state.Executed[client]
	if last == nil || last.Number < m.Number {
		tag := Tag(fmt.Sprintf("%v.%d", client, m.Number))
		document, answer := r.state.Document.apply(m.Update, tag, r.env.ID(), r.rules)
		last = &Executed{m.Number, answer}
		r.save(
			state{document.change(m.Update, answer, r.env.ID(), r.rules), map[sim.NodeID]*Executed{client: last}},
			state{document, with(r.state.Executed, client, last)})
		r.noteUpdate(m.Update, answer)
		r.env.Point(updateStored)
	}
	if last.Number == m.Number {
		r.env.Send(from, last)
	}
}

// save stores what has changed on disk, and then changes the state. When the log has doubled,
// the whole state replaces it. A disk error stops the replica.
func (r *Replica) save(part, whole state) {
	r.log.AppendJSON(part)
	r.log.Sync()
	if r.log.Outgrown(0) {
		r.log.Replace(func() { r.log.AppendJSON(state{r.archive.complete(whole.Document), whole.Executed}) })
	}
	r.state.Executed = whole.Executed
	r.change(whole.Document)
}

// change replaces the document in memory. That is enough after a merge, because another
// replica has what was merged.
func (r *Replica) change(document Document) {
	document.Tags = r.archive.trim(document.Tags, r.rules)
	r.state.Document = document
	if r.options.Invariants != nil {
		r.options.Invariants.onChanged(r.env.ID(), document)
	}
}

func (r *Replica) onGossip() {
	r.gossip.Reset(r.options.Gossip)
	replicas := r.options.Replicas
	if len(replicas) == 1 {
		return
	}
	r.peer = (r.peer + 1) % len(replicas)
	if replicas[r.peer] == r.env.ID() {
		r.peer = (r.peer + 1) % len(replicas)
	}
	r.env.Send(replicas[r.peer], &Gossip{r.state.Document, r.archive.shared()})
}

// Document returns the replica's document.
func (r *Replica) Document() Document { return r.archive.complete(r.state.Document) }

// updateStored is a point at which a simulation can crash or pause a replica.
const updateStored = "update stored, before its answer"

// Points returns the names that replicas pass to [sim.Env.Point].
func Points() []string { return []string{updateStored} }

func (m *Request) String() string  { return m.Update.String() }
func (m *Executed) String() string { return m.Answer.String() }
func (m *Gossip) String() string   { return m.Document.describe(Correct()) }
