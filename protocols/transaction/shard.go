package transaction

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/internal/batch"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A Shard has some of the lists. It is a participant of the transactions that read or change them.
type Shard struct {
	options Options
	rules   *Rules
	env     sim.Env
	retry   *retry
	journal
	store
	branches []*branch // in the order of their arrival
	doubt    ID        // of the role that it has reported, if any
	ended    ended     // for the picture of the cluster

	newBranches batch.Of[branch]
	newVotes    batch.Of[Vote]
	newAcks     batch.Of[Ack]
}

// A branch is the part of a transaction that one shard executes.
type branch struct {
	*Prepare
	coordinator sim.NodeID
	arrived     time.Duration
	answers     []history.Step // the steps that it has executed, with the values read
	wounded     bool           // an older transaction waits for one of its locks
	prepared    bool           // it has voted yes
	recovered   bool           // after a crash
	time        uint64         // of the vote
	inquiries   int
	noted       int // the number of the step, from 1, for which a note says that it waits
}

// NewShard returns a shard.
func NewShard(o Options) *Shard {
	o = o.withDefaults()
	return &Shard{options: o, rules: o.Rules}
}

// Start implements [sim.Node]. Transactions that were prepared are prepared again, with their locks. The shard has
// forgotten the others, and executes them again if it is asked to.
func (s *Shard) Start(env sim.Env) {
	narrate.Attach(env, s.sketch)
	s.env, s.retry = env, newRetry(env, s.onTimer)
	s.recover()
	s.await()
}

// Receive implements [sim.Node].
func (s *Shard) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Prepare:
		s.prepare(from, m)
	case *Commit:
		s.commit(from, m)
	case *Abort:
		if b := s.branch(m.ID); b != nil {
			s.abort(b)
		}
	}
	s.await()
}

// prepare begins a branch, unless the message is a repeated one.
func (s *Shard) prepare(from sim.NodeID, m *Prepare) {
	s.clock = max(s.clock, m.Snapshot)
	switch b := s.branch(m.ID); {
	case b != nil && b.prepared:
		s.vote(b)
	case b != nil:
	case m.ID.Number <= s.last[m.ID.Client]:
		s.refuse(from, m.ID, "this one or a later one of its client is committed")
	case s.env.Buggify(refusal):
		s.refuse(from, m.ID, "the shard has refused it")
	default:
		b = s.newBranches.New(branch{Prepare: m, coordinator: from, arrived: s.env.Elapsed()})
		s.branches = append(s.branches, b)
		s.executeAll()
	}
}

// executeAll continues the branches that wait for locks, in the order of their arrival.
func (s *Shard) executeAll() {
	for i := 0; i < len(s.branches); i++ {
		b := s.branches[i]
		if b.prepared {
			continue
		}
		if reason := s.execute(b); reason != "" {
			s.refuse(b.coordinator, b.ID, reason)
			s.remove(b)
			i = -1 // others may have waited for its locks
		}
	}
}

// execute executes the steps of a branch until one must wait for a lock. After the last one it votes yes. If the
// transaction must be aborted, it returns the reason.
func (s *Shard) execute(b *branch) (refused string) {
	for len(b.answers) < len(b.Steps) {
		step := b.Steps[len(b.answers)]
		if !s.lock(b, step) {
			return ""
		}
		if step.F == history.Append && s.rules.FirstCommitterWins && s.list(step.Key).changed() > b.Snapshot {
			return step.Key + " has changed since its snapshot"
		}
		s.answer(b, step)
	}
	s.clock++
	b.prepared, b.time = true, s.clock
	s.notePrepared(b)
	s.savePrepared(b)
	s.env.Point(voteLogged)
	s.vote(b)
	return ""
}

// answer executes a step. A list is read as it was committed, and with the transaction's own elements.
func (s *Shard) answer(b *branch, step history.Step) {
	if step.F == history.Read {
		l, own := s.list(step.Key), b.appended(step.Key)
		elements := l.elements
		if s.rules.Snapshots && own == nil { // what a transaction changes has not changed since its snapshot
			elements = elements[:l.length(b.Snapshot)]
		}
		elements = slices.Clip(elements)
		if s.rules.ReadUncommitted {
			for _, other := range s.branches {
				if other != b {
					elements = append(elements, other.appended(step.Key)...)
				}
			}
		}
		step.Value, step.Found = history.List(append(elements, own...)...), true
	}
	b.answers = append(slices.Grow(b.answers, len(b.Steps)-len(b.answers)), step)
}

// appended returns the elements that a branch has appended to a list.
func (b *branch) appended(key string) (elements []string) {
	for _, step := range b.answers {
		if step.F == history.Append && step.Key == key {
			elements = append(elements, step.Value)
		}
	}
	return elements
}

// branch returns the branch of a transaction, or nil if it has none.
func (s *Shard) branch(id ID) *branch {
	if i := slices.IndexFunc(s.branches, func(b *branch) bool { return b.ID == id }); i >= 0 {
		return s.branches[i]
	}
	return nil
}

func (s *Shard) remove(b *branch) {
	i := slices.Index(s.branches, b)
	s.branches = slices.Delete(s.branches, i, i+1)
}

// Idle reports whether no transaction holds or awaits a lock.
func (s *Shard) Idle() bool { return len(s.branches) == 0 }

// Lists returns the committed elements of each list.
func (s *Shard) Lists() map[string][]string {
	all := make(map[string][]string)
	for key, l := range s.lists {
		all[key] = l.elements
	}
	return all
}

// Status returns a one-line summary of the shard's state: the transactions with locks.
func (s *Shard) Status() string {
	if s.Idle() {
		return "no locks"
	}
	var all []string
	for _, b := range s.branches {
		state := "waits for a lock"
		if b.prepared {
			state = "is prepared"
		}
		all = append(all, fmt.Sprintf("%v %s", b.ID, state))
	}
	return strings.Join(all, ", ")
}
