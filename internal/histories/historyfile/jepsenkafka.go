package historyfile

import (
	"fmt"

	"seedbed.example/sim/history"
)

// isLog reports whether an operation sends to logs like Kafka's, or polls them.
func isLog(f history.Function, v *value) bool {
	if f != history.Txn {
		return f == history.Send || f == history.Poll || f == history.SendPoll
	}
	first := v.item(0).item(0).name()
	return string(first) == "send" || string(first) == "poll"
}

// assignment returns the input of an :assign, a :subscribe or a :crash. A client that has crashed
// or seeks to the beginning keeps none of its positions, as if it had no logs.
func (w *jepsenWorkload) assignment(f history.Function, e *jepsenEvent) (history.Input, error) {
	var keys []string
	switch {
	case e.rewinds || string(e.f.name()) == "crash" || e.value.isNil():
	case e.value.kind != sequenceValue:
		return history.Input{}, fmt.Errorf(":value %s of %v: want a vector of keys", e.value.excerpt(), f)
	default:
		for i := range e.value.items {
			keys = append(keys, w.textOf(e.value.items[i].unquoted()))
		}
	}
	return history.Input{F: f, Value: history.Elements(keys...).Value}, nil
}

func (w *jepsenWorkload) logInput(in *history.Input, v *value) error {
	sent, polls, err := w.sent(v)
	in.Value = history.SendRecords(sent...).Value
	switch {
	case len(sent) == 0:
		in.F = history.Poll
	case polls:
		in.F = history.SendPoll
	default:
		in.F = history.Send
	}
	return err
}

// sent returns the records of the steps [:send KEY VALUE] and [:send KEY [OFFSET VALUE]], and
// whether there is a step [:poll].
func (w *jepsenWorkload) sent(steps *value) (sent []history.Record, polls bool, err error) {
	const want = "want [:send KEY VALUE], [:send KEY [OFFSET VALUE]] or [:poll]"
	if steps.kind != sequenceValue || len(steps.items) == 0 {
		return nil, false, fmt.Errorf(":value %s is no vector of micro-operations: %s", steps.excerpt(), want)
	}
	for i := range steps.items {
		s := &steps.items[i]
		name := s.item(0).name()
		if s.kind == sequenceValue && string(name) == "poll" && len(s.items) <= 2 {
			polls = true
			continue
		}
		r, ok := w.logRecord(s.item(1), s.item(2))
		if !ok || s.kind != sequenceValue || string(name) != "send" || len(s.items) != 3 {
			return nil, false, fmt.Errorf("%s: %s", s.excerpt(), want)
		}
		sent = append(sent, r)
	}
	return sent, polls, nil
}

// logRecord reads VALUE or [OFFSET VALUE], in which the offset may be nil.
func (w *jepsenWorkload) logRecord(key, v *value) (r history.Record, ok bool) {
	r.Offset, ok = -1, true
	if v.kind == sequenceValue && len(v.items) == 2 {
		if !v.items[0].isNil() {
			r.Offset, ok = v.items[0].integer()
			ok = ok && r.Offset >= 0
		}
		v = &v.items[1]
	}
	r.Key, r.Value = w.textOf(key.unquoted()), w.textOf(v)
	return r, ok && key.isScalar() && (v.isScalar() || v.isNil())
}

func (w *jepsenWorkload) logOutput(steps *value) (history.Output, error) {
	records, _, err := w.sent(steps)
	if err != nil {
		return history.Output{}, err
	}
	sent := len(records)
	for i := range steps.items {
		s := &steps.items[i]
		if string(s.item(0).name()) != "poll" {
			continue
		}
		first := len(records)
		polled := s.item(1)
		ok := polled.kind == mapValue || polled.isNil()
		for k := 0; ok && k < len(polled.items); k += 2 {
			pairs := &polled.items[k+1]
			ok = pairs.kind == sequenceValue || pairs.isNil()
			for j := 0; ok && j < len(pairs.items); j++ {
				var r history.Record
				r, ok = w.logRecord(&polled.items[k], &pairs.items[j])
				r.NextPoll = len(records) == first && first > sent
				records, ok = append(records, r), ok && r.Offset >= 0
			}
		}
		if !ok {
			return history.Output{}, fmt.Errorf("%s: want [:poll {KEY [[OFFSET VALUE] ...] ...}]", s.excerpt())
		}
	}
	return history.Records(records...), nil
}
