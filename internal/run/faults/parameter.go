package faults

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A Parameter describes one field of a fault. It is read from the field's tags:
// "json" for the ID, "doc" for the summary, and "range" for the values allowed,
// if its type does not determine them.
type Parameter struct {
	ID      string `json:"id"` // its name in plan files
	Summary string `json:"summary"`
	Range   string `json:"range"` // the values allowed, in words

	field    int // index in the type
	optional bool
	min, max int64    // of a number or duration
	words    []string // the strings allowed; nil for any
}

// parametersOf returns the parameters of a type of fault.
func parametersOf(sample Fault) []Parameter {
	t := reflect.TypeOf(sample)
	all := make([]Parameter, t.NumField())
	for i := range all {
		f := t.Field(i)
		id, option, _ := strings.Cut(f.Tag.Get("json"), ",")
		p := Parameter{ID: id, Summary: f.Tag.Get("doc"), field: i, optional: option == "omitempty"}
		p.readRange(f.Type, f.Tag.Get("range"))
		p.Range = p.want("N", reflect.Zero(f.Type).Interface())
		all[i] = p
	}
	return all
}

// readRange reads the tag "range": "1..10", "1ms..1h" or "crash|pause".
func (p *Parameter) readRange(t reflect.Type, tag string) {
	parse := func(text string) int64 {
		if t == reflect.TypeFor[Duration]() {
			d, err := time.ParseDuration(text)
			return int64(must(d, err))
		}
		n, err := strconv.ParseInt(text, 10, 64)
		return must(n, err)
	}
	if low, high, ok := strings.Cut(tag, ".."); ok {
		p.min, p.max = parse(low), parse(high)
	} else if tag != "" {
		p.words = strings.Split(tag, "|")
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// want describes the values that the parameter may have in a cluster of that
// many nodes.
func (p *Parameter) want(nodes string, v any) string {
	switch v.(type) {
	case sim.NodeID:
		return "1 to " + nodes
	case []sim.NodeID, [][]sim.NodeID:
		return "1 to " + nodes + ", each at most once"
	case choice.Rate:
		if p.optional {
			return "0% to 100%"
		}
		return "more than 0%, at most 100%"
	case Duration:
		return short(time.Duration(p.min)) + " to " + short(time.Duration(p.max))
	case int, int64:
		return fmt.Sprintf("%d to %d", p.min, p.max)
	case network.Latency:
		return fmt.Sprintf(`"constant 1ms", "uniform 1ms..5ms", "exponential 1ms+4ms" or "lognormal 2ms 50%%", with times up to %s`, short(network.MaxLatency))
	case bool:
		return "true or false"
	case []string:
		return "names, each at most once"
	default:
		if len(p.words) > 0 {
			return strings.Join(p.words, " or ")
		}
		return "a name"
	}
}

// short returns a duration without zero minutes and seconds: "1h".
func short(d time.Duration) string {
	text := d.String()
	if hours, ok := strings.CutSuffix(text, "h0m0s"); ok {
		return hours + "h"
	}
	if minutes, ok := strings.CutSuffix(text, "m0s"); ok {
		return minutes + "m"
	}
	return text
}

// check returns an error if the parameter cannot have that value in a cluster
// of that shape.
func (p *Parameter) check(v reflect.Value, s Shape) error {
	value := v.Interface()
	if v.Kind() == reflect.String { // also of a named type
		value = v.String()
	}
	want := func(bad string) error {
		return fmt.Errorf("%s: %s: want %s", p.ID, bad, p.want(strconv.Itoa(s.Nodes), value))
	}
	if v.IsZero() || v.Kind() == reflect.Slice && v.Len() == 0 {
		if p.optional {
			return nil
		}
		return want("missing" + orZero(value))
	}
	if bad := p.bad(value, s); bad != "" {
		return want(bad)
	}
	return nil
}

// orZero returns " or " and the zero value of a type as it is written in a plan
// file, because a missing field and a zero look the same.
func orZero(value any) string {
	switch value.(type) {
	case sim.NodeID, int, int64:
		return " or 0"
	case choice.Rate, Duration:
		return fmt.Sprintf(" or %v", value)
	case network.Latency:
		return "" // the zero value is not written
	default:
		return " or empty"
	}
}

// bad returns the part of a value that is out of range, or "".
func (p *Parameter) bad(value any, s Shape) string {
	switch value := value.(type) {
	case sim.NodeID:
		if value < 1 || value > sim.NodeID(s.Nodes) {
			return strconv.FormatUint(uint64(value), 10)
		}
	case []sim.NodeID:
		for i, node := range value {
			if node < 1 || node > sim.NodeID(s.Nodes) {
				return strconv.FormatUint(uint64(node), 10)
			}
			if slices.Contains(value[:i], node) {
				return fmt.Sprintf("node %v twice", node)
			}
		}
	case [][]sim.NodeID:
		for _, group := range value {
			if bad := p.bad(group, s); bad != "" {
				return bad
			}
		}
	case choice.Rate:
		if value < 0 || value > choice.Always {
			return value.String()
		}
	case Duration:
		if int64(value) < p.min || int64(value) > p.max {
			return value.String()
		}
	case int:
		return p.bad(int64(value), s)
	case int64:
		if value < p.min || value > p.max {
			return strconv.FormatInt(value, 10)
		}
	case string:
		if len(p.words) > 0 && !slices.Contains(p.words, value) {
			return strconv.Quote(value)
		}
	case []string:
		for i, name := range value {
			if name == "" {
				return "an empty name"
			}
			if slices.Contains(value[:i], name) {
				return fmt.Sprintf("%q twice", name)
			}
		}
	}
	return ""
}
