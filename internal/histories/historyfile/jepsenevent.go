package historyfile

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"seedbed.example/sim/history"
)

// A jepsenEvent is an event of Jepsen, from a map in EDN, an object in JSON or a line of a log.
// Fields that it does not have are [absent].
type jepsenEvent struct {
	process, typ, f, key, value, time *value

	// rebalances is the :rebalance-log. It is nil for a line of a log, which would not show one.
	rebalances *value

	line    int
	index   int64 // negative if it has none
	rewinds bool  // it is an :assign that may seek to the beginning
	final   bool  // it has :final? or :seek-to-beginning?
	refused bool  // it is the :fail of a :cas that has found another value

	// These are set by take.
	client int
	kind   eventKind
	at     time.Duration
	timed  bool
}

type eventKind uint8

const (
	noEvent eventKind = iota
	invokeEvent
	okEvent
	failEvent
	infoEvent
)

func kindNamed(name []byte) eventKind {
	switch string(name) {
	case "invoke":
		return invokeEvent
	case "ok":
		return okEvent
	case "fail":
		return failEvent
	case "info":
		return infoEvent
	default:
		return noEvent
	}
}

func newJepsenEvent() jepsenEvent {
	return jepsenEvent{process: absent, typ: absent, f: absent, key: absent, value: absent, time: absent, index: -1}
}

// A workload knows what the functions and values of events mean.
type workload interface {
	// function returns the function of an event, and whether it is known. Want lists those that are.
	function(name *value) (f history.Function, known bool)
	want() string
	// call returns the input of a call.
	call(f history.Function, e *jepsenEvent) (history.Input, error)
	// answer returns the output of an :ok, which must fit its call.
	answer(op *history.Operation, e *jepsenEvent, line int) (history.Output, error)
	// finish completes the operations after the last event, and returns the model.
	finish() (model string, err error)
}

// A jepsenDecoder makes a recording of events.
type jepsenDecoder struct {
	rec      *recorder
	workload workload
	order    order
	event    jepsenEvent   // the current one, which is here so that it is not allocated
	earliest time.Duration // negative if no event has a time

	named, unnamed    bool // whether there are events of clients with a :process, and without
	others, notOfData nameSet
	forValue          nameSet // keys that resemble a missing :value
	results           nameSet // functions whose answer nil has a :result beside it

	finalReads, broadcasts bool // whether there are such operations, which tell Maelstrom's workloads from Jepsen's
}

func newJepsenDecoder(format Format, model string) *jepsenDecoder {
	d := &jepsenDecoder{rec: newRecorder(), earliest: -1}
	if d.workload = newJepsenWorkload(d.rec, model); format == PorcupineKV {
		d.workload = porcupineWorkload{d.rec}
	}
	return d
}

// decodeJepsen reads a sequence of maps or objects, or a vector, list or array of them.
func decodeJepsen(r io.Reader, format Format, model string) (*Recording, error) {
	p, d := newParser(r, format == JepsenJSON), newJepsenDecoder(format, model)
	if err := p.each(d.takeMap); err != nil {
		if format == JepsenJSON && strings.Contains(err.Error(), " :") {
			err = fmt.Errorf(`%w (in JSON, keywords are strings: "ok" for :ok)`, err)
		}
		return nil, err
	}
	return d.recording(format, p.line)
}

func (d *jepsenDecoder) recording(format Format, lines int) (*Recording, error) {
	model, err := d.workload.finish()
	if err != nil {
		return nil, err
	}
	d.others.note(d.rec, "the events of processes that are no clients")
	d.notOfData.note(d.rec, "events that are no operations on the data")
	d.results.note(d.rec, "the :result beside :value nil in answers to")
	d.forValue.note(d.rec, "these keys in events without a :value")
	nilKeys := spellOutNil(d.rec)
	recording, err := d.rec.recording(format, d.inMaelstrom(model), lines)
	if err != nil {
		return nil, err
	}
	recording.ByTime = d.order.byTime(recording.History)
	recording.countFrom(d.earliest)
	recording.beginWithNil(nilKeys)
	return recording, nil
}

// inMaelstrom returns the model of Maelstrom's workload if the history is of one, and else the model that the
// values suggest. Maelstrom's counters and broadcasts promise less than Jepsen's counters and sets.
func (d *jepsenDecoder) inMaelstrom(model string) string {
	switch {
	case model == "counter" && d.finalReads:
		for op := range d.rec.operations {
			if op.Input.(history.Input).Amount < 0 {
				return "pn-counter"
			}
		}
		return "g-counter"
	case (model == "set" || model == "set-full") && d.broadcasts:
		return "broadcast"
	default:
		return model
	}
}

func (d *jepsenDecoder) takeMap(v *value, line int) error {
	if v.kind != mapValue {
		return fmt.Errorf("%s: want a map, such as {:process 0, :type :invoke, :f :read, :value nil}", v.excerpt())
	}
	d.event = newJepsenEvent()
	e, index, rewinds, final := &d.event, absent, absent, absent
	e.rebalances = absent
	for i := 0; i < len(v.items); i += 2 {
		var field **value
		switch string(v.items[i].name()) {
		case "process":
			field = &e.process
		case "type":
			field = &e.typ
		case "f":
			field = &e.f
		case "key":
			field = &e.key
		case "value":
			field = &e.value
		case "time":
			field = &e.time
		case "index":
			field = &index
		case "seek-to-beginning?":
			field = &rewinds
		case "final?":
			field = &final
		case "rebalance-log":
			field = &e.rebalances
		default:
			continue
		}
		if *field != absent {
			return fmt.Errorf("repeated key %s", v.items[i].excerpt())
		}
		*field = &v.items[i+1]
	}
	if n, ok := index.unquoted().integer(); ok {
		e.index = n
	}
	e.rewinds = rewinds.isTrue()
	e.final = e.rewinds && string(e.f.name()) == "assign" || final.isTrue() && string(e.f.name()) == "read"
	if err := d.misspelledKeyword(v, e, line); err != nil {
		return err
	}
	if e.value.isNil() && e.isAnswer() && !v.field("result").isNil() {
		d.results.add([]byte(e.f.String()))
	}
	return d.take(e, line)
}

// isAnswer reports whether an event may be the :ok of an operation that reads something.
func (e *jepsenEvent) isAnswer() bool {
	switch string(e.f.name()) {
	case "read", "get", "dequeue", "drain", "generate", "poll", "txn", "":
		return kindNamed(e.typ.name()) == okEvent
	default:
		return false
	}
}

// misspelledKeyword looks for the fields that an event lacks under a wrong name. That is an error, except for the
// :value, which many events don't need. Without it, the answer to a read is nil.
func (d *jepsenDecoder) misspelledKeyword(v *value, e *jepsenEvent, line int) error {
	if e.process.kind == keywordValue || isNemesis(e.process) {
		return nil
	}
	for i, field := range [...]*value{e.process, e.typ, e.f, e.value} {
		if field != absent {
			continue
		}
		name := [...]string{"process", "type", "f", "value"}[i]
		switch key := keyResembling(v, name); {
		case key == nil:
		case name == "value" && e.isAnswer():
			d.rec.doubt("value", line, "unknown key %s: want :value", key.excerpt())
		case name != "value":
			return fmt.Errorf("unknown key %s: want :%s", key.excerpt(), name)
		case string(key.name()) != "result":
			d.forValue.add(key.text)
		}
	}
	return nil
}

// keyResembling returns the unknown key of a map that was probably meant to have a name, or nil.
func keyResembling(v *value, name string) *value {
	for i := 0; i < len(v.items); i += 2 {
		switch key := &v.items[i]; string(key.name()) {
		case "process", "type", "f", "key", "value", "time", "index", "error":
		default:
			if resembles(key.text, name) {
				return key
			}
		}
	}
	return nil
}

// take adds an event to the history, unless it is none of an operation.
func (d *jepsenDecoder) take(e *jepsenEvent, line int) error {
	e.kind, e.line = kindNamed(e.typ.name()), line
	f, known := d.workload.function(e.f)
	if ofClient, err := d.readProcess(e, known, line); !ofClient {
		return err
	}
	if e.typ.isNil() {
		return errors.New("an event without a :type: want :invoke, :ok, :fail or :info")
	} else if e.kind == noEvent {
		return fmt.Errorf(":type %s: want :invoke, :ok, :fail or :info", e.typ.excerpt())
	}
	if err := e.readTime(); err != nil {
		return err
	}
	if !known && string(e.f.name()) == "debug-topic-partitions" {
		d.notOfData.add(e.f.text)
		return nil
	}
	if !known && (!e.f.isNil() || e.kind == invokeEvent && !hasSteps(e.value)) {
		return fmt.Errorf(":f %s: want %s", e.f.excerpt(), d.workload.want())
	}
	if !known {
		f = history.Txn
	}
	if e.timed && (d.earliest < 0 || e.at < d.earliest) {
		d.earliest = e.at
	}
	if err := d.record(f, e, line); err != nil {
		return err
	}
	d.order.add(d.rec, e, line)
	return nil
}

// readProcess sets the client of an event, and reports whether it has one. As in Jepsen, clients
// are the processes that are numbers.
func (d *jepsenDecoder) readProcess(e *jepsenEvent, ofData bool, line int) (bool, error) {
	if client, ok := e.process.unquoted().integer(); ok {
		e.client, d.named = int(client), true
		return d.oneKindOfClient()
	}
	ofData = ofData || e.f.isNil() && hasSteps(e.value)
	switch {
	case e.process.kind == keywordValue || isNemesis(e.process):
		d.ignore(e, ofData && string(e.f.name()) != "crash", line)
		return false, nil
	case e.process.isNil() && (ofData || e.kind != infoEvent || e.f.isNil() && d.unnamed):
		if d.unnamed = true; e.kind == invokeEvent && d.rec.open.get(0) != nil && !d.named {
			return false, errors.New("a call before the previous one has returned: " +
				"want a :process in each event, to tell which call a return belongs to")
		}
		return d.oneKindOfClient()
	case ofData || e.process.kind == numberValue || isPlainInteger(e.process.text):
		return false, fmt.Errorf(":process %s: want a number, or :nemesis", e.process.excerpt())
	}
	d.others.add([]byte(e.process.String()))
	return false, nil
}

func isNemesis(process *value) bool { return string(process.name()) == "nemesis" }

// ignore notes the event of a process that is a keyword. Faults have the type :info, and any name.
func (d *jepsenDecoder) ignore(e *jepsenEvent, ofData bool, line int) {
	nemesis := isNemesis(e.process)
	if nemesis {
		d.noteFault(e)
	}
	if ofData {
		d.others.add([]byte(e.process.String() + " " + e.f.String()))
	} else if !nemesis {
		d.others.add([]byte(e.process.String()))
	}
	kind := "write"
	if f, known := d.workload.function(e.f); known && f == history.Read {
		kind = ignoredRead
	}
	if ofData && e.kind != infoEvent && (!nemesis || kind != ignoredRead && d.isNeverAFault(e.f)) {
		d.rec.doubt(kind, line, "ignored %v %v of the process %s: want a number as the process of an operation",
			e.typ, e.f, e.process.excerpt())
	}
}

// noteFault keeps an event of the nemesis, which only pages show.
func (d *jepsenDecoder) noteFault(e *jepsenEvent) {
	const mostFaults, longestText = 100_000, 400
	if len(d.rec.Faults) == mostFaults {
		return
	}
	_ = e.readTime() // a bad one is no reason to refuse the file
	fault := RecordedFault{Name: string(e.f.name()), At: e.at, After: d.rec.sequence}
	if !e.value.isNil() {
		fault.Value = e.value.String()
	}
	if len(fault.Value) > longestText {
		fault.Value = strings.ToValidUTF8(fault.Value[:longestText], "") + "…"
	}
	d.rec.Faults = append(d.rec.Faults, fault)
}

// isNeverAFault reports whether a function is certain to operate on the data. A nemesis may well
// :crash, :drain or :add a node.
func (d *jepsenDecoder) isNeverAFault(name *value) bool {
	switch f, known := d.workload.function(name); f {
	case history.Read, history.Write, history.Append, history.CAS, history.Acquire, history.Release, history.Txn:
		return known
	default:
		return false
	}
}

func (d *jepsenDecoder) oneKindOfClient() (bool, error) {
	if d.named && d.unnamed {
		return false, errors.New("only some events have a :process: want one in all of them, or in none")
	}
	return true, nil
}

// readTime sets the time of an event. Jepsen writes nil or a negative number for one that is missing.
func (e *jepsenEvent) readTime() error {
	if e.time.isNil() {
		return nil
	}
	ns, ok := e.time.unquoted().integer()
	if !ok {
		return fmt.Errorf(":time %s: want whole nanoseconds", e.time.excerpt())
	}
	e.at, e.timed = max(0, time.Duration(ns)), ns >= 0
	return nil
}

// record adds a call or a return. Only an :ok must repeat the value of its call, or have none; the
// value of other returns may be an error message.
func (d *jepsenDecoder) record(f history.Function, e *jepsenEvent, line int) error {
	d.finalReads = d.finalReads || e.final && f == history.Read
	d.broadcasts = d.broadcasts || f == history.Insert
	if e.kind == invokeEvent {
		in, err := d.workload.call(f, e)
		if err != nil {
			return err
		}
		in.Final = e.final && in.F != history.Txn // which Jepsen may call a :read
		return d.rec.invoke(e.client, e.at, &in)
	}
	op, err := d.rec.current(e.client)
	if err != nil {
		return err
	}
	called := op.Input.(history.Input).F
	if !e.f.isNil() && !canReturnAs(called, f) {
		return fmt.Errorf("client %d returns from a %v, but has called %v", e.client, f, op.Input)
	}
	outcome, out := history.Unknown, history.Output{}
	switch {
	case e.kind == okEvent || e.refused:
		outcome = history.OK
		out, err = d.workload.answer(op, e, line)
	case e.kind == failEvent:
		outcome = history.Failed
	}
	d.rec.end(op, e.at, outcome, out)
	if err != nil {
		return err
	}
	if e.final && called == history.Read { // Maelstrom looks for the mark only in the return
		in := op.Input.(history.Input)
		in.Final = true
		op.Input = in
	}
	if w, ok := d.workload.(*jepsenWorkload); ok && (called == history.Send || called == history.Poll || called == history.SendPoll) {
		w.completeLogAnswer(op, e)
	}
	return nil
}

// canReturnAs reports whether an operation may have a return with the function f. The function of
// an operation also depends on its value: a transaction may be called a read or a write.
func canReturnAs(called, f history.Function) bool {
	switch called {
	case history.Txn:
		return f == history.Txn || f == history.Read || f == history.Write
	case history.Send, history.Poll, history.SendPoll:
		return f == history.Txn || f == history.Send || f == history.Poll
	default:
		return called == f || called == history.Insert && f == history.Add
	}
}

// repeats checks that a return repeats its call correctly.
func repeats(op *history.Operation, repeated history.Input, err error) error {
	if err == nil && op.Input.(history.Input) != repeated {
		return fmt.Errorf("client %d returns from %v, but has called %v", op.Client, repeated, op.Input)
	}
	return err
}
