// Package assertion reads the lines that the Antithesis SDK for Go writes to its local output file. Each is a JSON
// object with one field, whose name says what it is.
package assertion

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/plugin/watch/evidence"
)

// Module is the path of the SDK's module. Tracker is the package variable in which it notes what it has written; a
// binary has it unless its assertions do nothing.
const (
	Module  = "github.com/antithesishq/antithesis-sdk-go"
	Tracker = Module + "/assert.assertTracker"
)

// Variable is the variable of the environment that names the file, and Path is its default.
const (
	Variable = "ANTITHESIS_SDK_LOCAL_OUTPUT"
	Path     = "/dev/assertions"
)

// A Kind says what an assertion claims.
type Kind int

// The kinds of assertions.
const (
	Always      Kind = iota // its condition holds whenever it is reached
	Unreachable             // it is never reached
	Sometimes               // its condition holds in some run; Reachable is one whose condition is always true
)

// An Assertion is one evaluation of an assertion, or its declaration.
type Assertion struct {
	Kind     Kind
	Message  string
	Reached  bool // false in a declaration, which instrumented programs write when they start
	Required bool // it must be reached in some run
	Holds    bool
	Place    string // "store.go:47", or ""

	details map[string]json.RawMessage
}

// withoutCgo is an assertion of the SDK itself, which fails in every program that is built without cgo.
const withoutCgo = "Go application under test compiled with CGO enabled"

// Parse reads a line. It returns an assertion, or an event that belongs into a log, or neither if the line is only for
// the platform of the SDK.
func Parse(line []byte) (a *Assertion, event string, err error) {
	if line = bytes.TrimSpace(line); len(line) == 0 {
		return nil, "", nil
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(line, &fields); err != nil || len(fields) != 1 {
		return nil, "", errors.New("want a JSON object with one field")
	}
	if fields["antithesis_sdk"] != nil || fields["antithesis_guidance"] != nil {
		return nil, "", nil
	}
	body := fields["antithesis_assert"]
	if body == nil {
		return nil, string(line), nil
	}
	if a, err = parseAssertion(body); err != nil || a.Message == withoutCgo {
		return nil, "", err
	}
	return a, "", nil
}

func parseAssertion(body []byte) (*Assertion, error) {
	var wire struct {
		Type      string `json:"assert_type"`
		Message   string `json:"message"`
		ID        string `json:"id"`
		Hit       *bool  `json:"hit"`
		MustHit   bool   `json:"must_hit"`
		Condition *bool  `json:"condition"`
		Location  struct {
			File string `json:"file"`
			Line int    `json:"begin_line"`
		} `json:"location"`
		Details json.RawMessage `json:"details"`
	}
	if err := json.Unmarshal(body, &wire); err != nil {
		return nil, jsonfile.Explain(err)
	}
	if wire.Hit == nil || wire.Condition == nil {
		return nil, errors.New(`want the fields "hit" and "condition"`)
	}
	a := &Assertion{
		Message: cmp.Or(wire.Message, wire.ID), Reached: *wire.Hit, Required: wire.MustHit, Holds: *wire.Condition,
	}
	switch {
	case wire.Type == "always":
		a.Kind = Always
	case wire.Type == "sometimes":
		a.Kind = Sometimes
	case wire.Type == "reachability" && wire.MustHit:
		a.Kind, a.Holds = Sometimes, true
	case wire.Type == "reachability":
		a.Kind, a.Holds = Unreachable, false
	default:
		return nil, fmt.Errorf("assert_type: %q: want always, sometimes or reachability", wire.Type)
	}
	if wire.Location.File != "" { // without the directory, which differs from computer to computer
		a.Place = fmt.Sprintf("%s:%d", path.Base(wire.Location.File), wire.Location.Line)
	}
	if len(wire.Details) > 0 && json.Unmarshal(wire.Details, &a.details) != nil {
		a.details = map[string]json.RawMessage{"details": wire.Details}
	}
	return a, nil
}

// Details returns the details as indented lines, each of which begins with a newline.
func (a *Assertion) Details() string {
	const longest = 4000
	var b strings.Builder
	for _, name := range sorted.Keys(a.details) {
		value := string(a.details[name])
		if text := ""; json.Unmarshal(a.details[name], &text) == nil && strings.Contains(text, "\n") {
			value = strings.ReplaceAll(strings.TrimSpace(text), "\n", "\n    ") // such as a stack
		}
		if len(value) > longest {
			value = strings.ToValidUTF8(value[:longest], "") + "..."
		}
		fmt.Fprintf(&b, "\n  %s: %s", name, value)
	}
	return b.String()
}

// AboutError reports whether a failed assertion says that an operation has returned an error: one of its details is an
// error, or it is unreachable and its message calls itself an error. Other assertions are invariants, which must hold
// whatever fails.
func (a *Assertion) AboutError() bool {
	if len(a.errors()) > 0 {
		return true
	}
	words := strings.FieldsFunc(strings.ToLower(a.Message), func(r rune) bool { return !unicode.IsLetter(r) })
	if len(words) == 0 || a.Kind != Unreachable {
		return false
	}
	// "fsync failed" and "failed to sync" report an error, but "write lost after a failed sync" does not.
	blames := func(word string) bool { return slices.Contains([]string{"error", "failed", "failure"}, word) }
	return (blames(words[0]) || blames(words[len(words)-1])) && !slices.Contains(words, "after")
}

// AboutOtherError reports whether the details of an assertion have the texts of errors, and none is that of a disk. An error
// that the SDK has written as an object or a number may be any.
func (a *Assertion) AboutOtherError() bool {
	values := a.errors()
	mayBeOfDisk := func(value string) bool { return !strings.HasPrefix(value, `"`) || evidence.NamesDiskError(value) }
	return len(values) > 0 && !slices.ContainsFunc(values, mayBeOfDisk)
}

// errors returns the details that are errors, as JSON.
func (a *Assertion) errors() (values []string) {
	for _, name := range sorted.Keys(a.details) {
		value := string(a.details[name])
		isError := slices.ContainsFunc([]string{"err", "error", "errno"}, func(ending string) bool {
			return strings.HasSuffix(strings.ToLower(name), ending)
		})
		isSet := !slices.Contains([]string{"null", `""`, `"<nil>"`, "0", "false"}, value)
		if isError && isSet || evidence.NamesDiskError(value) {
			values = append(values, value)
		}
	}
	return values
}

// Brief returns the message of an assertion with its place. Its details are left out, since they differ from run to run.
func (a *Assertion) Brief() string {
	if a.Place == "" {
		return strconv.Quote(a.Message)
	}
	return strconv.Quote(a.Message) + " at " + a.Place
}
