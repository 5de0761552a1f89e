package strategy

import (
	"iter"
	"slices"

	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A deviation is one difference from the benign run: another answer to a choice,
// or a crash after a certain message.
type deviation struct {
	answer choice.Override
	crash  *faults.Point // nil for an answer
}

// domain returns the domain that the deviation belongs to.
func (d deviation) domain() string {
	if d.crash != nil {
		return CrashDomain
	}
	return d.answer.Domain
}

// A position orders the deviations of one run by the number of the choice. A
// crash after a message comes before choices about that message.
type position int

// deviations returns all single deviations from a run with these choices, in
// order. They are in the given domains; those about the network are about
// messages between servers only. Servers have the IDs 1 to n.
func deviations(choices []choicelog.Decision, domains []string, servers int) iter.Seq2[position, deviation] {
	return func(yield func(position, deviation) bool) {
		crashes := slices.Contains(domains, CrashDomain)
		sent := make(map[runspec.Flow]int)
		var last choice.Key
		for i, d := range choices {
			about, network := runspec.ParseFlow(d.Key)
			if d.Domain == "core" || d.Domain == "rest" {
				crashes = false // these choices follow the fault phase
			}
			if network && (d.Subject != last.Subject || d.Index != last.Index) { // first choice about this message
				last = d.Key
				f := runspec.Flow{From: about.From, Kind: about.Kind}
				sent[f]++
				if crashes && about.From <= servers && !yield(position(2*i), deviation{crash: crashAfter(f, sent[f])}) {
					return
				}
			}
			if !slices.Contains(domains, d.Domain) || network && max(about.From, about.To) > servers {
				continue
			}
			for _, value := range alternatives(d) {
				answer := choice.Override{Key: d.Key, Value: value}
				if value != d.Value && !yield(position(2*i+1), deviation{answer: answer}) {
					return
				}
			}
		}
	}
}

// alternatives returns the answers to try for a choice: all of them if they are few, otherwise a low and a high one.
func alternatives(d choicelog.Decision) []uint64 {
	const few = 256 // of so many values, random numbers are often the same
	switch {
	case d.N <= 1:
		return nil
	case d.N == 2:
		return []uint64{0, 1}
	case d.N == 3:
		return []uint64{0, 1, 2}
	case d.Own && d.N > few: // with the lowest and the highest one, two deviations would make two IDs equal
		offset := d.Value / 16
		return []uint64{offset, d.N - 1 - offset}
	default:
		return []uint64{0, d.N - 1}
	}
}

// crashAfter returns a crash of the sender after its n-th message of the flow.
func crashAfter(f runspec.Flow, n int) *faults.Point {
	node := sim.NodeID(f.From)
	return &faults.Point{
		Node: node, Times: n, Sends: f.Kind,
		Then: string(faultkind.Crash), Nodes: []sim.NodeID{node}, Lasts: faults.Duration(crashLasts),
	}
}
