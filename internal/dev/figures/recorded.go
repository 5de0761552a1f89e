package main

import (
	"bufio"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/sim/history"
)

// A workload is a kind of long history. Ten clients use a correct store, and 1% of their operations time out.
type workload struct {
	name, model string
	stale       bool                                                      // one read, three quarters in, is stale
	call        func(r *rand.Rand, n int) (history.Input, []history.Step) // returns operation n
}

var workloads = []workload{
	{name: "kv, 1,000 keys", model: "kv", call: readOrWrite(1000)},
	{name: "kv, 1,000 keys, one stale read", model: "kv", stale: true, call: readOrWrite(1000)},
	{name: "kv, one key", model: "kv", call: readOrWrite(1)},
	{name: "cas-register, five values", model: "cas-register", call: compareAndSwap},
	{name: "list-append", model: "transactions", call: listAppend},
}

// readOrWrite reads a key, or writes a unique value.
func readOrWrite(keys int) func(*rand.Rand, int) (history.Input, []history.Step) {
	return func(r *rand.Rand, n int) (history.Input, []history.Step) {
		in := history.Input{F: history.Read, Key: strconv.Itoa(r.IntN(keys))}
		if r.IntN(2) == 0 {
			in.F, in.Value = history.Write, strconv.Itoa(n)
		}
		return in, nil
	}
}

// compareAndSwap is like Jepsen's test of registers: values repeat, and each key has 100 operations.
func compareAndSwap(r *rand.Rand, n int) (history.Input, []history.Step) {
	in := history.Input{F: history.Read, Key: strconv.Itoa(n/200*2 + r.IntN(2))}
	switch r.IntN(4) {
	case 0:
		in.F, in.Value = history.Write, strconv.Itoa(r.IntN(5))
	case 1:
		in.F, in.Old, in.Value = history.CAS, strconv.Itoa(r.IntN(5)), strconv.Itoa(r.IntN(5))
	}
	return in, nil
}

// listAppend is like Elle's workload: one to four reads or appends of ten lists, which are replaced by new ones
// when they have about 32 elements.
func listAppend(r *rand.Rand, n int) (history.Input, []history.Step) {
	steps := make([]history.Step, 1+r.IntN(4))
	for i := range steps {
		steps[i] = history.Step{F: history.Read, Key: strconv.Itoa(n/256*10 + r.IntN(10))}
		if r.IntN(2) == 0 {
			steps[i].F, steps[i].Value = history.Append, strconv.Itoa(n%256*4+i)
		}
	}
	return history.Transaction(steps...), steps
}

// An event is the call of an operation, or its return.
type event struct {
	position, process int
	returns           bool
	outcome           history.Outcome
	in                history.Input
	out               history.Output
	steps             []history.Step // of a transaction
}

// generate visits the events of a history, which is always the same.
func (w workload) generate(operations int, visit func(*event)) {
	r, values := rand.New(rand.NewPCG(1, 2)), make(map[string]string)
	var clients [10]struct {
		phase int
		event
	}
	for i := range clients {
		clients[i].process = i
	}
	first, stale := make(map[string]string), w.stale
	for called, returned, position := 0, 0, 0; returned < operations; {
		c := &clients[r.IntN(len(clients))]
		switch {
		case c.phase == 0 && called == operations:
			continue
		case c.phase == 0:
			c.event = event{process: c.process, position: position}
			c.in, c.steps = w.call(r, called)
			visit(&c.event)
			called, position = called+1, position+1
		case c.phase == 1:
			c.execute(values)
			if first[c.in.Key] == "" {
				first[c.in.Key] = c.in.Value
			}
		default:
			c.position, c.returns, c.outcome = position, true, history.OK
			if r.IntN(100) == 0 {
				c.outcome = history.Unknown
			} else if stale && returned >= operations*3/4 && c.out.Found {
				c.out.Value, stale = first[c.in.Key], false
			}
			visit(&c.event)
			if returned, position = returned+1, position+1; c.outcome == history.Unknown {
				c.process += len(clients) // as Jepsen does
			}
		}
		c.phase = (c.phase + 1) % 3
	}
}

func (e *event) execute(values map[string]string) {
	value, found := values[e.in.Key]
	switch e.in.F {
	case history.Read:
		e.out = history.Output{Value: value, Found: found}
	case history.Write:
		values[e.in.Key] = e.in.Value
	case history.CAS:
		if e.out.Applied = value == e.in.Old; e.out.Applied {
			values[e.in.Key] = e.in.Value
		}
	case history.Txn:
		e.steps = slices.Clone(e.steps)
		for i, s := range e.steps {
			if s.F == history.Append {
				values[s.Key] = strings.TrimPrefix(values[s.Key]+" "+s.Value, " ")
			} else if list, found := values[s.Key]; found {
				e.steps[i].Value, e.steps[i].Found = history.List(list), true
			}
		}
		e.out = history.Answer(e.steps...)
	}
}

// write writes the history to a file, in EDN if its name ends so, and otherwise in JSON lines.
func (w workload) write(path string, operations int) error {
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	b := bufio.NewWriter(file)
	if strings.HasSuffix(path, ".edn") {
		w.generate(operations, func(e *event) { e.writeEDN(b) })
	} else {
		fmt.Fprintf(b, "{\"seedbed-history\":1,\"model\":%q}\n", w.model)
		w.generate(operations, func(e *event) { e.writeJSON(b) })
	}
	return errors.Join(b.Flush(), file.Close())
}

// interval is the time between two events, in nanoseconds.
const interval int64 = 50_000

func (e *event) writeJSON(b *bufio.Writer) {
	fmt.Fprintf(b, `{"client":%d,"at":%d,"event":`, e.process, int64(e.position)*interval)
	field := func(name, value string) { // no value needs an escape
		if value != "" {
			b.WriteString(`,"` + name + `":"` + value + `"`)
		}
	}
	switch {
	case !e.returns:
		b.WriteString(`"invoke"`)
		field("f", e.in.F.String())
		field("key", e.in.Key)
		field("old", e.in.Old)
		field("value", e.in.Value)
	case e.outcome == history.Unknown:
		b.WriteString(`"unknown"`)
	default:
		b.WriteString(`"ok"`)
		if e.in.F == history.Read {
			fmt.Fprintf(b, `,"found":%t`, e.out.Found)
		} else if e.in.F == history.CAS {
			fmt.Fprintf(b, `,"applied":%t`, e.out.Applied)
		}
		field("value", e.out.Value)
	}
	b.WriteString("}\n")
}

func (e *event) writeEDN(b *bufio.Writer) {
	answered, kind := e.returns && e.outcome == history.OK, "invoke"
	switch {
	case answered && e.in.F == history.CAS && !e.out.Applied:
		kind = "fail"
	case answered:
		kind = "ok"
	case e.returns:
		kind = "info"
	}
	orNil := func(value string, known bool) string {
		if known && value != "" {
			return value
		}
		return "nil"
	}
	var value string
	switch e.in.F {
	case history.Read:
		value = e.in.Key + " " + orNil(e.out.Value, answered)
	case history.Write:
		value = e.in.Key + " " + e.in.Value
	case history.CAS:
		value = e.in.Key + " [" + e.in.Old + " " + e.in.Value + "]"
	case history.Txn:
		for _, s := range e.steps {
			if s.F == history.Append {
				value += " [:append " + s.Key + " " + s.Value + "]"
			} else {
				value += " [:r " + s.Key + " " + orNil(s.Value, answered) + "]"
			}
		}
		value = value[1:]
	}
	fmt.Fprintf(b, "{:index %d, :time %d, :type :%s, :process %d, :f :%s, :value [%s]}\n",
		e.position, int64(e.position)*interval, kind, e.process, e.in.F, value)
}
