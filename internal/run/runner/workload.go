package runner

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steer"
	"seedbed.example/internal/plugin/conduct/steplist"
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
	recovered bool          // the faults have ended
	doomed    func() bool   // the run has failed already: see [checkResults.CheckEarly]

	script    *steer.Script // replaces the drawn operations, if it is not nil
	scripted  []scripted    // by client
	positions [][]*position // of each client, in each of its series

	changed    *string       // the key of the last change that was acknowledged
	progressed time.Duration // when a client last called Progressed, or finished an operation of Each
	appends    map[int]int   // how many were drawn for each key, if lists have a limit
}

// start adds the clients to a world that has its servers.
func (l *clients) start() {
	l.script = l.run.around.Script
	l.scripted = make([]scripted, l.Clients)
	l.positions = make([][]*position, l.Clients)
	if l.ListLength > 0 {
		l.appends = make(map[int]int)
	}
	for i := range l.Clients {
		id := (*sim.World)(l.world).Go("client "+strconv.Itoa(len(l.world.Clients())+1), func(p *sim.Process) {
			(*engine.Process)(p).Await("a pause until the service is ready", func() bool { return !l.run.readiness.pending || l.run.scripts > 0 })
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

// share is how many of the operations are those of the client with this number.
func (l *clients) share(number int) int {
	share := l.Operations / l.Clients
	if number <= l.Operations%l.Clients {
		share++
	}
	return share
}

func (c *Client) process() *engine.Process { return (*engine.Process)(c.Process) }

// Each is scenarios.Client.Each, which has its documentation.
func (c *Client) Each(send func(i int)) {
	const seeds = 1 << 62 // one seed in this many leaves the operation out
	sent, at := c.Rand("operation"), c.nextSeries()
	c.obeyScripts(func(op conduct.Operation) {
		c.Step(op.Number)
		c.sendOwn(op.Number-1, send)
	})
	c.each(at, func(i int) {
		isLeftOut := c.request == nil && at.draw(sent, i, seeds) == 0 || slices.Contains(c.scripted().begun, i+1)
		if !isLeftOut && c.admitted(i+1) {
			at.begin(i)
			c.sendOwn(i, send)
		}
	})
}

// sendOwn calls the function that was passed to Each, for the i-th operation.
func (c *Client) sendOwn(i int, send func(i int)) {
	c.operation = i + 1
	recorded := c.workload.world.History().Len()
	send(i)
	c.operation = 0
	if c.workload.recovered && !c.wasRefusedSince(recorded) {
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
	steady := l.run.steady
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
			due := l.run.origin + at.when.next(i)
			if at.when.steady && l.run.steady.Cued && i > 0 {
				due = min(c.Elapsed()+at.when.rest(), l.run.origin+l.faultTime)
			}
			c.waitUntil(due, i+1)
		}
		if l.doomed() {
			return
		}
		c.Step(i + 1)
		send(i)
		at.next = i + 1
	}
}

// waitUntil waits for the time of an operation, unless the faults have ended.
func (c *Client) waitUntil(at time.Duration, operation int) {
	wait := at - c.Elapsed()
	if wait > 0 && !c.workload.recovered {
		c.process().Pace(wait, operation)
	}
}

// admitted waits until a list of steps lets the client begin its n-th operation, and reports false if it lacks that.
func (c *Client) admitted(n int) bool {
	return conduct.Of(c.workload.world).Admit(c.process(), n)
}

// Progressed is scenarios.Client.Progressed, which has its documentation.
func (c *Client) Progressed() { c.workload.progressed = c.workload.world.Now() }

// AwaitHeal is scenarios.Client.AwaitHeal, which has its documentation.
func (c *Client) AwaitHeal() {
	if c.workload.run.overtime.planned() { // nobody knows yet when that ends
		healed := func() bool { return c.workload.recovered }
		c.process().Await("a pause until the outage has ended", healed)
	}
	w := c.workload.world
	conduct.Of(w).AwaitListEnd(c.process())
	for !c.workload.recovered {
		c.process().Pace(max(c.workload.run.setup.Span-c.Elapsed(), 0)+time.Millisecond, 0) // its clock may be fast
	}
}

// A storeClient is a client that uses a store.
type storeClient struct {
	*Client
	store Store
	read  map[string]string // what it last read of each key
}

func (c *Client) useStore() {
	s := &storeClient{Client: c, store: c.workload.Store(c.Process), read: make(map[string]string)}
	if c.workload.script != nil {
		s.followScript()
		return
	}
	draw, at := c.Rand("operation"), c.nextSeries()
	c.obeyScripts(func(op conduct.Operation) {
		at.sent = true
		s.do(op.Input)
	})
	c.each(at, func(i int) {
		if in, ok := s.draw(at, draw, i); ok && c.admitted(i+1) {
			at.begin(i)
			in = s.cued(in, i+1)
			s.noteInput(i+1, in)
			s.do(in)
		}
	})

	// If only the last reads show a failure, a list can have them early too, and need not wait for the recovery.
	listed := c.workload.run.followsList()
	if listed && c.workload.reads() && c.admitted(steplist.LastReads) {
		s.readKeys()
	}
	if !at.sent {
		return
	}
	c.AwaitHeal()
	if listed || c.admitted(steplist.LastReads) {
		s.readKeys()
	}
}

// cued returns the client's n-th operation: the one that was drawn, unless a [faults.Cue] has replaced it by a read.
func (c *storeClient) cued(drawn history.Input, n int) history.Input {
	l := c.workload
	if l.changed == nil || !slices.Contains(l.Functions, history.Read) || !l.run.injector.IsCuedRead(c.ID(), n) {
		return drawn
	}
	return history.Input{F: history.Read, Key: *l.changed}
}

// draw draws the client's i-th operation, or none. No two operations write the same
// value, so that a read shows which write it saw.
func (c *storeClient) draw(at *position, stream *choice.Stream, i int) (in history.Input, ok bool) {
	l := c.workload
	keys, functions := uint64(max(l.Keys, 1)+l.Hot), uint64(len(l.Functions))
	drawn := at.draw(stream, i, 1+functions*keys)
	if drawn == 0 {
		return in, false
	}
	key := int((drawn - 1) % keys)
	if key >= l.Keys { // the first one again, because it is hot
		key = 0
	}
	in = history.Input{F: l.Functions[(drawn-1)/keys], Key: l.key(c.key(i, key))}
	value := func() string { return c.padded(strconv.Itoa(c.Number) + "." + strconv.Itoa(i+1)) }
	switch in.F {
	case history.Write, history.Propose:
		in.Value = value()
	case history.Append:
		in.Value = "+" + value()
	case history.CAS:
		in.Old, in.Value = c.read[in.Key], value()
	case history.Add:
		in.Amount = int64(i + 1)
	case history.Txn:
		in = c.transaction(i)
	}
	return in, true
}

// transaction draws the steps of the client's i-th operation, a transaction: up to four reads and appends.
func (c *storeClient) transaction(i int) history.Input {
	l, draw := c.workload, c.Process.Rand("steps of operation "+strconv.Itoa(i+1)).Shrinkable()
	steps := make([]history.Step, 1+draw.N(4))
	for j := range steps {
		s := &steps[j]
		key := int(draw.N(uint64(max(l.Keys, 1))))
		s.Key = listName(key, l.replaced(key))
		if draw.N(2) == 1 {
			s.F, s.Value = history.Append, strconv.Itoa(c.Number)+"."+strconv.Itoa(i+1)+"."+strconv.Itoa(j+1)
			if l.ListLength > 0 {
				l.appends[key]++
			}
		}
	}
	return history.Transaction(steps...)
}

// replaced returns how often the list of the key with this index was replaced by a new one.
func (l *clients) replaced(key int) int { return l.appends[key] / max(l.ListLength, 1) }

func listName(key, replaced int) string {
	if replaced == 0 {
		return keyName(key)
	}
	return keyName(key) + "." + strconv.Itoa(replaced+1)
}

// key returns the index of the key for the client's i-th operation: the one drawn or,
// if clients contend, one of the few for the current burst.
func (c *storeClient) key(i, drawn int) int {
	l := c.workload
	if !l.Contend || l.Keys == 0 {
		return drawn
	}
	bursts := (l.share(c.Number) + burstSize - 1) / burstSize
	each := max(l.Keys/bursts, 1)
	return (i/burstSize*each + drawn%each) % l.Keys
}

// key returns the name of a key, "" if the store is a single register.
func (l *Workload) key(i int) string {
	if l.Keys == 0 {
		return ""
	}
	return keyName(i)
}

func keyName(i int) string {
	if i < 3 {
		return "xyz"[i : i+1]
	}
	return "key" + strconv.Itoa(i+1)
}

// do carries out one operation and records it in the history.
func (c *storeClient) do(in history.Input) {
	first := in
	for tries := 0; ; tries++ {
		if in.F == history.Txn && tries > 0 { // it appends other elements, so that a read shows which try it saw
			again := first.Steps()
			for i := range again {
				if again[i].F == history.Append {
					again[i].Value += "." + strconv.Itoa(tries+1)
				}
			}
			in = history.Transaction(again...)
		}
		op := c.Invoke(in)
		out, err := c.store.Do(in)
		if err != nil {
			c.workload.run.NoteError(in.F, err)
		}
		switch {
		case err == nil:
			op.OK(out)
			if in.F == history.Read {
				c.read[in.Key] = out.Value
			} else if in.F != history.Txn {
				c.workload.changed = new(in.Key)
			}
			return
		case c.workload.Failed != nil && errors.Is(err, c.workload.Failed):
			op.Failed()
		default:
			op.Unknown()
		}
		if tries == c.workload.Retries {
			return
		}
	}
}

// reads reports whether the clients of a store may read during the fault phase.
func (l *Workload) reads() bool {
	return slices.Contains(l.Functions, history.Read) || slices.Contains(l.Functions, history.Txn)
}

// readKeys waits for the answers to reads of this client's share of the keys, at least one.
func (c *storeClient) readKeys() {
	l := c.workload
	keys := max(l.Keys, 1)
	for key := (c.Number - 1) % keys; ; key += l.Clients {
		c.readKey(key)
		if key+l.Clients >= keys {
			return
		}
	}
}

// readKey reads the key with this index, or all the lists that it has had.
func (c *storeClient) readKey(key int) {
	l := c.workload
	if !slices.Contains(l.Functions, history.Txn) {
		c.await(history.Input{F: history.Read, Key: l.Workload.key(key)})
		return
	}
	for replaced := 0; replaced <= l.replaced(key); replaced++ {
		c.await(history.Transaction(history.Step{Key: listName(key, replaced)}))
	}
}

// await repeats a read until it gets an answer.
func (c *storeClient) await(read history.Input) {
	c.noteInput(steplist.LastReads, read)
	for op := c.Invoke(read); ; {
		asked := c.Elapsed()
		if out, err := c.store.Do(read); err == nil {
			op.OK(out)
			return
		}
		pause := 10 * time.Millisecond // at least, since a store may fail at once
		r := c.workload.run
		if r.overtime.lasted > 0 || r.detection() > 0 { // the wait may take minutes, or an hour
			pause = max(pause, (r.world.Now()-r.setup.Span)/16)
		}
		if wait := pause - (c.Elapsed() - asked); wait > 0 {
			c.Sleep(wait)
		}
	}
}
