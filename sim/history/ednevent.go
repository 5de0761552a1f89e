package history

import (
	"cmp"
	"fmt"
	"io"
	"strconv"
	"time"
)

// An ednEvent is an event of an operation, read from an EDN map.
type ednEvent struct {
	client int
	kind   string // ":invoke", ":ok", ":fail" or ":info"
	f      string
	key    *ednValue // nil if it has none
	value  ednValue  // nil if it has none
	at     time.Duration
	timed  bool  // it has a time
	index  int64 // negative if it has none
}

// An ednFormat describes how events are written in EDN.
type ednFormat struct {
	format   Format
	model    func(f Function) string // for a history that begins with this function
	function func(word string) (Function, error)
	// input returns the input of a call, or the input that a return repeats.
	input func(f Function, e ednEvent) (Input, error)
	// output returns the output of an :ok.
	output func(f Function, e ednEvent) (Output, error)
}

// decodeEDN reads a sequence of maps, or a vector or list of them.
func decodeEDN(r io.Reader, format ednFormat) (*Recording, error) {
	reader, rec := newEDNReader(r), newRecorder()
	var events order
	closing, err := reader.enter()
	if err != nil && err != io.EOF {
		return nil, err
	}
	for {
		v, err := reader.element(closing)
		if err == io.EOF {
			model := ""
			if rec.history.Len() > 0 {
				model = format.model(rec.history.operations[0].Input.(Input).F)
			}
			recording, err := rec.recording(format.format, model, reader.line)
			if err == nil {
				recording.ByTime = events.byTime(recording.History)
			}
			return recording, err
		}
		if err != nil {
			return nil, err
		}
		event, ofClient, err := readEvent(v, format)
		if err == nil && ofClient {
			if err = rec.takeEDN(format, event); err == nil {
				err = events.add(event, v.line)
			}
		}
		if err != nil {
			return nil, &LineError{v.line, err}
		}
	}
}

// enter reads the opening bracket if all maps are in a vector or list. It
// returns the closing bracket, or 0.
func (r *ednReader) enter() (closing byte, err error) {
	c, err := r.begin()
	switch c {
	case '[':
		closing = ']'
	case '(':
		closing = ')'
	default:
		return 0, err
	}
	r.take()
	return closing, nil
}

// element reads the next value. It returns [io.EOF] after the closing bracket,
// or at the end of the file if closing is 0.
func (r *ednReader) element(closing byte) (ednValue, error) {
	c, err := r.begin()
	switch {
	case err == io.EOF && closing != 0:
		return ednValue{}, r.errorf("the file ends before the closing %q", closing)
	case err != nil:
		return ednValue{}, err
	case closing == 0 || c != closing:
		return r.next()
	}
	r.take()
	if c, err = r.begin(); err == nil {
		err = r.errorf("unexpected %q after the history", c)
	}
	return ednValue{}, err
}

// readEvent reads a map, and reports whether it is the event of a client, not of the nemesis.
func readEvent(v ednValue, format ednFormat) (e ednEvent, ofClient bool, err error) {
	if v.kind != ednMap {
		return e, false, fmt.Errorf("%s: want a map, such as {:process 0, :type :invoke, :f :read, :value nil}", excerpt(v.String()))
	}
	fields := make(map[string]ednValue) // nothing ranges over it
	for i := 0; i < len(v.items); i += 2 {
		name := v.items[i].String()
		if _, twice := fields[name]; twice {
			return e, false, fmt.Errorf("repeated key %s", excerpt(name))
		}
		fields[name] = v.items[i+1]
	}
	e.kind, e.f, e.value = fields[":type"].String(), fields[":f"].String(), fields[":value"]
	if fields[":process"].String() == nemesis {
		return e, false, checkNemesis(e.kind, e.f, format.function)
	}
	if e.client, err = readProcess(fields[":process"]); err != nil {
		return e, false, err
	}
	if e.at, e.timed, err = readTime(fields[":time"]); err != nil {
		return e, false, err
	}
	if e.index, err = strconv.ParseInt(fields[":index"].text, 10, 64); err != nil {
		e.index = -1
	}
	if key, ok := fields[":key"]; ok {
		e.key = &key
	}
	switch e.kind {
	case ":invoke", ":ok", ":fail", ":info":
		return e, true, nil
	default:
		return e, false, fmt.Errorf(":type %s: want :invoke, :ok, :fail or :info", excerpt(e.kind))
	}
}

// nemesis is the process that injects Jepsen's faults. Only its events are passed over.
const nemesis = ":nemesis"

// checkNemesis returns an error if an event of the nemesis is part of an operation on the data.
func checkNemesis(kind, f string, function func(string) (Function, error)) error {
	if _, err := function(f); err == nil && kind != ":info" {
		return fmt.Errorf("%s %s of the nemesis: want a number as the process of an operation", excerpt(kind), f)
	}
	return nil
}

func readProcess(v ednValue) (int, error) {
	client, err := strconv.Atoi(v.text)
	if v.kind != ednNumber || err != nil {
		return 0, fmt.Errorf(":process %s: want a number, or :nemesis", excerpt(v.String()))
	}
	return client, nil
}

// readTime returns the time of an event, and whether it has one. Jepsen writes nil or a
// negative number for a time that is missing.
func readTime(v ednValue) (time.Duration, bool, error) {
	if v.isNil() {
		return 0, false, nil
	}
	ns, err := strconv.ParseInt(v.text, 10, 64)
	if v.kind != ednNumber || err != nil {
		return 0, false, fmt.Errorf(":time %s: want whole nanoseconds", excerpt(v.String()))
	}
	return max(0, time.Duration(ns)), ns >= 0, nil
}

// takeEDN adds an event to the history. Only an :ok must repeat the value of its call, or
// have none; the value of other returns may be an error message.
func (r *recorder) takeEDN(format ednFormat, e ednEvent) error {
	f, err := format.function(e.f)
	if err != nil {
		return err
	}
	if e.kind == ":invoke" {
		in, err := format.input(f, e)
		if err != nil {
			return err
		}
		if format.format == JepsenEDN && e.key != nil && in.Key == "" {
			// The operations on all these objects would be taken for those on one.
			if r.unusedKey = cmp.Or(r.unusedKey, e.key.String()); r.unusedKey != e.key.String() {
				return fmt.Errorf(":key %s: want the key in the value, as in :value [KEY VALUE]",
					excerpt(e.key.String()))
			}
		}
		return r.invoke(e.client, e.at, in)
	}
	if err := r.returns(e.client, f); err != nil {
		return err
	}
	switch e.kind {
	case ":fail":
		return r.end(e.client, e.at, Failed, Output{})
	case ":info":
		return r.end(e.client, e.at, Unknown, Output{})
	}
	in, err := format.input(f, e)
	if e.value.isNil() && (f == Write || f == CAS) {
		in, err = r.current(e.client)
	}
	if err == nil {
		err = r.repeats(e.client, in)
	}
	if err != nil {
		return err
	}
	out, err := format.output(in.F, e)
	if err != nil {
		return err
	}
	return r.end(e.client, e.at, OK, out)
}
