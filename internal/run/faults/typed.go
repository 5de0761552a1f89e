package faults

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/sim/choice"
)

// checkTimes returns an error that gives the right spelling if a time of an entry is a number, which has no unit.
func checkTimes(fields map[string]json.RawMessage) error {
	for _, name := range []string{"at", "for"} {
		if err := withoutUnit(name, fields[name], "s"); err != nil {
			return err
		}
	}
	return nil
}

func withoutUnit(name string, value json.RawMessage, unit string) error {
	if len(value) == 0 || !strings.ContainsRune("-0123456789", rune(value[0])) {
		return nil
	}
	return fmt.Errorf(`%s is %.20s: want a string with a unit, such as "%.20[2]s%s"`, name, value, unit)
}

// checkFields is like checkTimes for the other fields, and names the right ones if one is unknown.
func (k Kind) checkFields(fields map[string]json.RawMessage) error {
	known := []string{"at", "for", "fault"}
	for _, p := range k.Parameters {
		known = append(known, p.ID)
		var err error
		switch reflect.TypeOf(k.sample).Field(p.field).Type {
		case reflect.TypeFor[Duration]():
			err = withoutUnit(p.ID, fields[p.ID], "s")
		case reflect.TypeFor[choice.Rate]():
			err = withoutUnit(p.ID, fields[p.ID], "%")
		}
		if err != nil {
			return err
		}
	}
	for _, name := range sorted.Keys(fields) {
		if !slices.ContainsFunc(known[3:], func(id string) bool { return strings.EqualFold(id, name) }) {
			return fmt.Errorf("unknown field %q: want %s", name, strings.Join(known, ", "))
		}
	}
	return nil
}
