package historyfile

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"time"

	"seedbed.example/sim/history"
)

// Version is the latest version of JSON lines that [Decode] reads.
const Version = 1

const versionField = "seedbed-history"

func decodeJSON(r io.Reader) (*Recording, error) {
	p, d := newParser(r, true), &jsonDecoder{rec: newRecorder(), promised: -1}
	if err := p.each(d.object); err != nil {
		return nil, err
	}
	if d.line == 0 {
		return nil, &LineError{1, errors.New("the file is empty")}
	}
	if d.promised >= 0 && d.promised != d.events {
		return nil, atLine(d.line, fmt.Errorf("the file has %d events, but its header says %d", d.events, d.promised))
	}
	d.extra.note(d.rec, "extra fields")
	recording, err := d.rec.recording(JSONLines, d.model, d.line)
	if err == nil {
		recording.countFrom(d.clock.first)
	}
	return recording, err
}

type jsonDecoder struct {
	rec              *recorder
	line             int // of the latest object
	model            string
	events, promised int64 // promised is negative if the header does not count the events
	clock            jsonClock
	extra            nameSet
	spelledWell      map[string]bool // extra fields that do not resemble "key"; nothing ranges over it

	event  *value             // the current one
	fields [extraField]*value // its fields; nil for those that are missing
	given  fieldSet           // those that are neither missing nor null
}

func (d *jsonDecoder) object(v *value, line int) error {
	first := d.line == 0
	if d.line = line; v.kind != mapValue {
		return fmt.Errorf("found %s: want a JSON object", describe(v))
	}
	if first {
		if err := otherKindOfJSON(v); err != nil {
			return err
		}
		if isHeader(v) {
			return d.header(v)
		}
	}
	d.events++
	d.event, d.fields, d.given = v, [extraField]*value{}, 0
	for i := 0; i < len(v.items); i += 2 {
		name, content := v.items[i].text, &v.items[i+1]
		switch f := fieldNamed(name); {
		case f == extraField && string(name) == versionField:
			return errors.New("a header after the first line: want one history in a file")
		case f == extraField:
			d.extra.add(name)
		case d.fields[f] != nil:
			return fmt.Errorf("repeated field %q", f)
		default:
			if d.fields[f] = content; !content.isNil() {
				d.given |= 1 << f
			}
		}
	}
	return d.take()
}

// isHeader reports whether the first object is meant to be a header.
func isHeader(v *value) bool {
	if v.field(versionField) != absent {
		return true
	}
	for i := 0; i < len(v.items); i += 2 {
		if fieldNamed(v.items[i].text) != extraField {
			return false
		}
	}
	return v.field("model") != absent || misspelled(v, versionField) != nil
}

func (d *jsonDecoder) header(v *value) error {
	// Check the version first, because later versions may have other fields.
	if v.field(versionField) == absent {
		if err := misspelled(v, versionField); err != nil {
			return err
		}
		return errors.New(`want a header such as {"seedbed-history":1,"model":"kv"}`)
	}
	switch version, err := jsonInteger(v.field(versionField), versionField); {
	case err != nil:
		return err
	case version > Version:
		return fmt.Errorf("version %d is not supported: want at most %d", version, Version)
	case version < 1:
		return fmt.Errorf("version %d: want 1 to %d", version, Version)
	}
	for _, name := range []string{"model", "events"} {
		if err := misspelled(v, name); err != nil && v.field(name) == absent {
			return err
		}
	}
	for i := 0; i < len(v.items); i += 2 {
		var err error
		switch name, content := string(v.items[i].text), &v.items[i+1]; {
		case name != versionField && name != "model" && name != "events":
			if fieldNamed([]byte(name)) == eventField {
				return errors.New(`field "event" in the header: want "events", or the event in an object of its own`)
			}
			d.extra.add([]byte(name))
		case v.field(name) != content:
			err = fmt.Errorf("repeated field %q", name)
		case name == versionField || content.isNil():
		case name == "model" && content.kind != jsonString:
			err = fmt.Errorf(`field "model" is %s: want a string`, describe(content))
		case name == "model":
			d.model = string(content.text)
		default:
			if d.promised, err = jsonInteger(content, name); err == nil && d.promised < 0 {
				err = fmt.Errorf("events %d: want at least 0", d.promised)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// require returns an error unless the event has these fields.
func (d *jsonDecoder) require(fields fieldSet) error {
	for f := field(0); fields&^d.given != 0; f++ {
		if !fields.has(f) || d.given.has(f) {
			continue
		}
		if d.fields[f] != nil {
			return fmt.Errorf("field %q is null: want a value", f)
		}
		if err := misspelled(d.event, f.String()); err != nil {
			return err
		}
		if f <= eventField {
			return fmt.Errorf("missing field %q: want client, at and event", f)
		}
		return fmt.Errorf("missing field %q", f)
	}
	return nil
}

// take adds the current event to the history.
func (d *jsonDecoder) take() error {
	if err := d.require(1<<clientField | 1<<atField | 1<<eventField); err != nil {
		return err
	}
	client, err := jsonInteger(d.fields[clientField], "client")
	if err != nil {
		return err
	}
	at, err := d.clock.read(d.fields[atField])
	if err != nil {
		return err
	}
	switch event := d.fields[eventField]; string(event.text) {
	case "invoke":
		return d.call(int(client), at)
	case "ok":
		return d.end(int(client), at, history.OK)
	case "fail":
		return d.end(int(client), at, history.Failed)
	case "unknown":
		return d.end(int(client), at, history.Unknown)
	default:
		return fmt.Errorf("event %s: want invoke, ok, fail or unknown", event.excerpt())
	}
}

func (d *jsonDecoder) call(client int, at time.Duration) error {
	if err := d.require(1 << fField); err != nil {
		return fmt.Errorf("invoke: %w", err)
	}
	f, known := jsonFunctions[string(d.fields[fField].text)]
	if !known {
		return fmt.Errorf("invoke: %w", unknownFunction(string(d.fields[fField].text)))
	}
	in := history.Input{F: f}
	if err := d.input(&in); err != nil {
		return fmt.Errorf("invoke of %v: %w", f, err)
	}
	return d.rec.invoke(client, at, &in)
}

var jsonFunctions = func() map[string]history.Function {
	all := make(map[string]history.Function)
	for f := range history.Function(len(functions)) {
		all[f.String()] = f
	}
	return all
}()

// input reads the fields of a call.
func (d *jsonDecoder) input(in *history.Input) (err error) {
	needed := callFields[in.F]
	if err = d.require(needed); err == nil && d.fields[keyField] == nil {
		err = d.misspelledKey()
	}
	for f := keyField; d.given>>f != 0 && err == nil; f++ {
		switch {
		case !d.given.has(f):
		case f == finalField:
			in.Final = d.fields[f].isTrue()
		case f != keyField && !needed.has(f):
			err = d.unused(f)
		case f == amountField:
			in.Amount, err = jsonInteger(d.fields[f], "amount")
		default:
			*textField(in, f), err = d.text(f)
		}
	}
	return err
}

// misspelledKey is [misspelled] for the one field of a call that may be missing. It remembers the
// names, because each event of a long history may have the same extra fields.
func (d *jsonDecoder) misspelledKey() error {
	const mostNames = 1000
	for i := 0; len(d.extra.names) > 0 && i < len(d.event.items); i += 2 {
		name := d.event.items[i].text
		if fieldNamed(name) != extraField || d.spelledWell[string(name)] {
			continue
		}
		if resembles(name, "key") {
			return misspelled(d.event, "key")
		}
		if d.spelledWell == nil || len(d.spelledWell) == mostNames {
			d.spelledWell = make(map[string]bool)
		}
		d.spelledWell[string(name)] = true
	}
	return nil
}

// textField returns the place of a field that is a text, or nil for other fields.
func textField(in *history.Input, f field) *string {
	switch f {
	case keyField:
		return &in.Key
	case oldField:
		return &in.Old
	case valueField:
		return &in.Value
	case fromField:
		return &in.From
	case toField:
		return &in.To
	default:
		return nil
	}
}

// text returns a field that is a text. Numbers, true and false stand for their text.
func (d *jsonDecoder) text(f field) (string, error) {
	if v := d.fields[f]; !v.isScalar() {
		return "", fmt.Errorf("field %q is %s: want a string or a number", f, describe(v))
	}
	return d.rec.shared.text(d.fields[f].text), nil
}

// unused returns an error if a field that has no meaning in this event says something.
func (d *jsonDecoder) unused(f field) error {
	if isZero(d.fields[f]) {
		return nil
	}
	return fmt.Errorf("unexpected field %q, which is %s: want it left out", f, describe(d.fields[f]))
}

func (d *jsonDecoder) end(client int, at time.Duration, outcome history.Outcome) error {
	op, err := d.rec.current(client)
	if err != nil {
		return err
	}
	function := op.Input.(history.Input).F
	var out history.Output
	var used fieldSet
	if outcome == history.OK {
		used, err = d.output(function, &out)
	}
	reports := outcome != history.OK && d.reports(op.Input.(history.Input))
	if reports {
		used, err = d.output(function, &out)
	}
	used |= 1 << finalField // it may repeat the call
	for f := fField; (d.given&^used)>>f != 0 && err == nil; f++ {
		if (d.given &^ used).has(f) {
			in := op.Input.(history.Input)
			err = d.repeats(&in, f)
		}
	}
	if err != nil {
		return fmt.Errorf("%v of %v: %w", outcome, function, err)
	}
	d.rec.end(op, at, outcome, out)
	if reports {
		op.Output = out
	}
	return nil
}

// reports says whether the return of an operation on logs has a value that is more than a repetition of its call.
func (d *jsonDecoder) reports(in history.Input) bool {
	ofLogs := in.F == history.Send || in.F == history.Poll || in.F == history.SendPoll
	return ofLogs && d.given.has(valueField) && !isZero(d.fields[valueField]) && string(d.fields[valueField].text) != in.Value
}

// output reads the fields of an answer, and returns those that it has used.
func (d *jsonDecoder) output(f history.Function, out *history.Output) (used fieldSet, err error) {
	switch functions[f].output {
	case "applied":
		if used, err = 1<<appliedField, d.require(1<<appliedField); err == nil {
			out.Applied, err = jsonBool(d.fields[appliedField], appliedField)
		}
		return used, err
	case "found":
		if d.given.has(foundField) {
			out.Found, err = jsonBool(d.fields[foundField], foundField)
		} else if err = misspelled(d.event, "found"); err == nil && d.fields[valueField] == nil {
			if err = misspelled(d.event, "value"); err == nil {
				err = errors.New(`missing field "found": want "found":false, or the value`)
			}
		} else {
			out.Found = d.given.has(valueField)
		}
		if used = 1 << foundField; err != nil || !out.Found {
			return used, err
		}
	case "":
		return 0, nil
	}
	if err = d.require(1 << valueField); err == nil {
		out.Value, err = d.text(valueField)
	}
	return used | 1<<valueField, err
}

// repeats checks a field of a return that is not part of its answer: it may repeat the call.
func (d *jsonDecoder) repeats(in *history.Input, f field) error {
	var called string
	switch {
	case f == fField:
		called = in.F.String()
	case f != keyField && !callFields[in.F].has(f):
		return d.unused(f)
	case f == amountField:
		called = strconv.FormatInt(in.Amount, 10)
	default:
		called = *textField(in, f)
	}
	// A value of 0 or false is more likely another value than an unused field.
	v := d.fields[f]
	if v.isScalar() && (string(v.text) == called || len(v.text) == 0) || f == amountField && isZero(v) {
		return nil
	}
	return fmt.Errorf("field %q is %s, but the client has called %v: want the same, or the field left out",
		f, describe(v), *in)
}
