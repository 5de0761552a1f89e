package runner

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steer"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// Workload is scenarios.Workload, which has its documentation.
type Workload struct {
	Store      func(p *sim.Process) Store
	Clients    int
	Operations int
	Keys       int
	Hot        int
	Functions  []history.Function
	Retries    int
	ListLength int
	Failed     error
	Contend    bool
	Client     func(c *Client)
}

// Store is scenarios.Store, which has its documentation.
type Store interface {
	Do(in history.Input) (history.Output, error)
}

// Server is scenarios.Server, which has its documentation.
func Server(server sim.NodeID, timeout time.Duration) func(p *sim.Process) Store {
	return func(p *sim.Process) Store { return &connection{p, server, timeout} }
}

type connection struct {
	process *sim.Process
	server  sim.NodeID
	timeout time.Duration
}

func (c *connection) Do(in history.Input) (history.Output, error) {
	answer, err := c.process.Call(c.server, in, c.timeout)
	if err != nil {
		return history.Output{}, err
	}
	out, ok := answer.(history.Output)
	if !ok {
		panic(fmt.Sprintf("%s answered %v with a %T: want a history.Output", c.server, in, answer))
	}
	return out, nil
}

// registerFunctions is the default of [Workload.Functions].
var registerFunctions = []history.Function{history.Read, history.Write}

// storeFunctions are the operations that a workload can draw.
var storeFunctions = []history.Function{
	history.Read, history.Write, history.Append, history.CAS, history.Delete, history.Propose, history.Add, history.Txn,
}

// used reports whether a run has this workload.
func (l *Workload) used() bool { return l.Store != nil || l.Client != nil }

// A Client is one client of a [Workload].
type Client struct {
	*sim.Process
	Number int // from 1

	workload  *clients
	operation int            // from 1, while [Client.Each] sends it; otherwise 0
	request   *steer.Request // of the script, while it is sent
	series    int            // how many series of operations it has begun since its start
}

// clients is the workload of one run.
type clients struct {
	Workload
	world     *engine.World
	run       *run
	ids       []sim.NodeID
	faultTime time.Duration // the length of the fault phase
	work      []work        // by client: see death.go

	// The plan sets these: see habits.go.
	steady *faults.Steady
	audit  *faults.Audit
	hotKey bool

	script    *steer.Script // replaces the drawn operations, if it is not nil
	scripted  []scripted    // by client
	positions [][]*position // of each client, in each of its series

	changed *string     // the key of the last change that was acknowledged
	appends map[int]int // how many were drawn for each key, if lists have a limit
}

// start adds the clients to a world that has its servers.
func (l *clients) start() {
	l.script = l.run.around.Script
	l.scripted = make([]scripted, l.Clients)
	l.positions = make([][]*position, l.Clients)
	l.work = make([]work, l.Clients)
	if l.ListLength > 0 {
		l.appends = make(map[int]int)
	}
	for i := range l.Clients {
		id := (*sim.World)(l.world).Go("client "+strconv.Itoa(len(l.world.Clients())+1), func(p *sim.Process) {
			(*engine.Process)(p).Await("a pause until the service is ready", func() bool { return !l.run.phases.pending || l.run.scripts.playing > 0 })
			c := &Client{Process: p, Number: i + 1, workload: l}
			if l.Client != nil {
				l.Client(c)
			} else {
				c.useStore()
			}
		})
		l.ids = append(l.ids, id)
	}
}

// names returns those of the clients.
func (l *clients) names() (names []string) {
	for _, id := range l.ids {
		names = append(names, l.world.Name(id))
	}
	return names
}

// share is how many of the operations are those of the client with this number.
func (l *clients) share(number int) int {
	share := l.Operations / l.Clients
	if number <= l.Operations%l.Clients {
		share++
	}
	return share
}

func (c *Client) process() *engine.Process { return (*engine.Process)(c.Process) }

// numberInReports is the number in the client's name and in the history, which also counts the clients that the test has added itself.
// A value has it, so that a reader can tell who has written that.
func (c *Client) numberInReports() int { return c.workload.world.Client(c.ID()) }

// Each is scenarios.Client.Each, which has its documentation.
func (c *Client) Each(send func(i int)) {
	const seeds = 1 << 62 // one seed in this many leaves the operation out
	sent, at := c.Rand("operation"), c.nextSeries()
	c.obeyScripts(func(op conduct.Operation) {
		c.Step(op.Number)
		c.sendOwn(op.Number-1, send)
	})
	c.beginWork()
	c.each(at, func(i int) {
		isLeftOut := c.request == nil && at.draw(sent, i, seeds) == 0 || slices.Contains(c.scripted().begun, i+1)
		if !isLeftOut && c.admitted(i+1) {
			at.begin(i)
			c.sendOwn(i, send)
		}
	})
	c.endWork()
}

// sendOwn calls the function that was passed to Each, for the i-th operation.
func (c *Client) sendOwn(i int, send func(i int)) {
	c.operation = i + 1
	recorded := c.workload.world.History().Len()
	send(i)
	c.operation = 0
	if c.workload.run.phases.recovered && !c.wasRefusedSince(recorded) {
		c.Progressed()
	}
}

// wasRefusedSince reports whether the client has recorded operations from an index of the history on, and none was answered.
func (c *Client) wasRefusedSince(first int) (refused bool) {
	w := c.workload.world
	for _, op := range w.History().Operations()[first:] {
		if op.Client != w.Client(c.ID()) {
			continue
		}
		if isAnswered(&op) {
			return false
		}
		refused = true
	}
	return refused
}

// isAnswered reports whether the system has served an operation. An HTTP request that has failed got only an error.
func isAnswered(op *history.Operation) bool {
	_, isRequest := op.Input.(Request)
	return op.Outcome == history.OK || op.Outcome == history.Failed && !isRequest
}

// Rand is scenarios.Client.Rand, which has its documentation.
func (c *Client) Rand(purpose string) *choice.Stream {
	if draws := scriptedDraws(c.request, purpose); draws != nil {
		return draws
	}
	if c.operation > 0 {
		purpose = purpose + " of operation " + strconv.Itoa(c.operation)
	}
	return c.Process.Rand(purpose)
}

// newSchedule returns the times of a series of the client's operations.
func (c *Client) newSchedule() schedule {
	l := c.workload
	share := l.share(c.Number)
	when := schedule{burst: c.Rand("burst").Shrinkable(), pause: c.Rand("pause").Shrinkable(), pace: l.faultTime / time.Duration(share+1), end: l.faultTime}
	steady := l.steady
	when.steady = steady != nil && !l.Contend
	if l.Contend || when.steady && steady.Together {
		when.burst = choice.NewStream(l.world.Choices(), "workload", "burst")
	}
	return when
}

// each calls send for the operations of a series, from a position on.
func (c *Client) each(at *position, send func(i int)) {
	l := c.workload
	if l.script != nil {
		c.follow(send)
		return
	}
	for i := at.next; i < l.share(c.Number); i++ {
		if !l.run.followsList() { // which has the times of the operations
			due := l.run.phases.origin + at.when.next(i)
			if at.when.steady && l.steady.Cued && i > 0 {
				due = min(c.Elapsed()+at.when.rest(), l.run.phases.origin+l.faultTime)
			}
			c.waitUntil(due, i+1)
		}
		if l.run.Doomed() {
			return
		}
		c.Step(i + 1)
		l.work[c.Number-1].operation = i + 1
		send(i)
		l.work[c.Number-1].operation = 0
		at.next = i + 1
	}
}

// waitUntil waits for the time of an operation, unless the faults have ended.
func (c *Client) waitUntil(at time.Duration, operation int) {
	wait := at - c.Elapsed()
	if wait > 0 && !c.workload.run.phases.recovered {
		c.process().Pace(wait, operation)
	}
}

// admitted waits until a list of steps lets the client begin its n-th operation, and reports false if it lacks that.
func (c *Client) admitted(n int) bool {
	return conduct.Of(c.workload.world).Admit(c.process(), n)
}

// Progressed is scenarios.Client.Progressed, which has its documentation.
func (c *Client) Progressed() { c.workload.run.progress.note(c.workload.world.Now()) }

// AwaitHeal is scenarios.Client.AwaitHeal, which has its documentation.
func (c *Client) AwaitHeal() {
	if c.workload.run.overtime.planned() { // nobody knows yet when that ends
		healed := func() bool { return c.workload.run.phases.recovered }
		c.process().Await("a pause until the outage has ended", healed)
	}
	w := c.workload.world
	conduct.Of(w).AwaitListEnd(c.process())
	for !c.workload.run.phases.recovered {
		c.process().Pace(max(c.workload.run.phases.faultsEnd-c.Elapsed(), 0)+time.Millisecond, 0) // its clock may be fast
	}
}
