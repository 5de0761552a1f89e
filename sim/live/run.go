package live

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"reflect"
	"sync"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Options configures a node.
type Options struct {
	ID       sim.NodeID            // the node's address
	Listener net.Listener          // accepts TCP connections to the node; Run closes it
	Peers    map[sim.NodeID]string // host:port of the nodes to which it sends messages
	Receives []sim.Message         // a value of each type that it receives; others are refused
	Dir      string                // its disk: an existing directory, which no other process uses
	Log      *slog.Logger          // for what the node logs, and for network errors; default slog.Default()
}

// Run runs a node until ctx is done, and then returns nil. If the node halts, Run
// returns the reason. To start the node again, call Run with a new value.
//
// Run calls all functions of the node, one after the other, in the goroutine of
// its caller. When ctx is done, it waits for the one that is running.
func Run(ctx context.Context, server sim.Node, o Options) error {
	disk, err := openDisk(o.Dir)
	if err != nil {
		o.Listener.Close()
		return err
	}
	defer disk.close()
	marked, err := checkVersion(o.Dir)
	if err != nil {
		o.Listener.Close()
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	n := newNode(ctx, server, disk, o)
	if !marked {
		// A node can run on a disk that is full or read-only, and its directory has the first version anyway.
		if err := writeVersion(o.Dir); err != nil {
			n.log.Warn("the version of the directory was not written", "error", err)
		}
	}
	httpServer := http.Server{Handler: n, ErrorLog: slog.NewLogLogger(n.log.Handler(), slog.LevelWarn)}
	var background sync.WaitGroup
	defer func() {
		stop()
		httpServer.Close()
		background.Wait()
	}()
	for id, queue := range n.queues {
		background.Go(func() { n.deliver(queue, o.Peers[id]) })
	}
	background.Go(func() {
		if err := httpServer.Serve(o.Listener); !errors.Is(err, http.ErrServerClosed) {
			n.do(func() { n.Halt(err) })
		}
	})
	return n.loop()
}

// A node is the [sim.Env] of a running node. Its exported methods are called only
// in the goroutine of Run, except ServeHTTP.
type node struct {
	ctx     context.Context // done when Run returns
	id      sim.NodeID
	server  sim.Node
	disk    *disk
	started time.Time
	log     *slog.Logger
	seed    choice.Seed
	streams map[string]*choice.Stream  // by purpose
	queues  map[sim.NodeID]chan []byte // packets to send to each peer
	callers sync.Map                   // a chan []byte for the answer to each call, by the caller's address
	accepts map[reflect.Type]bool
	events  chan func() // from other goroutines: the calls of the node's functions
	toSelf  []func()    // the same for messages that the node has sent to itself
	halted  error       // the reason, after a call of Halt
}

func newNode(ctx context.Context, server sim.Node, disk *disk, o Options) *node {
	n := &node{
		ctx: ctx, id: o.ID, server: server, disk: disk, started: time.Now(),
		log:     cmp.Or(o.Log, slog.Default()).With("node", o.ID),
		seed:    choice.Seed(rand.Uint64()),
		streams: make(map[string]*choice.Stream),
		queues:  make(map[sim.NodeID]chan []byte),
		accepts: make(map[reflect.Type]bool),
		events:  make(chan func()),
	}
	for id := range o.Peers {
		n.queues[id] = make(chan []byte, maxQueued)
	}
	for _, m := range o.Receives {
		register(m)
		n.accepts[reflect.TypeOf(m)] = true
	}
	return n
}

// loop handles events until ctx is done or the node halts.
func (n *node) loop() (err error) {
	defer func() {
		if n.halted != nil {
			_ = recover() // the panic of Halt
			err = n.halted
		}
	}()
	n.server.Start(n)
	for n.ctx.Err() == nil && n.halted == nil {
		if len(n.toSelf) > 0 {
			f := n.toSelf[0]
			n.toSelf = n.toSelf[1:]
			f()
			continue
		}
		select {
		case f := <-n.events:
			f()
		case <-n.ctx.Done():
		}
	}
	return nil
}

// do calls f in the goroutine of Run, when it has finished what it is doing.
func (n *node) do(f func()) {
	select {
	case n.events <- f:
	case <-n.ctx.Done():
	}
}
