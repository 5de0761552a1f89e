package faults

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"seedbed.example/internal/base/duration"
	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/textfile"
	"seedbed.example/internal/core/faultkind"
)

// A wireEntry has the JSON fields that all entries share.
type wireEntry struct {
	At    string       `json:"at"`
	For   string       `json:"for,omitempty"`
	Fault faultkind.ID `json:"fault"`
}

// MarshalJSON writes the entry as one object with the fields of the fault:
// {"at":"1.2s","for":"300ms","fault":"partition","groups":[[1,2],[3,4,5]]}.
func (e Entry) MarshalJSON() ([]byte, error) {
	head := wireEntry{At: e.At.String(), Fault: KindOf(e.Fault)}
	if e.For > 0 {
		head.For = e.For.String()
	}
	first, err := json.Marshal(head)
	if err != nil {
		return nil, err
	}
	rest, err := json.Marshal(e.Fault)
	if err != nil {
		return nil, err
	}
	if string(rest) == "{}" {
		return first, nil
	}
	return append(append(first[:len(first)-1], ','), rest[1:]...), nil
}

// UnmarshalJSON reads what [Entry.MarshalJSON] writes. Unknown faults, and
// unknown or repeated fields, are errors.
func (e *Entry) UnmarshalJSON(data []byte) error {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(data, &fields); err != nil {
		return jsonfile.Explain(err)
	}
	if err := checkTimes(fields); err != nil {
		return err
	}
	var head wireEntry
	if err := json.Unmarshal(data, &head); err != nil {
		return jsonfile.Explain(err)
	}
	if name, _ := jsonfile.RepeatedField(data); name != "" {
		return fmt.Errorf("%s: repeated field", name)
	}
	at, err := duration.Parse(head.At)
	if err != nil {
		return fmt.Errorf("at: %q is not a duration such as 1.5s", head.At)
	}
	var length time.Duration
	if head.For != "" {
		if length, err = duration.Parse(head.For); err != nil {
			return fmt.Errorf("for: %q is not a duration such as 300ms", head.For)
		}
	}
	kind, ok := FindKind(head.Fault)
	if !ok {
		return fmt.Errorf("fault: unknown fault %q: want one of %s", head.Fault, strings.Join(kindIDs(), ", "))
	}
	for _, name := range []string{"at", "for", "fault"} {
		delete(fields, name)
	}
	if kind.id == faultkind.React {
		delete(fields, "byType") // stored plans may have it, and it has no meaning today
	}
	if err := kind.checkFields(fields); err != nil {
		return fmt.Errorf("%s: %w", head.Fault, err)
	}
	rest, err := json.Marshal(fields)
	if err != nil {
		return err
	}
	fault, err := kind.decode(rest)
	if err != nil {
		return fmt.Errorf("%s: %w", head.Fault, jsonfile.Explain(err))
	}
	*e = Entry{At: at, For: length, Fault: fault}
	return nil
}

// maxPlanBytes is the size limit of plan files.
const maxPlanBytes = 16 << 20

// planVersion is the latest version of the format of plans.
const planVersion = 1

// ReadPlan reads a plan from JSON, an array of entries:
//
//	[
//	{"at":"1s","for":"500ms","fault":"partition","groups":[[1,2],[3,4,5]]},
//	{"at":"2s","fault":"loss","rate":"20%"}
//	]
//
// [Kinds] describes the fields of each fault. Errors name the line. The text may have comments and trailing
// commas, a byte order mark, and be UTF-16 or compressed with gzip.
//
// Such an array is version 1 of the format. A file can also state its version, and
// is refused if that is newer:
//
//	{"seedbed-plan": 1, "faults": [...]}
func ReadPlan(in io.Reader) (Plan, error) {
	data, err := textfile.ReadAll(in, "the plan", maxPlanBytes)
	if err != nil {
		return nil, err
	}
	jsonfile.Standardize(data)
	// A decoder that reads entry by entry has no true offset for a syntax error.
	if err := json.NewDecoder(bytes.NewReader(data)).Decode(new(json.RawMessage)); err != nil {
		return nil, jsonfile.At(data, int64(len(data)), err)
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	read := readEntries
	if isPlanObject(data) {
		read = readVersioned
	}
	plan, err := read(data, decoder)
	if err != nil {
		return nil, err
	}
	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return nil, jsonfile.At(data, decoder.InputOffset(), errors.New("unexpected text after the plan"))
	}
	return plan, nil
}

// isPlanObject tells a plan with a version, even a damaged one, from an array and from other objects, such as a
// single entry.
func isPlanObject(data []byte) bool {
	if !bytes.HasPrefix(bytes.TrimSpace(data), []byte("{")) {
		return false
	}
	var fields map[string]json.RawMessage
	return json.Unmarshal(data, &fields) != nil || fields["seedbed-plan"] != nil || fields["faults"] != nil
}

// readVersioned reads the object that has the version and the entries of a plan.
func readVersioned(data []byte, decoder *json.Decoder) (plan Plan, err error) {
	if err := jsonfile.CheckVersion(data, "plan", planVersion); err != nil {
		return nil, err
	}
	fail := func(err error) (Plan, error) { return nil, jsonfile.At(data, decoder.InputOffset(), err) }
	if _, err := decoder.Token(); err != nil {
		return fail(err)
	}
	seen := make(map[json.Token]bool)
	for decoder.More() {
		name, err := decoder.Token()
		switch {
		case err != nil:
			return fail(err)
		case seen[name]:
			return fail(fmt.Errorf("%s: repeated field", name))
		case name == "faults":
			plan, err = readEntries(data, decoder)
		case name == "seedbed-plan":
			_, err = decoder.Token()
		default:
			return fail(fmt.Errorf(`unknown field %q: want "seedbed-plan" and "faults"`, name))
		}
		if err != nil {
			return nil, err
		}
		seen[name] = true
	}
	if !seen["faults"] {
		return fail(errors.New(`missing field "faults": want an array of faults, which may be empty`))
	}
	_, err = decoder.Token()
	return plan, err
}

// readEntries reads an array of entries.
func readEntries(data []byte, decoder *json.Decoder) (Plan, error) {
	if token, err := decoder.Token(); err != nil {
		return nil, jsonfile.At(data, decoder.InputOffset(), err)
	} else if token != json.Delim('[') {
		return nil, jsonfile.At(data, decoder.InputOffset(), fmt.Errorf("found %v: want a JSON array of faults", token))
	}
	var plan Plan
	for decoder.More() {
		start := decoder.InputOffset()
		var e Entry
		if err := decoder.Decode(&e); err != nil {
			return nil, jsonfile.At(data, start+leading(data[start:]), fmt.Errorf("entry %d: %w", len(plan)+1, err))
		}
		plan = append(plan, e)
	}
	if _, err := decoder.Token(); err != nil {
		return nil, jsonfile.At(data, decoder.InputOffset(), err)
	}
	return plan, nil
}

// leading returns the number of spaces and commas before the next value.
func leading(data []byte) int64 {
	return int64(len(data) - len(bytes.TrimLeft(data, " \t\r\n,")))
}

// WriteJSON writes the plan as an array in the format of [ReadPlan], one entry per line.
func (p Plan) WriteJSON(out io.Writer) error {
	var b bytes.Buffer
	b.WriteString("[\n")
	for i, e := range p {
		line, err := json.Marshal(e)
		if err != nil {
			return err
		}
		b.Write(line)
		if i < len(p)-1 {
			b.WriteByte(',')
		}
		b.WriteByte('\n')
	}
	b.WriteString("]\n")
	_, err := out.Write(b.Bytes())
	return err
}
