package protocoltest

import (
	"strconv"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/protocols/mistake"
)

// Args returns a command's arguments of the form VALUE.
func Args(d *datadriven.TestData) (values []string) {
	for _, arg := range d.CmdArgs {
		if len(arg.Vals) == 0 {
			values = append(values, arg.Key)
		}
	}
	return values
}

// NamedNumbers returns the numbers of a command's argument of the form
// name=(N, ...), or none if it has no such argument.
func NamedNumbers[T Integer](t *testing.T, d *datadriven.TestData, name string) []T {
	t.Helper()
	arg, _ := d.Arg(name)
	return Numbers[T](t, arg.Vals)
}

// Integer is the types that [Number] returns.
type Integer interface{ ~int | ~int64 | ~uint64 }

// Numbers parses integers.
func Numbers[T Integer](t *testing.T, texts []string) (all []T) {
	t.Helper()
	for _, text := range texts {
		all = append(all, Number[T](t, text))
	}
	return all
}

// Number parses an integer.
func Number[T Integer](t *testing.T, text string) T {
	t.Helper()
	n, err := strconv.Atoi(text)
	if err != nil {
		t.Fatal(err)
	}
	return T(n)
}

// Duration parses a duration.
func Duration(t *testing.T, text string) time.Duration {
	t.Helper()
	d, err := time.ParseDuration(text)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// Plant plants the mistake that a command's argument mistake=ID names, if there
// is one, in rules, and returns them.
func Plant[Rules any](t *testing.T, d *datadriven.TestData, mistakes mistake.List[Rules], rules *Rules) *Rules {
	t.Helper()
	var id string
	if d.MaybeScanArgs(t, "mistake", &id) && !mistakes.Plant(id, rules) {
		d.Fatalf(t, "unknown mistake %q", id)
	}
	return rules
}
