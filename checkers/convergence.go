package checkers

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/sorted"
)

// A Replica is the state of one replica.
type Replica struct {
	Name  string            // "node 2"
	State map[string]string // values by key
}

// Converged checks that all replicas have the same state as the first one. Use
// it after the faults have ended, when replicas have had time to exchange all
// updates: replicas that have received the same updates must then be equal
// (Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free replicated data
// types", 2011, section 2.2).
//
// There is one violation for each replica that differs. It names the first key
// that differs, in sorted order. Its kind is "missing key" if one of the two
// replicas lacks the key, otherwise "different value".
func Converged(replicas []Replica) []Violation {
	var found []Violation
	for i := 1; i < len(replicas); i++ {
		if keys := differences(replicas[0].State, replicas[i].State); len(keys) > 0 {
			found = append(found, divergence(&replicas[0], &replicas[i], keys))
		}
	}
	return found
}

// differences returns the keys at which two states differ, sorted.
func differences(a, b map[string]string) []string {
	keys := append(sorted.Keys(a), sorted.Keys(b)...)
	sorted.Strings(keys)
	return slices.DeleteFunc(slices.Compact(keys), func(key string) bool {
		x, inA := a[key]
		y, inB := b[key]
		return inA == inB && x == y
	})
}

func divergence(a, b *Replica, keys []string) Violation {
	v := Violation{Checker: "convergence", Kind: "different value"}
	x, inA := valueAt(a, keys[0])
	y, inB := valueAt(b, keys[0])
	if !inA || !inB {
		v.Kind = "missing key"
	}
	v.Message = fmt.Sprintf("key %q: %s, but %s", keys[0], x, y)
	switch others := len(keys) - 1; others {
	case 0:
	case 1:
		v.Message += " (and 1 other key differs)"
	default:
		v.Message += fmt.Sprintf(" (and %d other keys differ)", others)
	}
	return v
}

// valueAt returns a clause with the value of a key: node 2 has "1".
func valueAt(r *Replica, key string) (clause string, found bool) {
	value, found := r.State[key]
	if !found {
		return r.Name + " has nothing", false
	}
	return fmt.Sprintf("%s has %q", r.Name, value), true
}
