package replayer

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
)

// A name is a part of a saved run that comes from the code under test, and is lost when that is refactored.
type name struct {
	of   string // one of the constants below, or for a code location the operation of a [faults.Place]
	text string
}

const (
	ofMessage     = string(opkind.Message)
	ofPoint       = string(opkind.Point)
	ofAlternative = "alternative"
	ofAction      = "action"
	ofClient      = "client"

	// These are the subjects of choices in a domain.
	ofRandom = "rand"
	ofSite   = "rare pause" // has the life of a machine, and a hash of the functions in which it pauses
)

// ofPlace returns what [faults.Place.In] is the name of.
func ofPlace(operation opkind.ID) string {
	switch operation {
	case opkind.Incoming:
		return ofMessage
	case opkind.Answer:
		return string(opkind.Send)
	}
	return string(operation)
}

// A renaming has the replacements of some names.
type renaming map[name]string

func (r renaming) apply(c runner.Config) runner.Config {
	if len(r) == 0 {
		return c
	}
	return mapNames(c, func(n name) string { return cmp.Or(r[n], n.text) })
}

// namesIn returns the distinct names of some runs, in order.
func namesIn(configs ...runner.Config) (names []name) {
	for _, c := range configs {
		mapNames(c, func(n name) string {
			if n.text != "" && !slices.Contains(names, n) {
				names = append(names, n)
			}
			return n.text
		})
	}
	return names
}

// mapNames returns a copy of a run in which each name, also an empty one, is replaced.
func mapNames(c runner.Config, replace func(name) string) runner.Config {
	c.Plan, c.Overrides = slices.Clone(c.Plan), slices.Clone(c.Overrides)
	for i, e := range c.Plan {
		c.Plan[i].Fault = mapNamesOfFault(e.Fault, replace)
	}
	for i, o := range c.Overrides {
		if flow, ok := runspec.ParseFlow(o.Key); ok {
			c.Overrides[i].Subject = strings.TrimSuffix(o.Subject, flow.Kind) + replace(name{ofMessage, flow.Kind})
		} else if o.Domain == ofRandom || o.Domain == ofSite {
			c.Overrides[i].Subject = replace(name{o.Domain, o.Subject})
		}
	}
	return c
}

func mapNamesOfFault(fault faults.Fault, replace func(name) string) faults.Fault {
	switch f := fault.(type) {
	case faults.Place:
		f.In = replace(name{ofPlace(opkind.ID(f.Operation)), f.In})
		return f
	case faults.Point:
		f.Sends = replace(name{ofMessage, f.Sends})
		f.Passes = replace(name{ofPoint, f.Passes})
		return f
	case faults.Buggify:
		f.Name = replace(name{ofAlternative, f.Name})
		return f
	case faults.ClientPause:
		f.Client = replace(name{ofClient, f.Client})
		return f
	case faults.ClientCut:
		f.Client = replace(name{ofClient, f.Client})
		return f
	case faults.ClientCrash:
		f.Client = replace(name{ofClient, f.Client})
		return f
	case faults.ClientDeath:
		f.Client = replace(name{ofClient, f.Client})
		return f
	case faults.Cue:
		f.Client = replace(name{ofClient, f.Client})
		return f
	case faults.Action:
		f.Name = replace(name{ofAction, f.Name})
		return f
	}
	var types []string
	for _, old := range runspec.MessageTypes(fault) {
		today := replace(name{ofMessage, old})
		if !slices.Contains(types, today) {
			types = append(types, today)
		}
	}
	if types == nil {
		return fault
	}
	return edited(fault, func(f reflect.Value) { f.FieldByName("Kinds").Set(reflect.ValueOf(types)) })
}

// similarity returns how much of two names is the same at their beginnings and their ends.
func similarity(a, b string) int {
	shorter := min(len(a), len(b))
	prefix, suffix := 0, 0
	for prefix < shorter && a[prefix] == b[prefix] {
		prefix++
	}
	for prefix+suffix < shorter && a[len(a)-1-suffix] == b[len(b)-1-suffix] {
		suffix++
	}
	return prefix + suffix
}
