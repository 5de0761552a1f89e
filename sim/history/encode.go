package history

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"time"
	"unicode/utf8"
)

// Encode writes a history as JSON lines. Model is the ID of the model to check
// it with, or "".
//
// Operations must have an [Input] and an [Output]. Encode returns an error if
// [Decode] could not read the result: if a text is not UTF-8, a line is longer
// than [MaxLine], times decrease, or a client has two operations at a time. If
// a client calls an operation although the previous one has not returned, and
// never does, the previous one returns as unknown at that time.
func Encode(w io.Writer, h *History, model string) error {
	if err := allText(model); err != nil {
		return err
	}
	e := encoder{open: make(map[int]*Operation)}
	for _, event := range h.events() {
		if err := e.add(event); err != nil {
			return err
		}
	}
	version, count := Version, len(e.lines)
	lines := lineWriter{to: bufio.NewWriter(w)}
	lines.write(jsonHeader{Version: &version, Model: model, Events: &count})
	for _, line := range e.lines {
		lines.write(line)
	}
	if lines.err != nil {
		return lines.err
	}
	return lines.to.Flush()
}

// A jsonHeader is the first line.
type jsonHeader struct {
	Version *int   `json:"seedbed-history"`
	Model   string `json:"model,omitempty"`
	Events  *int   `json:"events,omitempty"`
}

// A jsonEvent is any other line. Fields that it does not have are nil.
type jsonEvent struct {
	Client  *int    `json:"client"`
	At      *int64  `json:"at"`
	Event   string  `json:"event"`
	F       *string `json:"f,omitempty"`
	Key     *string `json:"key,omitempty"`
	Old     *string `json:"old,omitempty"`
	Value   *string `json:"value,omitempty"`
	From    *string `json:"from,omitempty"`
	To      *string `json:"to,omitempty"`
	Amount  *int64  `json:"amount,omitempty"`
	Found   *bool   `json:"found,omitempty"`
	Applied *bool   `json:"applied,omitempty"`
	Final   bool    `json:"final,omitempty"`
}

// A lineWriter writes JSON objects, one per line, until there is an error.
type lineWriter struct {
	to  *bufio.Writer
	err error
}

func (l *lineWriter) write(object any) {
	if l.err != nil {
		return
	}
	var line bytes.Buffer
	encoder := json.NewEncoder(&line)
	encoder.SetEscapeHTML(false)
	if l.err = encoder.Encode(object); l.err == nil && line.Len()-len("\n") > MaxLine {
		l.err = fmt.Errorf("a line of %d bytes: want at most %d", line.Len()-len("\n"), MaxLine)
	}
	if l.err == nil {
		_, l.err = l.to.Write(line.Bytes())
	}
}

// An event is a call or a return.
type event struct {
	operation *Operation
	returns   bool
}

// events returns all calls and returns in order.
func (h *History) events() []event {
	events := make([]event, h.sequence) // has gaps if an operation returned twice
	operations := h.Operations()
	for i := range operations {
		op := &operations[i]
		events[op.Invoked-1] = event{op, false}
		if op.Returned != 0 {
			events[op.Returned-1] = event{op, true}
		}
	}
	return slices.DeleteFunc(events, func(e event) bool { return e.operation == nil })
}

type encoder struct {
	lines []jsonEvent
	open  map[int]*Operation // the current operation of each client; nothing ranges over it
	last  time.Duration
}

func (e *encoder) add(event event) error {
	op := event.operation
	at := op.Call
	if event.returns {
		at = op.Return
	}
	if at < e.last {
		return fmt.Errorf("%v of client %d at %v follows an event at %v: want times that do not decrease", op.Input, op.Client, at, e.last)
	}
	e.last = at
	if event.returns {
		delete(e.open, op.Client)
		return e.addReturn(op)
	}
	if before := e.open[op.Client]; before != nil {
		if before.Returned != 0 {
			return fmt.Errorf("client %d has two operations at a time: %v and %v", op.Client, before.Input, op.Input)
		}
		e.lines = append(e.lines, newLine(op.Client, at, Unknown.String()))
	}
	e.open[op.Client] = op
	return e.addCall(op)
}

func newLine(client int, at time.Duration, event string) jsonEvent {
	ns := int64(at)
	return jsonEvent{Client: &client, At: &ns, Event: event}
}

func (e *encoder) addCall(op *Operation) error {
	in, ok := op.Input.(Input)
	if !ok {
		return fmt.Errorf("the input of an operation of client %d is a %T: want a history.Input", op.Client, op.Input)
	}
	if !in.F.known() {
		return fmt.Errorf("an operation of client %d has the unknown function %v", op.Client, in.F)
	}
	if in != in.used() {
		return fmt.Errorf("%#v of client %d has a field that %v does not use", in, op.Client, in.F)
	}
	if err := allText(in.Key, in.Value, in.Old, in.From, in.To); err != nil {
		return err
	}
	line := newLine(op.Client, op.Call, "invoke")
	name := in.F.String()
	line.F, line.Final = &name, in.Final
	if in.Key != "" {
		line.Key = &in.Key
	}
	if in.F.uses("value") {
		line.Value = &in.Value
	}
	if in.F.uses("old") {
		line.Old = &in.Old
	}
	if in.F.uses("from") {
		line.From = &in.From
	}
	if in.F.uses("to") {
		line.To = &in.To
	}
	if in.F.uses("amount") {
		line.Amount = &in.Amount
	}
	e.lines = append(e.lines, line)
	return nil
}

func (e *encoder) addReturn(op *Operation) error {
	line := newLine(op.Client, op.Return, op.Outcome.String())
	f := op.Input.(Input).F
	if op.Outcome == OK || op.Output != nil && (f == Send || f == Poll || f == SendPoll) {
		if err := line.answer(op); err != nil {
			return err
		}
	}
	e.lines = append(e.lines, line)
	return nil
}

func (line *jsonEvent) answer(op *Operation) error {
	out, ok := op.Output.(Output)
	if !ok {
		return fmt.Errorf("the output of %v of client %d is a %T: want a history.Output", op.Input, op.Client, op.Output)
	}
	f := op.Input.(Input).F
	switch f.output() {
	case "found":
		line.Found = &out.Found
		if out.Found {
			line.Value = &out.Value
		}
	case "applied":
		line.Applied = &out.Applied
	case "value":
		line.Value = &out.Value
	}
	if out != out.used(f) {
		return fmt.Errorf("the output %+v of %v of client %d has a field that the answer does not use", out, op.Input, op.Client)
	}
	return allText(out.Value)
}

// allText returns an error if JSON cannot represent a text exactly.
func allText(texts ...string) error {
	for _, text := range texts {
		if !utf8.ValidString(text) {
			return fmt.Errorf("%s is not valid UTF-8", excerpt(text))
		}
	}
	return nil
}
