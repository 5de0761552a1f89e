package bundled

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/outbox"
	"seedbed.example/protocols/rpc"
	"seedbed.example/protocols/saga"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Saga returns the scenario of orders that three services carry out as sagas.
func Saga() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "saga",
		Summary:  "orders as sagas over stock, payment and shipping: each is completed or compensated",
		Checkers: []string{"compensation", "conservation", "effects", "always", "liveness"},
		Parameters: append(cluster.ClientParameters(runner.Nodes(6, 5, 13), 3, 12),
			runner.OneOf("tuning", "timeouts, prefetch and log compaction: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes: saga.Mistakes().Mistakes(),
		Build:    buildSaga,
	})
}

// sagaCluster is the cluster of one run: the broker is node 1, then come the services, and
// the others are orchestrators.
type sagaCluster struct {
	world         *sim.World
	broker        sim.NodeID
	services      []sim.NodeID
	orchestrators []sim.NodeID
	initial       map[string]map[string]int64 // initial amounts, by service and place
	sagas         map[sim.NodeID]*saga.Sagas  // by orchestrator
	placed        []string                    // every order that a customer has sent
	accepted      []string                    // orders that an orchestrator has acknowledged
}

func buildSaga(w *sim.World, values runner.Values, planted string) runner.Setup {
	c := &sagaCluster{world: w, sagas: make(map[sim.NodeID]*saga.Sagas)}
	rules := saga.Correct()
	cluster.Plant(w, saga.Mistakes(), planted, rules)
	c.setInitialAmounts(values.Int("operations"))
	c.addServers(values, rules)
	timeouts, retries := cluster.ClientTimeouts(w, values)
	return runner.Setup{
		Workload:     runner.Workload{Client: func(p *runner.Client) { c.customer(p, timeouts, retries) }},
		Kinds:        outbox.Kinds(),
		Points:       outbox.Points(),
		Alternatives: outbox.Alternatives(),
		Core:         values.Int("nodes"), // each has data that no other has
		Check:        c.check,
		Done:         func() bool { sagas, messages := c.left(); return sagas+messages == 0 },
	}
}

// The parts of an order.
var (
	items     = []string{"lamp", "chair"}
	customers = []string{"a", "b", "c"}
	couriers  = []string{"van", "bike"}
)

// setInitialAmounts sets the initial amounts so low that some orders must be refused: customer c has
// only the money from sales.
func (c *sagaCluster) setInitialAmounts(orders int) {
	few, fewer := int64(1+orders/3), int64(1+orders/6)
	c.initial = map[string]map[string]int64{
		"stock":    {"lamp": few, "chair": fewer},
		"payment":  {"a": 20, "b": 10, "c": 0},
		"shipping": {"van": few, "bike": fewer},
	}
}

func (c *sagaCluster) addServers(values runner.Values, rules *saga.Rules) {
	broker, options := tuneOutbox(c.world, values)
	c.broker = 1
	for id := c.broker + 1; len(c.services) < len(saga.Services()); id++ {
		c.services = append(c.services, id)
	}
	for id := c.services[len(c.services)-1] + 1; int(id) <= values.Int("nodes"); id++ {
		c.orchestrators = append(c.orchestrators, id)
	}
	broker.Bindings = saga.Bindings(c.services, c.orchestrators)
	options.Broker = c.broker
	c.world.AddNode("broker", func() sim.Node { return outbox.NewBroker(broker) })
	for _, name := range saga.Services() {
		c.world.AddNode(name, func() sim.Node { return saga.NewParticipant(name, c.initial[name], rules, options) })
	}
	timeout := tuneSaga(c.world, values)
	for i, id := range c.orchestrators {
		c.world.Serve(fmt.Sprintf("orchestrator %d", i+1), saga.Orchestrator(saga.Options{
			Options: options, Saga: rules, Timeout: timeout,
			Watch: func(s *saga.Sagas) { c.sagas[id] = s },
		}))
	}
}

// tuneSaga draws the timeout of a step.
func tuneSaga(w *sim.World, values runner.Values) time.Duration {
	return []time.Duration{300, 50, 10}[cluster.Tuning(w, values, "saga").N(3)] * time.Millisecond
}

// customer places its orders and, after the faults have ended, reads the status of each until
// it is final.
func (c *sagaCluster) customer(p *runner.Client, timeouts rpc.Timeouts, retries int) {
	orchestrator := c.orchestrators[(p.Number-1)%len(c.orchestrators)]
	client := rpc.NewClient[*saga.Answer](p.Process, []sim.NodeID{orchestrator}, nil)
	client.Timeouts = timeouts
	var mine []string
	p.Each(func(i int) {
		place, ok := drawOrder(p.Rand("order").Shrinkable(), fmt.Sprintf("%d.%d", p.Number, i+1))
		if !ok {
			return
		}
		mine, c.placed = append(mine, place.ID), append(c.placed, place.ID)
		for range 1 + retries {
			op := p.Invoke(place)
			if answer, err := client.Ask(place, client.Begin()); err == nil {
				op.OK(answer)
				c.accepted = append(c.accepted, place.ID)
				return
			}
			op.Unknown()
		}
	})
	p.AwaitHeal()
	for _, id := range mine {
		op := p.Invoke(&saga.Read{ID: id})
		for {
			if answer, err := client.Ask(&saga.Read{ID: id}, client.Begin()); err == nil && answer.Status != saga.Pending {
				op.OK(answer)
				break
			}
			p.Sleep(20 * time.Millisecond)
		}
	}
	awaitQuiet(p, c.left)
}

// drawOrder draws an order, or none.
func drawOrder(draw *choice.Stream, id string) (place *saga.Place, ok bool) {
	n := uint64(len(customers))
	price, buyer, seller := draw.N(16), draw.N(n), draw.N(n-1)
	return &saga.Place{Order: saga.Order{
		ID: id, Item: items[draw.N(uint64(len(items)))], Courier: couriers[draw.N(uint64(len(couriers)))],
		Price: int64(price), Buyer: customers[buyer], Seller: customers[(buyer+1+seller)%n],
	}}, price > 0
}

// left returns how many sagas have not ended, and how many messages are not delivered. It counts
// those of a server that is down as one.
func (c *sagaCluster) left() (sagas, messages int) {
	for _, id := range c.orchestrators {
		if c.world.Up(id) && c.sagas[id] != nil {
			sagas += c.sagas[id].Left()
		} else {
			sagas++
		}
	}
	return sagas, undelivered(c.world, c.broker, c.services)
}

// check compares what the servers have recorded after all sagas have ended.
func (c *sagaCluster) check() (checkers.Verdict, []checkers.Violation) {
	declared := c.declared()
	c.world.Examined("sagas were compared with the records of the services", len(declared))
	found := checkers.AllOrCompensated(declared, c.records())
	reword(found, "half done", c.describeHalfDone)
	reword(found, "compensated without cause", func(v checkers.Violation) string {
		return strings.NewReplacer(`saga "`, "order ", `"`, "", "was not done", "had no step to undo").Replace(v.Message)
	})
	for i, name := range saga.Services() {
		total, reading := c.reading(i, name)
		found = append(found, checkers.Conserved(total, []checkers.Reading{reading})...)
	}
	found = append(found, checkers.Effects(c.expectedEffects(), nil, c.effects())...)
	return checkers.VerdictOf(found)
}

// describeHalfDone says which services have kept their step of an order, and which have not.
func (c *sagaCluster) describeHalfDone(v checkers.Violation) string {
	var kept, others []string
	for i, name := range saga.Services() {
		if slices.Contains(c.participant(i).Ledger.Executed(), v.About) {
			kept = append(kept, name)
		} else {
			others = append(others, name)
		}
	}
	if len(kept) == 0 || len(others) == 0 { // the journals say more than the final state
		return v.Message
	}
	return fmt.Sprintf("order %s was neither completed nor undone: it stays done at %s, but not at %s",
		v.About, sketch.And(kept), sketch.And(others))
}

// participant returns a service.
func (c *sagaCluster) participant(i int) *saga.Participant {
	return c.world.Node(c.services[i]).(*saga.Participant)
}

// declared returns every order that was sent, known to an orchestrator or not.
func (c *sagaCluster) declared() (all []checkers.Saga) {
	for _, id := range c.placed {
		all = append(all, checkers.Saga{ID: id, Steps: saga.Services()})
	}
	return all
}

// records returns the steps that services have done and compensated.
func (c *sagaCluster) records() (all []checkers.SagaRecord) {
	for i, name := range saga.Services() {
		for _, e := range c.participant(i).Ledger.Journal {
			all = append(all, checkers.SagaRecord{Saga: e.Saga, Step: name, Compensated: e.Compensated})
		}
	}
	return all
}

// reading returns the amounts of a service by place, and their initial total.
func (c *sagaCluster) reading(i int, name string) (total int64, r checkers.Reading) {
	ledger := c.participant(i).Ledger
	r.When = "at the end, " + name
	for _, place := range slices.Sorted(maps.Keys(ledger.Accounts)) {
		total += c.initial[name][place]
		r.Parts = append(r.Parts, checkers.Part{Name: place, Amount: ledger.Accounts[place]})
	}
	r.Parts = append(r.Parts, checkers.Part{Name: "held", Amount: ledger.Held()})
	return total, r
}

// expectedEffects returns the effects that must have happened exactly once: the end of each accepted
// order, and every step of each shipped one.
func (c *sagaCluster) expectedEffects() (intents []string) {
	for _, id := range c.accepted {
		intents = append(intents, "the end of order "+id)
	}
	c.eachSaga(func(s *saga.Saga) {
		intents = append(intents, "the end of order "+s.ID)
		if s.Status() == saga.Shipped {
			for _, name := range saga.Services() {
				intents = append(intents, name+" of order "+s.ID)
			}
		}
	})
	return intents
}

// effects returns the effects that have happened.
func (c *sagaCluster) effects() (all []checkers.Effect) {
	c.eachSaga(func(s *saga.Saga) {
		if s.Ended() {
			all = append(all, checkers.Effect{Intent: "the end of order " + s.ID, Where: "its orchestrator"})
		}
	})
	for i, name := range saga.Services() {
		for _, id := range c.participant(i).Ledger.Executed() {
			all = append(all, checkers.Effect{Intent: name + " of order " + id, Where: name})
		}
	}
	return all
}

func (c *sagaCluster) eachSaga(f func(*saga.Saga)) {
	for _, id := range c.orchestrators {
		for _, s := range c.sagas[id].All() {
			f(s)
		}
	}
}
