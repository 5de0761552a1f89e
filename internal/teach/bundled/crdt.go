package bundled

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/crdt"
	"seedbed.example/sim"
)

// CRDT returns the scenario of a document whose replicas are changed while they are cut off from
// each other.
func CRDT() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "crdt",
		Summary:  "counters, sets and registers that replicas change without asking each other (CRDTs): they converge, nothing is lost or counted twice",
		Checkers: []string{"convergence", "conservation", "effects", "liveness"},
		Parameters: append(cluster.ClientParameters(runner.Nodes(3, 1, 9), 5, 100),
			runner.OneOf("tuning", "interval of messages between replicas and timeout of clients: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes: crdt.Mistakes().Mistakes(),
		Build:    buildCRDT,
	})
}

// crdtCluster is the cluster of one run, with what the answers to clients promise.
type crdtCluster struct {
	world        *sim.World
	rules        *crdt.Rules
	replicas     []sim.NodeID
	busy         int // clients that have not finished their updates
	views, votes int64
	added        map[crdt.Tag]crdt.Update // additions to tags, and texts
	replaced     map[crdt.Tag]bool        // those that others have removed
	title        crdt.Update              // the last one
	stamp        crdt.Stamp               // of title
}

func buildCRDT(w *sim.World, values runner.Values, planted string) runner.Setup {
	c := &crdtCluster{
		world: w, rules: crdt.Correct(), replicas: cluster.ServerIDs(values), busy: values.Int("clients"),
		added: make(map[crdt.Tag]crdt.Update), replaced: make(map[crdt.Tag]bool),
	}
	cluster.Plant(w, crdt.Mistakes(), planted, c.rules)
	draw := cluster.Tuning(w, values, "crdt")
	options := crdt.Options{
		Replicas: c.replicas, Rules: c.rules,
		Gossip: []time.Duration{50, 10, 200}[draw.N(3)] * time.Millisecond,
		Invariants: crdt.NewInvariants(c.rules, func(object, property, message string) {
			w.ViolateAbout(object, "convergence", property, "%s", message)
		}),
	}
	timeout := []time.Duration{100, 20}[draw.N(2)] * time.Millisecond
	cluster.AddServers(w, c.replicas, func() sim.Node { return crdt.New(options) })
	return runner.Setup{
		Workload: runner.Workload{Client: func(p *runner.Client) {
			c.client(p, crdt.NewClient(p.Process, c.replicas[(p.Number-1)%len(c.replicas)], timeout))
		}},
		Kinds:  []string{"Gossip"},
		Points: crdt.Points(),
		Core:   len(c.replicas), // each client needs its replica
		Check:  c.check,
	}
}

// client sends its updates to one replica. Then it waits until all replicas are the same, for ten
// seconds at most.
func (c *crdtCluster) client(p *runner.Client, client *crdt.Client) {
	const pause, limit = 50 * time.Millisecond, 10 * time.Second
	p.Each(func(i int) {
		u := drawUpdate(p, i)
		op := p.Invoke(u)
		answer := client.Update(u)
		op.OK(answer)
		c.expect(u, answer)
	})
	c.busy--
	p.AwaitHeal()
	for c.busy > 0 {
		p.Sleep(pause)
	}
	for end := p.Elapsed() + limit; len(checkers.Converged(c.states())) > 0 && p.Elapsed() < end; {
		p.Sleep(pause)
	}
}

// drawUpdate draws the i-th update of a client.
func drawUpdate(p *runner.Client, i int) crdt.Update {
	draw := p.Rand("update").Shrinkable()
	u := crdt.Update{Object: []string{"title", "tags", "votes", "text", "views"}[draw.N(5)]}
	switch u.Object {
	case "views":
		u.Amount = 1 + int64(draw.N(3))
	case "votes":
		u.Amount = []int64{1, -1}[draw.N(2)]
	case "tags":
		u.Amount, u.Value = []int64{1, -1}[draw.N(2)], []string{"red", "green"}[draw.N(2)]
	default:
		u.Value = fmt.Sprintf("%d.%d", p.Number, i+1)
	}
	return u
}

// expect adds an update that was answered to what the document must contain at the end.
func (c *crdtCluster) expect(u crdt.Update, answer crdt.Answer) {
	switch u.Object {
	case "views":
		c.views += u.Amount
	case "votes":
		c.votes += u.Amount
	case "title":
		if answer.Stamp.Compare(c.stamp) > 0 {
			c.title, c.stamp = u, answer.Stamp
		}
	default:
		if u.Amount >= 0 {
			c.added[answer.Tag] = u
		}
	}
	for _, tag := range answer.Replaced {
		c.replaced[tag] = true
	}
}

// document returns the document of a replica, which is empty while the replica is down.
func (c *crdtCluster) document(id sim.NodeID) (d crdt.Document) {
	if r, up := c.world.Node(id).(*crdt.Replica); up {
		d = r.Document()
	}
	return d
}

// states returns the values that each replica has, and which updates it has received.
func (c *crdtCluster) states() (all []checkers.Replica) {
	for _, id := range c.replicas {
		d := c.document(id)
		values := d.Values(c.rules)
		values["updates"] = fmt.Sprint(d.Updates)
		all = append(all, checkers.Replica{Name: c.world.Name(id), State: values})
	}
	return all
}

// check compares the replicas with each other, and one of them with the answers to clients.
func (c *crdtCluster) check() (checkers.Verdict, []checkers.Violation) {
	d, at := c.document(c.replicas[0]), c.world.Name(c.replicas[0])
	found := checkers.Converged(c.states())
	found = append(found, checkers.Conserved(c.views, []checkers.Reading{{
		When: "views at the end", Parts: []checkers.Part{{Name: "additions", Amount: int64(d.Views.Value())}},
	}})...)
	found = append(found, checkers.Conserved(c.votes, []checkers.Reading{{
		When: "votes at the end", Parts: []checkers.Part{{Name: "additions", Amount: int64(d.Votes.Added.Value())}, {Name: "subtractions", Amount: -int64(d.Votes.Subtracted.Value())}},
	}})...)
	var expected []string
	for _, tag := range slices.Sorted(maps.Keys(c.added)) {
		if !c.replaced[tag] {
			expected = append(expected, c.describe(tag))
		}
	}
	var effects []checkers.Effect
	for _, tag := range slices.Concat(d.Tags.Tags(c.rules), slices.Sorted(maps.Keys(d.Text))) {
		effects = append(effects, checkers.Effect{Intent: c.describe(tag), Where: at})
	}
	if last := "last title: " + c.title.Value; c.title.Value != "" {
		expected = append(expected, last)
		if d.Title.Value == c.title.Value {
			effects = append(effects, checkers.Effect{Intent: last, Where: at})
		}
	}
	c.world.Examined("operations were compared with the document at the end", c.world.History().Len())
	wrong := checkers.Effects(expected, nil, effects)
	reword(wrong, "lost effect", func(v checkers.Violation) string {
		return fmt.Sprintf("the update %q is missing at the end, although no other update had seen and replaced it", v.About)
	})
	return checkers.VerdictOf(append(found, wrong...))
}

// describe returns an update of tags or text with its tag.
func (c *crdtCluster) describe(tag crdt.Tag) string { return fmt.Sprintf("%v (%s)", c.added[tag], tag) }
