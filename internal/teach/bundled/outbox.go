package bundled

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/outbox"
	"seedbed.example/protocols/outbox/bank"
	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
)

// Outbox returns the scenario of banks that transfer money to each other through a broker.
func Outbox() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "outbox",
		Summary:  "services with a transactional outbox and inbox over an at-least-once broker: each message takes effect exactly once",
		Checkers: []string{"effects", "conservation", "liveness"},
		Parameters: append(cluster.ClientParameters(runner.Nodes(3, 3, 9), 3, 40),
			runner.OneOf("tuning", "prefetch, timeouts and log compaction: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes: outbox.Mistakes().Mistakes(),
		Build:    buildOutbox,
	})
}

// deposit is the initial amount of each bank.
const deposit = 100

// outboxCluster is the cluster of one run: the broker is node 1, the others are banks.
type outboxCluster struct {
	world    *sim.World
	broker   sim.NodeID
	banks    []sim.NodeID
	answered []string        // transfers that were acknowledged as done
	refused  map[string]bool // transfers that were refused
}

func buildOutbox(w *sim.World, values runner.Values, planted string) runner.Setup {
	c := &outboxCluster{world: w, refused: make(map[string]bool)}
	rules := outbox.Correct()
	cluster.Plant(w, outbox.Mistakes(), planted, rules)
	c.addServers(values, rules)
	timeouts, retries := cluster.ClientTimeouts(w, values)
	return runner.Setup{
		Workload:     runner.Workload{Client: func(p *runner.Client) { c.client(p, timeouts, retries) }},
		Kinds:        outbox.Kinds(),
		Points:       outbox.Points(),
		Alternatives: outbox.Alternatives(),
		Core:         1 + len(c.banks), // each bank has accounts that no other has
		Check:        c.check,
		Done:         func() bool { return undelivered(w, c.broker, c.banks) == 0 },
	}
}

func (c *outboxCluster) addServers(values runner.Values, rules *outbox.Rules) {
	c.broker = 1
	broker, options := tuneOutbox(c.world, values)
	options.Broker, options.Rules = c.broker, rules
	for id := c.broker + 1; len(c.banks) < values.Int("nodes")-1; id++ {
		c.banks = append(c.banks, id)
		broker.Bindings = append(broker.Bindings, outbox.Binding{Topic: bank.Topic(id), Consumer: id})
	}
	c.world.AddNode("broker", func() sim.Node { return outbox.NewBroker(broker) })
	for i := range c.banks {
		c.world.AddNode(fmt.Sprintf("bank %d", i+1), func() sim.Node { return bank.New(deposit, options) })
	}
}

// tuneOutbox draws the options of a broker and its services.
func tuneOutbox(w *sim.World, values runner.Values) (outbox.BrokerOptions, outbox.Options) {
	draw := cluster.Tuning(w, values, "outbox")
	broker := outbox.BrokerOptions{
		Prefetch:   []int{4, 1, 16}[draw.N(3)],
		Redelivery: []time.Duration{30, 5, 100}[draw.N(3)] * time.Millisecond,
		Compacts:   []int{64, 8}[draw.N(2)],
	}
	return broker, outbox.Options{Compacts: []int{64, 8}[draw.N(2)]}
}

// client sends its transfers to banks and, after the faults have ended, reads one balance.
func (c *outboxCluster) client(p *runner.Client, timeouts rpc.Timeouts, retries int) {
	to := make(map[sim.NodeID]*rpc.Client[sim.Message])
	for _, id := range c.banks {
		to[id] = rpc.NewClient[sim.Message](p.Process, []sim.NodeID{id}, nil)
		to[id].Timeouts = timeouts
	}
	p.Each(func(i int) {
		draw := p.Rand("transfer").Shrinkable()
		banks := uint64(len(c.banks))
		from, other, amount := draw.N(banks), draw.N(banks-1), draw.N(10)
		if amount == 0 {
			return
		}
		transfer := &bank.Transfer{
			ID: fmt.Sprintf("%d.%d", p.Number, i+1), To: c.banks[(from+1+other)%banks], Amount: int64(amount),
		}
		for range 1 + retries {
			op := p.Invoke(transfer)
			answer, err := to[c.banks[from]].Ask(transfer, to[c.banks[from]].Begin())
			if err != nil {
				op.Unknown()
				continue
			}
			if op.OK(answer); answer.(*bank.Transferred).Done {
				c.answered = append(c.answered, transfer.ID)
			} else {
				c.refused[transfer.ID] = true
			}
			return
		}
	})
	p.AwaitHeal()
	first := to[c.banks[0]]
	op := p.Invoke(&bank.Read{})
	for {
		if answer, err := first.Ask(&bank.Read{}, first.Begin()); err == nil {
			op.OK(answer)
			break
		}
	}
	awaitQuiet(p, func() (int, int) { return 0, undelivered(c.world, c.broker, c.banks) })
}

// check compares the books of the banks after all messages were delivered: each debit has
// one credit, no refused transfer has any, and the total is unchanged.
func (c *outboxCluster) check() (checkers.Verdict, []checkers.Violation) {
	committed := slices.Clone(c.answered)
	var effects []checkers.Effect
	reading := checkers.Reading{When: "when all was delivered"}
	for _, id := range c.banks {
		name, books := c.world.Name(id), c.world.Node(id).(*bank.Bank).Books
		committed = slices.AppendSeq(committed, maps.Keys(books.Debited))
		for _, entry := range books.Credits {
			effects = append(effects, checkers.Effect{Intent: entry.ID, Where: name})
		}
		reading.Parts = append(reading.Parts, checkers.Part{Name: name, Amount: books.Amount})
	}
	committed = slices.DeleteFunc(committed, func(id string) bool { return c.refused[id] })
	slices.Sort(committed)
	c.world.Examined("debits and answers were compared with the credits", len(committed))
	found := checkers.Effects(committed, nil, effects)
	callThem("transfer", found)
	reword(found, "lost effect", func(v checkers.Violation) string {
		return fmt.Sprintf("transfer %s was debited at one bank, but never credited at the other", v.About)
	})
	reword(found, "doubled effect", func(v checkers.Violation) string {
		return fmt.Sprintf("transfer %s took effect twice: it was debited once, but credited again", v.About)
	})
	found = append(found, checkers.Conserved(int64(deposit*len(c.banks)), []checkers.Reading{reading})...)
	return checkers.VerdictOf(found)
}
