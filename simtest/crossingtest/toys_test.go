package crossingtest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// This file has the systems of the pairs of nodes. Each is as small as its bug allows.

const (
	toySpan     = time.Second
	toyTimeout  = 50 * time.Millisecond
	toyRequests = 12
)

// A handler is a node whose state is in its closure.
type handler struct {
	env     sim.Env
	start   func(env sim.Env) // may be nil
	receive func(env sim.Env, from sim.NodeID, m sim.Message)
}

func (h *handler) Start(env sim.Env) {
	h.env = env
	if h.start != nil {
		h.start(env)
	}
}

func (h *handler) Receive(from sim.NodeID, m sim.Message) { h.receive(h.env, from, m) }

// addReliable adds a server that never loses its state.
func addReliable(w *sim.World, receive func(env sim.Env, from sim.NodeID, m sim.Message)) (sim.NodeID, scenarios.Setup) {
	id := w.AddNode("server", func() sim.Node { return &handler{receive: receive} })
	return id, scenarios.Setup{Span: toySpan, Reliable: []sim.NodeID{id}}
}

// addClient adds one that spreads its requests over the fault phase.
func addClient(w *sim.World, request func(p *sim.Process, i int)) {
	w.Go("client", func(p *sim.Process) {
		for i := range toyRequests {
			request(p, i)
			p.Sleep(toySpan / toyRequests)
		}
	})
}

// insist repeats a request until it gets an answer.
func insist(p *sim.Process, to sim.NodeID, m sim.Message) sim.Message {
	for {
		answer, err := p.Call(to, m, toyTimeout)
		if err == nil {
			return answer
		}
		p.Sleep(time.Millisecond)
	}
}

type numbered struct {
	Number int
	Input  history.Input
}

// lateDuplicate is a register. The broken one applies a copy of an old write again.
func lateDuplicate(w *sim.World, v variant) scenarios.Setup {
	value, newest := "", -1
	server, setup := addReliable(w, func(env sim.Env, from sim.NodeID, m sim.Message) {
		request := m.(numbered)
		if request.Input.F == history.Write && (request.Number > newest || v.broken) {
			value, newest = request.Input.Value, request.Number
		}
		env.Send(from, history.Output{Value: value, Found: value != ""})
	})
	padding := strings.Repeat("x", v.padding)
	addClient(w, func(p *sim.Process, i int) {
		read, write := history.Input{F: history.Read}, history.Input{F: history.Write, Value: fmt.Sprint(i) + padding}
		op := p.Invoke(read)
		op.OK(insist(p, server, numbered{i, read}))
		op = p.Invoke(write)
		insist(p, server, numbered{i, write})
		op.OK(history.Output{})
	})
	setup.Check = scenarios.Linearizable(w, "register")
	return setup
}

// forgottenCheck is the correct register. The broken test makes its check, but leaves it out of the Setup.
func forgottenCheck(w *sim.World, v variant) scenarios.Setup {
	setup := lateDuplicate(w, variant{})
	w.Always("the test has another assertion", true)
	if v.broken {
		setup.Check = nil
	}
	return setup
}

type snapshot struct{ Data []byte }

// changedMessage sends snapshots of a state. The broken server does not copy the third one.
func changedMessage(w *sim.World, v variant) scenarios.Setup {
	state := make([]byte, 8+v.padding)
	server, setup := addReliable(w, func(env sim.Env, from sim.NodeID, m sim.Message) {
		if m != 2 {
			env.Send(from, snapshot{})
			return
		}
		sent := state
		if !v.broken {
			sent = slices.Clone(state)
		}
		env.Send(from, snapshot{sent})
		state[len(state)/2]++
	})
	addClient(w, func(p *sim.Process, i int) { insist(p, server, i) })
	return setup
}

// secondSync may sync once for each request. The broken server does so twice.
func secondSync(w *sim.World, v variant) scenarios.Setup {
	newest := -1
	server, setup := addReliable(w, func(env sim.Env, from sim.NodeID, m sim.Message) {
		if m.(int) > newest {
			newest = m.(int)
			_ = env.Disk().SyncDir() // a reliable server's disk does not fail
			if v.broken {
				_ = env.Disk().SyncDir()
			}
		}
		env.Send(from, "done")
	})
	addClient(w, func(p *sim.Process, i int) {
		op := p.Invoke(i)
		op.OK(insist(p, server, i))
	})
	scenarios.Budget(w, "fsyncs/op", 1.5)
	return setup
}

// noQuorum has a client that needs answers of a majority. When an operator reloads its settings, the broken one
// comes to need those of all servers.
func noQuorum(w *sim.World, v variant) scenarios.Setup {
	for _, name := range []string{"a", "b", "c"} {
		w.AddNode(name, func() sim.Node {
			return &handler{receive: func(env sim.Env, from sim.NodeID, m sim.Message) { env.Send(from, m) }}
		})
	}
	quorum := 2
	reload := func(*sim.Process) {
		if v.broken {
			quorum = 3
		}
	}
	hasQuorum := func(c *scenarios.Client) bool {
		isSilent := func(id sim.NodeID) bool {
			_, err := c.Call(id, "ping", toyTimeout)
			return err != nil
		}
		return len(slices.DeleteFunc(slices.Clone(w.Servers()), isSilent)) >= quorum
	}
	actions := map[string]func(*sim.Process){"reload": reload}
	return scenarios.Setup{Span: toySpan, Bound: 3 * time.Second, Actions: actions, Workload: scenarios.Workload{
		Clients: 1, Operations: toyRequests,
		Client: func(c *scenarios.Client) {
			c.Each(func(int) { hasQuorum(c) })
			c.AwaitHeal()
			for !hasQuorum(c) {
				c.Sleep(toyTimeout)
			}
		},
	}}
}

// failedSync keeps a counter in a file of one byte, and ends its process after any error. At a start it syncs what it finds. The
// broken one does not write that again, so its sync leaves out a page whose earlier sync has failed.
func failedSync(w *sim.World, v variant) scenarios.Setup {
	served := byte(0)
	server := w.AddNode("server", func() sim.Node {
		counter, isEnding := []byte{0}, false
		// save makes the counter durable, and then calls serve.
		save := func(env sim.Env, write bool, serve func()) {
			err := syncFile(env.Disk(), counter, write)
			switch {
			case err == nil:
				serve()
			case v.exits:
				isEnding = true
				w.Kill(env.ID())
				w.At(w.Now()+toyTimeout, func() { w.Restart(env.ID()) })
			default:
				env.Halt(err)
			}
		}
		return &handler{
			start: func(env sim.Env) {
				file, err := env.Disk().Open("counter")
				if err == nil {
					_, _ = file.ReadAt(counter, 0) // an empty file leaves the 0, and no fault makes reads fail
				}
				env.Always("what was served stays", counter[0] >= served)
				save(env, !v.broken, func() { served = counter[0] })
			},
			receive: func(env sim.Env, from sim.NodeID, m sim.Message) {
				if isEnding {
					return
				}
				counter[0] = max(counter[0], byte(m.(int)))
				save(env, counter[0] > served, func() {
					served = counter[0]
					env.Send(from, "done")
				})
			},
		}
	})

	// The only write that changes the counter comes while syncs fail. The search adds the crash.
	addClient(w, func(p *sim.Process, i int) { insist(p, server, min(i, 1)) })
	failing := faults.Entry{At: toyTimeout, For: toyTimeout, Fault: faults.SyncFailure{Node: server, Rate: choice.Always}}
	faults.Inject(w, w.Servers(), faults.Plan{failing})
	return scenarios.Setup{Span: 3 * toySpan, Without: faults.KindsExcept("crash", "action", "upgrade")}
}

// syncFile syncs the file of the counter and its name, after writing the data if write is set.
func syncFile(disk storage.Disk, data []byte, write bool) error {
	file, err := disk.Open("counter")
	if err != nil {
		file, err = disk.Create("counter")
	}
	if err == nil && write {
		_, err = file.WriteAt(data, 0)
	}
	if err == nil {
		err = file.Sync()
	}
	if err == nil {
		err = disk.SyncDir()
	}
	return err
}

type (
	begin struct{ Transaction int }
	end   struct{ Transaction int }
)

// lateRequest has one open transaction. The broken server ends that, whichever one a request means.
func lateRequest(w *sim.World, v variant) scenarios.Setup {
	open := -1
	server, setup := addReliable(w, func(env sim.Env, from sim.NodeID, m sim.Message) {
		switch m := m.(type) {
		case begin:
			open = max(open, m.Transaction)
		case end:
			ends := m.Transaction == open || v.broken
			env.Always("no request ends a later transaction", !ends || m.Transaction == open)
		}
		env.Send(from, "done")
	})
	addClient(w, func(p *sim.Process, i int) {
		insist(p, server, begin{i})
		insist(p, server, end{i})
	})
	return setup
}
