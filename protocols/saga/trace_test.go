package saga_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/protocols/outbox"
	"seedbed.example/protocols/saga"
	"seedbed.example/sim"
)

// A trace runs the commands of a file under testdata, which shows one part of
// the protocol. In addition to the commands of [protocoltest.Cluster.Command]
// there are:
//
//	shop       starts a broker, server 1, the services stock, payment and shipping,
//	           servers 2 to 4, and two orchestrators, 5 and 6. Option: mistake=ID
//	place S ID ITEM SELLER BUYER PRICE COURIER
//	           a customer places an order with orchestrator S
//	read S ID  a customer asks orchestrator S for the status of an order
//	state      prints the accounts of each service
type trace struct{ *protocoltest.Cluster }

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	words := protocoltest.Args(d)
	server := func() sim.NodeID { return protocoltest.Number[sim.NodeID](t, words[0]) }
	switch d.Cmd {
	case "shop":
		return s.start(t, d)
	case "place":
		return s.OutputAndAnswer(s.Call(server(), &saga.Place{Order: saga.Order{
			ID: words[1], Item: words[2], Seller: words[3], Buyer: words[4], Price: protocoltest.Number[int64](t, words[5]), Courier: words[6],
		}}))
	case "read":
		return s.OutputAndAnswer(s.Call(server(), &saga.Read{ID: words[1]}))
	case "state":
		return s.state()
	default:
		return s.Command(t, d)
	}
}

// initial has the initial accounts of the services.
var initial = map[string]map[string]int64{
	"stock":    {"lamp": 1, "chair": 2},
	"payment":  {"a": 20, "b": 10, "c": 0},
	"shipping": {"van": 3, "bike": 0},
}

func (s *trace) start(t *testing.T, d *datadriven.TestData) string {
	s.Cluster = protocoltest.NewCluster(sim.NewWorld(sim.Options{Record: true}), 6)
	s.ShowNames()
	addShop(s.World, protocoltest.Plant(t, d, saga.Mistakes(), saga.Correct()), initial)
	s.RunFor(0)
	return s.Output()
}

// addShop adds a broker, the services and two orchestrators, servers 1 to 6.
func addShop(w *sim.World, rules *saga.Rules, initial map[string]map[string]int64) {
	options := outbox.Options{Broker: 1}
	bindings := saga.Bindings([]sim.NodeID{2, 3, 4}, []sim.NodeID{5, 6})
	w.AddNode("broker", func() sim.Node { return outbox.NewBroker(outbox.BrokerOptions{Bindings: bindings}) })
	for _, name := range saga.Services() {
		w.AddNode(name, func() sim.Node { return saga.NewParticipant(name, initial[name], rules, options) })
	}
	for i := range 2 {
		w.Serve(fmt.Sprintf("orchestrator %d", i+5), saga.Orchestrator(saga.Options{Options: options, Saga: rules}))
	}
}

func (s *trace) state() string {
	var b strings.Builder
	for i, name := range saga.Services() {
		node, up := s.Node(sim.NodeID(i + 2)).(*saga.Participant)
		if !up {
			fmt.Fprintf(&b, "%s: down\n", name)
			continue
		}
		fmt.Fprintf(&b, "%s:", name)
		for _, account := range slices.Sorted(maps.Keys(node.Ledger.Accounts)) {
			fmt.Fprintf(&b, " %s %d,", account, node.Ledger.Accounts[account])
		}
		fmt.Fprintf(&b, " held %d\n", node.Ledger.Held())
	}
	return b.String()
}
