package crossingtest

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/clock"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// fields returns the paths of all exported fields of a Setup, such as "Span" and "Workload.Keys".
func fields() []string {
	var paths []string
	var add func(prefix string, t reflect.Type)
	add = func(prefix string, t reflect.Type) {
		for field := range t.Fields() {
			switch {
			case !field.IsExported():
			case field.Type.Kind() == reflect.Struct:
				add(prefix+field.Name+".", field.Type)
			default:
				paths = append(paths, prefix+field.Name)
			}
		}
	}
	add("", reflect.TypeFor[scenarios.Setup]())
	return paths
}

// rows has a function for each field, which sets it and observes its effect. Without the field, a search must either not
// see that effect, or see a breach.
var rows = map[string]func(r *ring){
	"Ready": func(r *ring) {
		// The faults begin at the next full second, and must have something to hit.
		r.onStart = func(env sim.Env) { env.After(time.Second+interval, func() { r.ping(env) }) }
		r.setup.Ready = func(*sim.Process) error {
			r.saw()
			return nil
		}
	},
	"Script": func(r *ring) {
		r.setup.Script = func(s *sim.Script) {
			s.Fire(1, "")
			r.saw()
		}
	},
	"Actions": func(r *ring) {
		r.setup.Actions = map[string]func(*sim.Process){"backup": func(*sim.Process) { r.saw() }}
	},
	"Operators": func(r *ring) {
		acting := 0
		r.setup.Operators = 2
		r.setup.Actions = map[string]func(*sim.Process){"backup": func(p *sim.Process) {
			acting++
			if acting == 2 {
				r.saw()
			}
			p.Sleep(span)
			acting--
		}}
	},
	"Check": func(r *ring) { r.atCheck(r.saw) },
	"Faults": func(r *ring) {
		r.setup.Faults = "network"
		r.forbidRestarts(1, 2, 3)
	},
	"Without": func(r *ring) {
		r.setup.Without = []string{"crash"}
		r.forbidRestarts(1, 2, 3)
	},
	"With": func(r *ring) {
		r.setup.With, r.setup.Without = []string{"clockstep"}, []string{"clockjump"}
		r.onRound = func(env sim.Env) {
			if r.clockError(env) > time.Second/2 {
				r.saw()
			}
		}
	},
	"Span": func(r *ring) {
		r.setup.Heal = func([]sim.NodeID) {
			if r.world.Now().Round(interval) == span {
				r.saw()
			}
		}
	},
	"Bound": func(r *ring) {
		r.setup.Bound = 2 * time.Minute
		r.world.Go("sleeper", func(p *sim.Process) {
			p.Sleep(time.Minute)
			r.saw()
		})
	},
	"Core": func(r *ring) {
		r.setup.Core = 1
		r.setup.Heal = func(core []sim.NodeID) {
			if len(core) == 1 {
				r.saw()
			}
		}
	},
	"Groups": func(r *ring) {
		r.setup.Groups = func() [][]sim.NodeID { return [][]sim.NodeID{{1, 2}, {2, 3}} }
		r.setup.Heal = func(core []sim.NodeID) {
			r.saw()
			if len(core) < servers {
				r.sawBreach(fmt.Sprint("the core is ", core))
			}
		}
	},
	"Rest": func(r *ring) {
		r.setup.Rest = 10 * time.Second
		r.atCheck(func() {
			if r.world.Now() >= 10*time.Second {
				r.saw()
			}
		})
	},
	"Lifetime": func(r *ring) {
		r.setup.Lifetime = time.Second
		// The check misses a value that was written a minute before, and so fails without the field.
		r.setup.Check = func() (checkers.Verdict, []checkers.Violation) {
			r.saw()
			read := history.Operation{Input: history.Input{F: history.Read}, Output: history.Output{}, Return: time.Minute}
			if r.pings%2 == 0 {
				return checkers.Holds, nil
			}
			return checkers.Violated, []checkers.Violation{{Checker: "own", Counterexample: &checkers.Counterexample{Unexplained: read}}}
		}
	},
	"MaxDown": func(r *ring) {
		r.setup.MaxDown = 1
		for at := time.Millisecond / 2; at < span; at += 10 * time.Millisecond {
			r.world.At(at, func() {
				r.saw()
				down := slices.DeleteFunc(slices.Clone(r.world.Servers()), r.world.Up)
				if len(down) > 1 {
					r.sawBreach(fmt.Sprint("the servers ", down, " are down"))
				}
			})
		}
	},
	"MaxDrift": func(r *ring) {
		r.setup.MaxDrift = 1000
		r.only("clockdrift", "loss")
		r.limitClockError(time.Millisecond)
	},
	"MaxOffset": func(r *ring) {
		r.setup.MaxOffset = 20 * time.Millisecond
		r.only("clockjump", "clockoffset", "clockfreeze", "loss")
		r.limitClockError(20 * time.Millisecond)
	},
	"MaxDelay": func(r *ring) {
		r.setup.MaxDelay = 5 * time.Millisecond
		r.only("delay", "reorder", "clog", "latency", "loss")
		r.onReceive = func(_ sim.Env, p ping) {
			r.saw()
			took := r.world.Now() - p.Sent
			if took > 15*time.Millisecond { // the limit is for what faults add to the latency of the link
				r.sawBreach(fmt.Sprint("a message took ", took))
			}
		}
	},
	"Ordered": func(r *ring) {
		r.setup.Ordered = true
		r.only("delay", "reorder", "loss")
		var latest [servers + 1]int
		r.onRound = r.ping
		r.onReceive = func(env sim.Env, p ping) {
			r.saw()
			if p.Number < latest[env.ID()] {
				r.sawBreach("a message has overtaken another")
			}
			latest[env.ID()] = p.Number
		}
	},
	"Interleave": func(r *ring) {
		const resumed = interval * 3 / 2
		r.setup.Interleave = 20 * time.Millisecond
		r.only("loss")
		r.world.At(interval/2, func() { r.world.Pause(1) })
		r.world.At(resumed, func() { r.world.Resume(1) })
		r.onRound = func(env sim.Env) {
			if env.ID() == 2 { // server 3 sends to server 1 anyway
				env.Send(1, ping{Sent: r.world.Now()})
			}
		}
		r.onReceive = func(env sim.Env, p ping) {
			if env.ID() == 1 && p.Sent < resumed && r.world.Now() > resumed {
				r.saw()
			}
		}
	},
	"Kinds": func(r *ring) {
		type vote struct{}
		r.setup.Kinds = []string{"vote"}
		r.expectCrashIn(func(env sim.Env) { env.Send(env.ID()%servers+1, vote{}) })
	},
	"Points": func(r *ring) {
		r.setup.Points = []string{"voted"}
		r.expectCrashIn(func(env sim.Env) { env.Point("voted") })
	},
	"Alternatives": func(r *ring) {
		r.setup.Alternatives = []string{"evict"}
		r.setup.Without = []string{"react"} // which needs no names
		r.onRound = func(env sim.Env) {
			if env.Buggify("evict") {
				r.saw()
			}
		}
	},
	"Reliable": func(r *ring) {
		r.setup.Reliable = []sim.NodeID{1}
		r.forbidRestarts(1)
	},
	"RestDown": func(r *ring) {
		r.setup.RestDown = true
		r.only("loss")
		r.atCheck(func() {
			if slices.ContainsFunc(r.world.Servers(), func(id sim.NodeID) bool { return !r.world.Up(id) }) {
				r.saw()
			}
		})
	},
	"MayExit": func(r *ring) {
		r.setup.MayExit = []sim.NodeID{1}
		r.onStart = func(env sim.Env) {
			if env.ID() == 1 {
				r.saw()
				env.Halt(errors.New("it has left the cluster"))
			}
		}
	},
	"Heal": func(r *ring) { r.setup.Heal = func([]sim.NodeID) { r.saw() } },
	"Done": func(r *ring) {
		finished := r.workUntil(2 * span)
		r.setup.Done = finished
	},
	"Missing": func(r *ring) {
		finished := r.workUntil(2 * span)
		r.setup.Missing = func() string {
			if finished() {
				return ""
			}
			return "the work"
		}
	},
	"CatchUp": func(r *ring) {
		log := scenarios.NewReplicas(r.world, "the log")
		r.setup.CatchUp = []*scenarios.Replicas{log}
		r.onStart = func(env sim.Env) {
			if env.ID() != 3 {
				log.Applied(r.world.Name(env.ID()), 1, "a")
				return
			}
			env.After(5*time.Second, func() {
				log.Applied(r.world.Name(3), 1, "a")
				r.saw()
			})
		}
	},

	"Workload.Store": func(r *ring) { r.useStore(func(history.Input) error { r.saw(); return nil }) },
	"Workload.Client": func(r *ring) {
		r.useClients(func(*scenarios.Client, int) { r.saw() })
	},
	"Workload.Clients": func(r *ring) {
		r.useClients(func(*scenarios.Client, int) {})
		r.setup.Workload.Clients = 4
		r.atCheck(func() {
			r.saw()
			if len(r.world.Clients()) != 4 {
				r.sawBreach(fmt.Sprint(len(r.world.Clients()), " clients"))
			}
		})
	},
	"Workload.Operations": func(r *ring) {
		sent := 0
		r.useClients(func(*scenarios.Client, int) { sent++ })
		r.atCheck(func() {
			if sent == operations {
				r.saw()
			}
		})
	},
	"Workload.Keys": func(r *ring) {
		r.useStore(func(in history.Input) error {
			r.saw()
			if in.Key != "x" && in.Key != "y" {
				r.sawBreach(fmt.Sprintf("the key %q", in.Key))
			}
			return nil
		})
		r.setup.Workload.Keys = 2
	},
	"Workload.Hot": func(r *ring) {
		cold := 0
		r.useStore(func(in history.Input) error {
			r.saw()
			if in.F == history.Write && in.Key == "y" {
				cold++
			}
			if cold > 2 {
				r.sawBreach("the second key is written often")
			}
			return nil
		})
		r.setup.Workload.Keys, r.setup.Workload.Hot = 2, 1000
	},
	"Workload.Functions": func(r *ring) {
		r.useStore(func(in history.Input) error {
			if in.F == history.Append {
				r.saw()
			}
			return nil
		})
		r.setup.Workload.Functions = []history.Function{history.Append}
	},
	"Workload.Retries": func(r *ring) {
		tries := make(map[string]int)
		r.useStore(func(in history.Input) error {
			if in.F != history.Write {
				return nil
			}
			tries[in.Value]++
			if tries[in.Value] < 3 {
				return errors.New("no answer")
			}
			r.saw()
			return nil
		})
		r.setup.Workload.Retries = 2
	},
	"Workload.ListLength": func(r *ring) {
		r.useStore(func(in history.Input) error {
			if slices.ContainsFunc(in.Steps(), func(s history.Step) bool { return strings.Contains(s.Key, ".") }) {
				r.saw()
			}
			return nil
		})
		r.setup.Workload.Functions, r.setup.Workload.ListLength = []history.Function{history.Txn}, 1
	},
	"Workload.Failed": func(r *ring) {
		refused := errors.New("refused")
		r.useStore(func(in history.Input) error {
			if in.F == history.Write {
				return refused
			}
			return nil
		})
		r.setup.Workload.Failed = refused
		r.atCheck(func() {
			if slices.ContainsFunc(r.world.History().Operations(), func(op history.Operation) bool { return op.Outcome == history.Failed }) {
				r.saw()
			}
		})
	},
	"Workload.Contend": func(r *ring) {
		// The clients have one burst each, in which they compete for the only key that it has.
		r.useStore(func(in history.Input) error {
			r.saw()
			if in.F == history.Write && in.Key != "x" && in.Value == "1.1" {
				r.sawBreach("the first operation has the key " + in.Key)
			}
			return nil
		})
		r.setup.Workload.Keys, r.setup.Workload.Operations, r.setup.Workload.Contend = 2, 40, true
	},
}

// world returns the world for a field. Unless it has the field, that is the zero value.
func world(field string, hasField bool, witness *witness) func(*sim.World) scenarios.Setup {
	return func(w *sim.World) scenarios.Setup {
		r := newRing(w, witness)
		rows[field](r)
		if !hasField {
			value := reflect.ValueOf(&r.setup).Elem()
			for name := range strings.SplitSeq(field, ".") {
				value = value.FieldByName(name)
			}
			value.SetZero()
		}
		return r.setup
	}
}

// atCheck calls f as a check that holds.
func (r *ring) atCheck(f func()) {
	r.setup.Check = func() (checkers.Verdict, []checkers.Violation) {
		f()
		return checkers.Holds, nil
	}
}

func (r *ring) forbidRestarts(ids ...sim.NodeID) {
	r.onStart = func(env sim.Env) {
		r.saw()
		if r.starts[env.ID()] > 1 && slices.Contains(ids, env.ID()) {
			r.sawBreach(fmt.Sprint("server ", env.ID(), " has restarted"))
		}
	}
}

func (r *ring) clockError(env sim.Env) time.Duration {
	return env.Now().Sub(clock.Epoch.Add(r.world.Now())).Abs()
}

func (r *ring) limitClockError(most time.Duration) {
	r.onRound = func(env sim.Env) {
		r.saw()
		if r.clockError(env) > most {
			r.sawBreach(fmt.Sprint("a clock is wrong by ", r.clockError(env)))
		}
	}
}

// expectCrashIn waits for a crash that interrupts f. Only a fault that is aimed there can do so.
func (r *ring) expectCrashIn(f func(env sim.Env)) {
	r.only("point", "crash")
	r.setup.Without = append(r.setup.Without, "react") // which needs no names
	inside := 0
	r.onRound = func(env sim.Env) {
		inside++
		f(env)
		inside--
	}
	r.onStart = func(sim.Env) {
		if inside > 0 {
			r.saw()
		}
	}
}

// workUntil gives the servers work that ends after the faults, and that a run sees only if it waits.
func (r *ring) workUntil(end time.Duration) (finished func() bool) {
	done := false
	r.world.At(end, func() {
		done = true
		r.saw()
	})
	return func() bool { return done }
}

// operations is the number of those of a workload.
const operations = 12

// useClients adds a workload whose operations call send.
func (r *ring) useClients(send func(c *scenarios.Client, i int)) {
	r.setup.Workload = scenarios.Workload{Clients: 2, Operations: operations, Client: func(c *scenarios.Client) {
		c.Each(func(i int) { send(c, i) })
	}}
}

// useStore adds a workload whose operations call do.
func (r *ring) useStore(do store) {
	r.setup.Check = func() (checkers.Verdict, []checkers.Violation) { return checkers.Holds, nil } // or the verdict is unknown
	r.setup.Workload = scenarios.Workload{
		Clients: 2, Operations: operations, Store: func(*sim.Process) scenarios.Store { return do },
	}
}

// A store answers without a server, so that no fault keeps a client waiting.
type store func(in history.Input) error

func (s store) Do(in history.Input) (history.Output, error) { return history.Output{}, s(in) }
