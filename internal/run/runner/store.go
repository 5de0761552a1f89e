package runner

import (
	"errors"
	"slices"
	"strconv"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// This file has the clients of a [Workload.Store].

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
	c.beginWork()
	s.sendOperations()
	c.endWork()
}

// sendOperations sends the client's share of the operations, and its last reads.
func (c *storeClient) sendOperations() {
	draw, at := c.Rand("operation"), c.nextSeries()
	c.obeyScripts(func(op conduct.Operation) {
		at.sent = true
		c.do(op.Input)
	})
	c.each(at, func(i int) {
		if in, ok := c.draw(at, draw, i); ok && c.admitted(i+1) {
			at.begin(i)
			in = c.cued(in, i+1)
			c.noteInput(i+1, in)
			c.do(in)
		}
	})

	if c.isSpareReader() {
		return
	}

	// If only the last reads show a failure, a list can have them early too, and need not wait for the recovery.
	listed := c.workload.run.followsList()
	if listed && c.workload.reads() && c.admitted(steplist.LastReads) {
		c.readKeys()
	}
	if !at.sent {
		return
	}
	c.AwaitHeal()
	if listed || c.admitted(steplist.LastReads) {
		c.readKeys()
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
	if key >= l.Keys || c.prefersHotKey(i) { // the first one again, because it is hot
		key = 0
	}
	in = history.Input{F: l.Functions[(drawn-1)/keys], Key: l.key(c.key(i, key))}
	value := func() string { return c.padded(strconv.Itoa(c.numberInReports()) + "." + strconv.Itoa(i+1)) }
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
		if c.prefersHotKey(i) {
			key = 0
		}
		s.Key = listName(key, l.replaced(key))
		if draw.N(2) == 1 || c.prefersAppend(i+j) {
			s.F, s.Value = history.Append, strconv.Itoa(c.numberInReports())+"."+strconv.Itoa(i+1)+"."+strconv.Itoa(j+1)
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
	first := (c.Number - 1) % keys
	if l.audit != nil {
		unpin := func() {}
		if l.run.phases.recovered { // before that, a list of steps says which messages arrive
			unpin = c.pin()
		}
		defer unpin()
		if first != 0 { // each server is asked for the hot key
			c.readKey(0)
		}
	}
	for key := first; ; key += l.Clients {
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
		if r.overtime.lasted > 0 || r.patience.aftermath().SilentLoss || r.patience.isExtended { // the wait may take minutes, or an hour
			pause = max(pause, (r.world.Now()-r.phases.faultsEnd)/16)
		}
		if wait := pause - (c.Elapsed() - asked); wait > 0 {
			c.Sleep(wait)
		}
	}
}
