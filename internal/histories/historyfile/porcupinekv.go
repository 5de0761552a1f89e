package historyfile

import (
	"errors"
	"fmt"

	"seedbed.example/sim/history"
)

// A porcupineWorkload reads Porcupine's key-value logs: :get, :put and
// :append with strings for :key and :value. A missing key is read as "", so
// values that are written must not be empty.
type porcupineWorkload struct{ rec *recorder }

var porcupineFunctions = map[string]history.Function{"get": history.Read, "put": history.Write, "append": history.Append}

func (porcupineWorkload) function(name *value) (history.Function, bool) {
	f, known := porcupineFunctions[string(name.name())]
	return f, known
}

func (porcupineWorkload) want() string { return ":get, :put or :append" }

func (porcupineWorkload) finish() (string, error) { return "kv", nil }

func (w porcupineWorkload) call(f history.Function, e *jepsenEvent) (history.Input, error) {
	if e.key.kind != stringValue {
		return history.Input{}, errors.New("want a :key that is a string")
	}
	in := history.Input{F: f, Key: w.rec.shared.text(e.key.text)}
	if f == history.Read {
		if e.kind == invokeEvent && !e.value.isNil() {
			return in, fmt.Errorf(":value %s of a read: want nil", e.value.excerpt())
		}
		return in, nil
	}
	if e.value.kind != stringValue || len(e.value.text) == 0 {
		return in, fmt.Errorf(":value %s of a %v: want a string that is not empty", e.value.excerpt(), e.f)
	}
	in.Value = w.rec.shared.text(e.value.text)
	return in, nil
}

func (w porcupineWorkload) answer(op *history.Operation, e *jepsenEvent, _ int) (history.Output, error) {
	f := op.Input.(history.Input).F
	if f == history.Write && e.value.isNil() {
		return history.Output{}, nil
	}
	repeated, err := w.call(f, e)
	if err := repeats(op, repeated, err); err != nil || f != history.Read {
		return history.Output{}, err
	}
	if e.value.kind != stringValue && !e.value.isNil() {
		return history.Output{}, fmt.Errorf(":value %s of an :ok :get: want a string", e.value.excerpt())
	}
	return history.Output{Value: w.rec.shared.text(e.value.text), Found: len(e.value.text) > 0}, nil
}
