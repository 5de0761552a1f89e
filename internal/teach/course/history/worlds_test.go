package history

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/models"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// A world makes histories: each client reads or writes a register a few times, in a simulation.
type world struct {
	name     string
	clients  []string // what each does: r is a read, w a write, ? any of them, and . nothing for a while
	lost     bool     // some writes are not answered
	repeated bool     // some values are written again
}

func TestWorlds(t *testing.T) {
	from, _ := strconv.ParseUint(os.Getenv("SEEDBED_FROM"), 10, 64) // 0 if it is not set
	for _, world := range []world{
		{name: "one client", clients: []string{"?????"}},
		{name: "one read during writes", clients: []string{"www", "...r"}},
		{name: "more reads during writes", clients: []string{"www", "rr", "r"}},
		{name: "two clients write", clients: []string{"ww", "ww", "rr"}},
		{name: "writes without an answer", clients: []string{"ww", "ww", "rr"}, lost: true},
		{name: "everything", clients: []string{"??", "??", "?", ".r"}, lost: true, repeated: true},
	} {
		t.Run(world.name, func(t *testing.T) {
			const enoughFailures = 50 // to find a small one
			seeds := 5000
			if testing.Short() {
				seeds /= 10
			}
			var smallest []Operation
			linearizable, failed, example := 0, 0, choice.Seed(0)
			for seed := choice.Seed(from); uint64(seed)-from < uint64(seeds) && failed < enoughFailures; seed++ {
				h := world.run(seed)
				right, _ := judge(h)
				if right {
					linearizable++
				}
				if answer, panicked := learnersAnswer(h); answer == right && panicked == nil {
					continue
				}
				failed++
				if h = shrink(h); smallest == nil || len(h) < len(smallest) {
					smallest, example = h, seed
				}
			}
			if failed > 0 {
				t.Fatalf("seed %d failed\n%s", example, report(smallest))
			}
			if linearizable < seeds/20 || linearizable > seeds*19/20 {
				t.Errorf("%d of %d histories are linearizable: want both kinds", linearizable, seeds)
			}
			t.Logf("%d seeds hold: %d of their histories are linearizable", seeds, linearizable)
		})
	}
}

// run returns the history of one simulation. In three of four the register is broken.
func (w world) run(seed choice.Seed) []Operation {
	s := scenarios.NewWorld(sim.Options{Choices: seed})
	defer s.Close()
	s.Network().SetLatency(network.Uniform(time.Millisecond, 5*time.Millisecond))
	server := s.AddNode("register", func() sim.Node { return &register{broken: seed%4 != 0} })
	written := 0
	for i, script := range w.clients {
		s.Go(fmt.Sprint("client ", i+1), func(p *sim.Process) {
			for _, f := range script {
				p.Sleep(p.Rand("pause").Between(0, 15*time.Millisecond))
				if f == '.' {
					continue
				}
				if f == 'r' || f == '?' && p.Rand("function").N(2) == 0 {
					op := p.Invoke(history.Input{F: history.Read})
					answer, _ := p.Call(server, history.Input{F: history.Read}, time.Minute)
					op.OK(answer)
					continue
				}
				if written == 0 || !w.repeated || p.Rand("repeated").N(2) == 0 {
					written++
				}
				in := history.Input{F: history.Write, Value: string(rune('a' - 1 + written))}
				op := p.Invoke(in)
				switch {
				case !w.lost || p.Rand("lost").N(2) == 0:
					answer, _ := p.Call(server, in, time.Minute)
					op.OK(answer)
				case p.Rand("arrives").N(2) == 0:
					p.Send(server, in)
				}
			}
		})
	}
	s.RunFor(time.Second)
	var operations []Operation
	for _, op := range s.History().Operations() {
		in := op.Input.(history.Input)
		o := Operation{Client: op.Client, Write: in.F == history.Write, Value: in.Value, Call: int(op.Invoked)}
		if op.Outcome == history.OK {
			o.Return = int(op.Returned)
		}
		if !o.Write {
			o.Value = op.Output.(history.Output).Value
		}
		operations = append(operations, o)
	}
	return operations
}

// A register keeps a value, and a copy of it. If it is broken, some reads return the copy, which is late.
type register struct {
	env         sim.Env
	value, copy string
	broken      bool
}

func (r *register) Start(env sim.Env) { r.env = env }

func (r *register) Receive(from sim.NodeID, m sim.Message) {
	in := m.(history.Input)
	if in.F == history.Write {
		r.value = in.Value
		r.env.After(r.env.Rand("copy").Between(0, 50*time.Millisecond), func() { r.copy = in.Value })
		r.env.After(r.env.Rand("answer").Between(0, 20*time.Millisecond), func() { r.env.Send(from, history.Output{}) })
		return
	}
	value := r.value
	if r.broken && r.env.Rand("read").N(2) == 1 {
		value = r.copy
	}
	r.env.Send(from, history.Output{Value: value, Found: value != ""})
}

// judge returns whether operations are linearizable, and if not, why.
func judge(operations []Operation) (linearizable bool, reason string) {
	var h history.History
	ids := make(map[int]history.ID) // by the time of their call
	for _, e := range events(operations) {
		switch op := e.op; {
		case e.time == op.Call && op.Write:
			ids[op.Call] = h.Invoke(op.Client, time.Duration(e.time), history.Input{F: history.Write, Value: op.Value})
		case e.time == op.Call:
			ids[op.Call] = h.Invoke(op.Client, time.Duration(e.time), history.Input{F: history.Read})
		case op.Write:
			h.Return(ids[op.Call], time.Duration(e.time), history.OK, history.Output{})
		default:
			h.Return(ids[op.Call], time.Duration(e.time), history.OK, history.Output{Value: op.Value, Found: op.Value != ""})
		}
	}
	model, _ := models.Find("register")
	result := checkers.Linearizable(context.Background(), &h, model, 0)
	if result.Counterexample != nil {
		reason = result.Counterexample.Reason
	}
	return result.Verdict == checkers.Holds, reason
}

// An event is the call or the return of an operation.
type event struct {
	time int
	op   Operation
}

// events returns the calls and returns of operations in their order.
func events(operations []Operation) (all []event) {
	for _, op := range operations {
		all = append(all, event{op.Call, op})
		if op.Return != 0 {
			all = append(all, event{op.Return, op})
		}
	}
	slices.SortFunc(all, func(a, b event) int { return a.time - b.time })
	return all
}

// wrong reports whether the learner's judge is wrong about a history.
func wrong(operations []Operation) bool {
	linearizable, _ := judge(operations)
	answer, panicked := learnersAnswer(operations)
	return answer != linearizable || panicked != nil
}

// learnersAnswer calls the learner's judge. If that does not return, the test ends: nothing else can stop it.
func learnersAnswer(operations []Operation) (linearizable bool, panicked any) {
	watchdog := time.AfterFunc(10*time.Second, func() {
		fmt.Printf("Your function has not returned after 10s for these answers:\n\n%s", draw(operations, nil))
		os.Exit(1)
	})
	defer watchdog.Stop()
	defer func() { panicked = recover() }()
	return Linearizable(slices.Clone(operations)), nil
}

// shrink removes operations about which the learner's judge need not know to be wrong.
func shrink(operations []Operation) []Operation {
	for i := range operations {
		if fewer := slices.Delete(slices.Clone(operations), i, i+1); len(fewer) > 0 && wrong(fewer) {
			return shrink(fewer)
		}
	}
	return operations
}

// report draws a history about which the learner's judge is wrong, and says what is right.
func report(operations []Operation) string {
	if _, panicked := learnersAnswer(operations); panicked != nil {
		return fmt.Sprintf("Your function panics for these answers:\n\n%s\n%v\n", draw(operations, nil), panicked)
	}
	linearizable, reason := judge(operations)
	if !linearizable {
		return fmt.Sprintf("Your function says that these answers can be right:\n\n%s\nThey can't: %s.\n", draw(operations, nil), cmp.Or(reason, "no order explains them all"))
	}
	return fmt.Sprintf("Your function says that these answers can't be right:\n\n%s\nThey can, if each operation happened at its *.\n", draw(operations, order(operations, "")))
}

// order returns an order that explains the operations, or nil.
func order(rest []Operation, value string) []Operation {
	for i, next := range rest {
		others := slices.Delete(slices.Clone(rest), i, i+1)
		late := slices.ContainsFunc(others, func(o Operation) bool { return o.Return != 0 && o.Return < next.Call })
		if late || !next.Write && next.Value != value {
			continue
		}
		if after := order(others, next.Value); after != nil || len(others) == 0 {
			return append([]Operation{next}, after...)
		}
	}
	return nil
}

// draw draws each operation from its call to its return. If there is an order, a * is where each of them happened.
func draw(operations, order []Operation) string {
	columns := events(operations)
	at := 0
	for _, op := range order { // as early as possible
		at = max(at, slices.IndexFunc(columns, func(e event) bool { return e.time == op.Call })) + 1
		columns = slices.Insert(columns, at, event{0, op})
	}
	var b strings.Builder
	for _, op := range operations {
		line, what := "", "reads"
		if op.Write {
			what = "writes"
		}
		for _, e := range columns {
			switch {
			case e.op == op && e.time == 0:
				line += "*"
			case e.op == op:
				line += "|"
			case strings.Contains(line, "|") && !strings.HasSuffix(line, " "):
				line += "-"
			default:
				line += " "
			}
			if strings.Count(line, "|") == 1 {
				line += "--"
			} else {
				line += "  "
			}
		}
		if op.Return == 0 {
			line += "  no answer"
		}
		value := "nothing"
		if op.Value != "" {
			value = strconv.Quote(op.Value)
		}
		fmt.Fprintf(&b, "  client %d %-6s %-7s  %s\n", op.Client, what, value, strings.TrimRight(line, " "))
	}
	return b.String()
}
