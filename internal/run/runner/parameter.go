package runner

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/run/faults"
)

// A Parameter is a setting of a scenario.
type Parameter struct {
	ID      string `json:"id"`
	Summary string `json:"summary"`
	Default string `json:"default"` // "" if the scenario decides when it runs

	// One of these gives the values it can have.
	Int      *Range[int]           `json:"int,omitempty"`
	Duration *Range[time.Duration] `json:"duration,omitempty"` // of virtual time
	OneOf    []string              `json:"oneOf,omitempty"`

	Size bool `json:"-"` // a smaller value makes a smaller run

	demand  bool // see [Demand]
	several bool // see [SomeOf]
}

// Demand marks a parameter with which a user asks more of the system than it promises. A correct system may then fail, so
// no search draws a value for it.
func Demand(p Parameter) Parameter {
	p.demand = true
	return p
}

// IsDemand reports whether [Demand] has marked a parameter.
func IsDemand(p Parameter) bool { return p.demand }

// A Range is an interval that includes both ends.
type Range[T any] struct {
	Min T `json:"min"`
	Max T `json:"max"`
}

// RangeOf describes the values that the parameter can have.
func RangeOf(p Parameter) string {
	switch {
	case p.Int != nil:
		return fmt.Sprintf("%d to %d", p.Int.Min, p.Int.Max)
	case p.Duration != nil:
		return fmt.Sprintf("%v to %v", p.Duration.Min, p.Duration.Max)
	default:
		return strings.Join(p.OneOf, ", ")
	}
}

// check returns an error if the parameter can't have this value.
func (p Parameter) check(value string) error {
	switch {
	case value == p.Default:
	case p.Int != nil:
		n, err := strconv.Atoi(value)
		if err != nil || n < p.Int.Min || n > p.Int.Max {
			return fmt.Errorf("%q: want a number from %d to %d", value, p.Int.Min, p.Int.Max)
		}
	case p.Duration != nil:
		d, err := time.ParseDuration(value)
		if err != nil || d < p.Duration.Min || d > p.Duration.Max {
			return fmt.Errorf("%q: want a duration from %v to %v", value, p.Duration.Min, p.Duration.Max)
		}
	case p.several:
		isUnknown := func(word string) bool { return !slices.Contains(p.OneOf, word) }
		if slices.ContainsFunc(strings.Split(value, betweenWords), isUnknown) {
			return fmt.Errorf("%q: want some of %s, with %s between them", value, strings.Join(p.OneOf, ", "), betweenWords)
		}
	default:
		if !slices.Contains(p.OneOf, value) {
			return fmt.Errorf("%q: want one of %s", value, strings.Join(p.OneOf, ", "))
		}
	}
	return nil
}

// Values are the parameters of a run by name. They have been checked.
type Values map[string]string

// Int returns the value of an integer parameter.
func (v Values) Int(name string) int {
	n, err := strconv.Atoi(v[name])
	if err != nil {
		panic(fmt.Sprintf("scenarios: parameter %s is %q, not an integer", name, v[name]))
	}
	return n
}

// Duration returns the value of a duration parameter.
func (v Values) Duration(name string) time.Duration {
	d, err := time.ParseDuration(v[name])
	if err != nil {
		panic(fmt.Sprintf("scenarios: parameter %s is %q, not a duration", name, v[name]))
	}
	return d
}

const betweenWords = "+"

// Words returns the value of a parameter that [SomeOf] has made.
func (v Values) Words(name string) []string {
	if v[name] == "" {
		return nil
	}
	return strings.Split(v[name], betweenWords)
}

// JoinWords is the inverse of [Values.Words].
func JoinWords(words []string) string { return strings.Join(words, betweenWords) }

// Int returns an integer parameter with this default and range.
func Int(id, summary string, value, min, max int) Parameter {
	return Parameter{ID: id, Summary: summary, Default: strconv.Itoa(value), Int: &Range[int]{min, max}}
}

// Size returns an integer parameter of which a smaller value makes a smaller run, such as
// the number of servers. Shrinking a failure reduces it.
func Size(id, summary string, value, min, max int) Parameter {
	p := Int(id, summary, value, min, max)
	p.Size = true
	return p
}

// Duration returns a parameter that is a duration of virtual time.
func Duration(id, summary string, value, min, max time.Duration) Parameter {
	return Parameter{ID: id, Summary: summary, Default: value.String(), Duration: &Range[time.Duration]{min, max}}
}

// OneOf returns a parameter that is one of these words. The first is the default.
func OneOf(id, summary string, words ...string) Parameter {
	return Parameter{ID: id, Summary: summary, Default: words[0], OneOf: words}
}

// SomeOf returns a parameter that has any of these words, and by default none.
func SomeOf(id, summary string, words ...string) Parameter {
	return Parameter{ID: id, Summary: summary, OneOf: words, several: true}
}

// Nodes returns the parameter for the number of servers.
func Nodes(value, min, max int) Parameter {
	return Size("nodes", "number of servers", value, min, max)
}

// Faults returns the parameter for the profile that draws the faults.
func Faults(value string) Parameter {
	summary := "profile that draws the faults"
	if value == string(faults.ProfileSwarm) {
		summary += "; unless it is set, the default search uses mix"
	}
	return Parameter{ID: "faults", Summary: summary, Default: value, OneOf: profileIDs()}
}
