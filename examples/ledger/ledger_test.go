package ledger

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"seedbed.example/checkers"
	"seedbed.example/invariant"
	"seedbed.example/models"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

const accounts = "xyz"

type account struct {
	Open    bool
	Balance int64
}

type bank [len(accounts)]account

// step is the specification. It shares no code with Ledger.
func (b bank) step(input any) (bank, Result) {
	at := func(name string) *account { return &b[strings.Index(accounts, name)] }
	result := Result{Code: OK}
	switch in := input.(type) {
	case OpenAccount:
		if at(in.Account).Open {
			return b, Result{Code: Exists}
		}
		*at(in.Account) = account{true, in.Initial}
	case Balance:
		if !at(in.Account).Open {
			return b, Result{Code: NoAccount}
		}
		result.Balance = at(in.Account).Balance
	case Transfer:
		if !at(in.From).Open || !at(in.To).Open {
			return b, Result{Code: NoAccount}
		}
		if at(in.From).Balance < in.Amount {
			return b, Result{Code: Insufficient}
		}
		at(in.From).Balance -= in.Amount
		at(in.To).Balance += in.Amount
	}
	return b, result
}

var bankModel = models.New("ledger", porcupine.Model{
	Init: func() any { return bank{} },
	Step: func(state, input, output any) (bool, any) {
		next, want := state.(bank).step(input)
		return output == history.Unknown || output == want, next
	},
})

func drawOp(r *choice.Stream) any {
	name := func() string { return string(accounts[r.N(3)]) }
	switch r.N(6) {
	case 0, 1:
		return Balance{name()}
	case 2:
		return OpenAccount{name(), 100}
	}
	return Transfer{name(), name(), 1 + int64(r.N(60))}
}

type group struct {
	ids []sim.NodeID
	log *scenarios.Replicas
}

func addGroup(w *sim.World, onApply func(op uint64, r Request, result Result), names ...string) *group {
	g := addBareGroup(w, onApply, names...)
	declare(w, g.ids)
	return g
}

// addBareGroup is for tests without view changes, in which an invariant that is never checked would fail the test.
func addBareGroup(w *sim.World, onApply func(op uint64, r Request, result Result), names ...string) *group {
	g := &group{log: scenarios.NewReplicas(w, "the log of "+strings.Join(names, ","), names...)}
	every := sim.Choose[uint64](w, "checkpoint every", 1000, 10, 2)
	for _, name := range names {
		g.ids = append(g.ids, w.AddNode(name, func() sim.Node { return g.replica(name, every, onApply) }))
	}
	return g
}

// replica returns a node that reports to the log of the group.
func (g *group) replica(name string, checkpointEvery uint64, onApply func(op uint64, r Request, result Result)) *Replica {
	return &Replica{Config: Config{
		Members: g.ids, FirstVoters: 3, CheckpointEvery: checkpointEvery,
		OnRestore: func(op uint64) { g.log.Restored(name, op) },
		OnApply: func(op uint64, r Request, result Result) {
			g.log.Applied(name, op, fmt.Sprint(r, result))
			if onApply != nil {
				onApply(op, r, result)
			}
		},
	}}
}

// voterSets returns the voters after the last committed operation, and after each change since.
func (r *Replica) voterSets() [][]sim.NodeID {
	sets := [][]sim.NodeID{r.votersAt(r.log, r.commit)}
	for op := r.commit + 1; op <= r.log.Last(); op++ {
		change := r.log.At(op).Op.Voters
		if change != nil {
			sets = append(sets, change.Voters)
		}
	}
	return sets
}

func declare(w *sim.World, ids []sim.NodeID) {
	g := invariant.Of[*Replica](w, ids...)
	g.Quorums = func(_ sim.Message, sender *Replica) [][]sim.NodeID { return sender.voterSets() }
	invariant.Durable(g, "an acknowledged entry is kept", func(m PrepareOK, _, kept *Replica) bool {
		return kept.lastNormal > m.View || kept.lastNormal == m.View && kept.log.Last() >= m.Op
	})
	invariant.Durable(g, "a view is kept", func(m DoViewChange, _, kept *Replica) bool { return kept.view >= m.View })
	invariant.Majority(g, "a majority has what is answered", func(m Reply, _, kept *Replica) bool {
		if kept.log.Checkpoint.Clients[m.Client].Num >= m.Num {
			return true
		}
		for _, e := range kept.log.Entries {
			if e.Client == m.Client && e.Num >= m.Num {
				return true
			}
		}
		return false
	})
	type slot struct{ View, Op uint64 }
	invariant.Unique(g, "a slot of a view has one request", func(m Prepare, _ *Replica, say func(slot, string)) {
		say(slot{m.View, m.Op}, fmt.Sprint(m.Request))
	})
	invariant.GrowsWhileUp(g, "view and commit grow", func(r *Replica, say func(string, uint64)) {
		say("view", r.view)
		say("commit", r.commit)
	})
}

// A witness checks linearizability with the order of the log, and searches only if that fails.
type witness struct {
	w     *sim.World
	index map[requestID]int // in the history
	log   map[uint64]requestID
}

func newWitness(w *sim.World) *witness {
	return &witness{w, map[requestID]int{}, map[uint64]requestID{}}
}

func (x *witness) applied(op uint64, r Request, _ Result) { x.log[op] = requestID{r.Client, r.Num} }

func (x *witness) perform(p *sim.Process, client *Client, in any, tries int) bool {
	x.index[requestID{client.ID, client.num + 1}] = x.w.History().Len() // sim.Operation does not tell its index
	op := p.Invoke(in)
	result, err := client.Do(in, tries)
	if err != nil {
		op.Unknown()
		return false
	}
	op.OK(result)
	return true
}

func (x *witness) check() (checkers.Verdict, []checkers.Violation) {
	var order []int
	for _, op := range slices.Sorted(maps.Keys(x.log)) {
		if i, ok := x.index[x.log[op]]; ok {
			order = append(order, i)
		}
	}
	if checkers.SerialOrder(x.w.History(), bankModel, order) {
		x.w.Examined("operations were explained by the log", len(order))
		return checkers.Holds, nil
	}
	return scenarios.Linearizable(x.w, bankModel)()
}

func (x *witness) readAll(p *sim.Process, client *Client) {
	for _, a := range accounts {
		for !x.perform(p, client, Balance{string(a)}, 100) {
		}
	}
}

// work sends the operations of a client of the workload, and reads all accounts when the faults have ended.
func (x *witness) work(c *scenarios.Client, client *Client) {
	c.Each(func(int) { x.perform(c.Process, client, drawOp(c.Rand("op")), 6) })
	c.AwaitHeal()
	x.readAll(c.Process, client)
}

func ledgerWorld(w *sim.World) scenarios.Setup {
	x := newWitness(w)
	return x.setup(addGroup(w, x.applied, "a", "b", "c"))
}

func (x *witness) setup(g *group) scenarios.Setup {
	return scenarios.Setup{
		Workload: scenarios.Workload{Client: func(c *scenarios.Client) {
			x.work(c, &Client{Caller: c, ID: fmt.Sprint("c", c.Number), Members: g.ids})
		}},
		Check:   x.check,
		CatchUp: []*scenarios.Replicas{g.log},
	}
}

func TestLedger(t *testing.T) { simtest.Run(t, 100, ledgerWorld) }
