package saga

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/teach/course/outage"
	"seedbed.example/internal/teach/course/wrongclocks"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
	everything := []string{"crash", "point", "crashloop", "powerloss", "loss", "duplicate", "delay", "reorder", "clog", "isolate", "oneway", "partition"}
	for _, world := range []struct {
		name   string
		faults []string
	}{
		{"no fault", nil},
		{"lamps are sold out instead of chairs", nil},
		{"messages get lost", []string{"loss"}},
		{"messages are late", []string{"delay", "reorder", "clog"}},
		{"servers crash", []string{"crash", "point"}},
		{"servers are cut off", []string{"isolate", "oneway", "partition"}},
		{"everything", everything},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 1000, func(w *sim.World) scenarios.Setup {
				if world.name == "lamps are sold out instead of chairs" {
					return setup(w, nil, "chair")
				}
				return setup(w, world.faults, "lamp")
			})
		})
	}
	t.Run("prompt answers when nothing fails", func(t *testing.T) { // so that waiting out the faults is no solution
		simtest.Run(t, 50, func(w *sim.World) scenarios.Setup {
			s := setup(w, nil, "lamp")
			s.Workload.Clients = 1
			s.Check = func() (checkers.Verdict, []checkers.Violation) {
				promised := checkers.Objective{PerMille: 900, Within: time.Second}
				return checkers.VerdictOf(checkers.Objectives(w.History(), promised))
			}
			return s
		})
	})
	t.Run("a long outage", func(t *testing.T) {
		simtest.Run(t, 1, func(w *sim.World) scenarios.Setup { return outageWorld(w, false) })
	})
	t.Run("a long outage at any moment", func(t *testing.T) {
		simtest.Run(t, 100, func(w *sim.World) scenarios.Setup { return outageWorld(w, true) })
	})
	t.Run("faults at the worst moments", func(t *testing.T) {
		simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
			s := setup(w, everything, "lamp")
			s.Faults = "mix"
			return s
		})
	})
	t.Run("all wall clocks are wrong", func(t *testing.T) {
		simtest.Run(t, 200, func(w *sim.World) scenarios.Setup {
			return wrongclocks.WithWrongClocks(w, setup(w, everything, "lamp"))
		})
	})
}

// left is what there is in the beginning. Lamps or chairs can be sold, and nobody has the money for a piano.
func left(sold string) map[string]int { return map[string]int{"money": 1000, sold: 100, "piano": 1} }

var items = []Order{{Item: "lamp", Price: 20}, {Item: "chair", Price: 50}, {Item: "lamp", Price: 20}, {Item: "piano", Price: 5000}}

func setup(w *sim.World, kinds []string, sold string) scenarios.Setup {
	slow := w.BaseDisk() // so that servers often crash in the middle of an order
	slow.SyncLatency.Min = 5 * time.Millisecond
	w.SetBaseDisk(slow)
	const shop, payment, stock = 1, 2, 3
	w.Serve("shop", func(p *sim.Process) { (&Shop{Process: p, Payment: payment, Stock: stock}).Run() })
	w.AddNode("payment", func() sim.Node { return &Service{Left: left(sold)} })
	w.AddNode("stock", func() sim.Node { return &Service{Left: left(sold)} })
	s := scenarios.Setup{
		Faults: "chaos", Without: faults.KindsExcept(kinds...), Core: 3, Span: 2 * time.Second,
		Workload: scenarios.Workload{Clients: 2, Operations: 12, Client: func(c *scenarios.Client) {
			c.Each(func(i int) {
				order := items[c.Rand("item").N(uint64(len(items)))]
				order.ID = fmt.Sprintf("%d.%d", c.Number, i+1)
				op := c.Invoke(order)
				if _, err := c.Call(shop, order, 200*time.Millisecond); err != nil {
					op.Unknown() // the customer goes away
				} else {
					op.OK(accepted{})
				}
			})
			c.AwaitHeal()
			c.Sleep(5 * time.Second)
		}},
		Check: func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf(judge(w.History(), w.Node(payment).(*Service), w.Node(stock).(*Service), sold))
		},
	}
	if kinds == nil {
		s.Faults = "calm"
	}
	return s
}

// outageWorld cuts the shop off from both services for a long time: before an order, or at any step of it.
func outageWorld(w *sim.World, anyMoment bool) scenarios.Setup {
	const shop, payment, stock = 1, 2, 3
	check := setup(w, nil, "lamp").Check
	o := &outage.Outage{World: w, Node: shop, Peers: []sim.NodeID{payment, stock}, Events: 100_000}
	if anyMoment {
		o.Events = 5000 // since there are many runs
	}
	o.Overdue = func() {
		_, found := check()
		if len(found) > 0 {
			w.ViolateAbout(found[0].About, "orders", "gave up", "the shop gave up: %s.\nThat is long after %v.\n"+
				"No answer is not a refusal, and an outage can be longer than any limit. Ask again until the service "+
				"answers.", found[0].Message, o)
		}
	}
	s := o.Setup(1, func(c *scenarios.Client) {
		order, begins := items[0], time.Duration(0)
		if anyMoment {
			order = items[c.Rand("item").N(uint64(len(items)))]
			begins = c.Rand("outage").Between(0, 40*time.Millisecond)
		}
		order.ID = "1.1"
		w.At(w.Now()+begins, o.Begin)
		op := c.Invoke(order)
		if _, err := c.Call(shop, order, 200*time.Millisecond); err != nil {
			op.Unknown()
		} else {
			op.OK(accepted{})
		}
		// The shop may wait long between its tries, so the customer looks again and again.
		pause := 5 * time.Second
		for settled := false; !settled; pause *= 2 {
			lasted := o.Lasts()
			c.Sleep(pause)
			_, found := check()
			settled = !lasted && !o.Lasts() && len(found) == 0
		}
	})
	s.Check = check
	return s
}

// judge finds an order that is neither carried out nor without effect.
func judge(h *history.History, payment, stock *Service, sold string) (found []checkers.Violation) {
	for _, op := range h.Operations() {
		order := op.Input.(Order)
		paid, reserved, wrong := payment.Has(order.ID), stock.Has(order.ID), ""
		switch {
		case paid && !reserved:
			wrong = fmt.Sprintf("order %s is paid, but no %s is reserved", order.ID, order.Item)
		case reserved && !paid:
			wrong = fmt.Sprintf("a %s is reserved for order %s, but it is not paid", order.Item, order.ID)
		case !paid && op.Outcome == history.OK && order.Item == sold:
			wrong = fmt.Sprintf("order %s was accepted, and there are %ss and money, but it is neither paid nor reserved",
				order.ID, sold)
		case !paid && op.Outcome == history.OK && !worldRefused(payment, order) && !worldRefused(stock, order):
			wrong = fmt.Sprintf("order %s was accepted, and no service has refused it, but it is not carried out", order.ID)
		case paid && payment.Orders[order.ID].Amount != order.Price:
			wrong = fmt.Sprintf("order %s costs %d, but %d was charged",
				order.ID, order.Price, payment.Orders[order.ID].Amount)
		case reserved && stock.Orders[order.ID].What != order.Item:
			wrong = fmt.Sprintf("order %s is for a %s, but a %s is reserved",
				order.ID, order.Item, stock.Orders[order.ID].What)
		case paid && order.Item != sold:
			wrong = fmt.Sprintf("order %s is carried out, but nobody can have bought a %s", order.ID, order.Item)
		default:
			continue
		}
		return []checkers.Violation{{Checker: "orders", Message: wrong, About: order.ID}}
	}
	return nil
}

// worldRefused reports whether a service has refused an order.
func worldRefused(s *Service, order Order) bool {
	taken := s.Orders[order.ID]
	return taken != nil && taken.Refused
}
