package explore

import (
	"iter"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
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
func deviations(choices []choice.Decision, domains []string, servers int) iter.Seq2[position, deviation] {
	return func(yield func(position, deviation) bool) {
		crashes := slices.Contains(domains, CrashDomain)
		sent := make(map[flow]int)
		var last choice.Key
		for i, d := range choices {
			about, network := parseFlow(d.Key)
			if d.Domain == "core" {
				crashes = false // this choice ends the fault phase
			}
			if network && (d.Subject != last.Subject || d.Index != last.Index) { // first choice about this message
				last = d.Key
				f := flow{about.from, 0, about.kind}
				sent[f]++
				if crashes && about.from <= servers && !yield(position(2*i), deviation{crash: crashAfter(f, sent[f])}) {
					return
				}
			}
			if !slices.Contains(domains, d.Domain) || network && max(about.from, about.to) > servers {
				continue
			}
			for _, value := range alternatives(d.N) {
				answer := choice.Override{Key: d.Key, Value: value}
				if value != d.Value && !yield(position(2*i+1), deviation{answer: answer}) {
					return
				}
			}
		}
	}
}

// alternatives returns the answers to try for a choice among n: all of them if
// they are few, otherwise the lowest and the highest.
func alternatives(n uint64) []uint64 {
	switch n {
	case 0, 1:
		return nil
	case 2:
		return []uint64{0, 1}
	case 3:
		return []uint64{0, 1, 2}
	default:
		return []uint64{0, n - 1}
	}
}

// A flow is all messages of one kind from one node to another. If to is 0, it is
// those to any node.
type flow struct {
	from, to int
	kind     string
}

// isNetwork reports whether the choices of a domain are about messages.
func isNetwork(domain string) bool { return strings.HasPrefix(domain, "network ") }

// parseFlow parses the subject of a choice about a message, such as "1->3 Vote".
func parseFlow(key choice.Key) (f flow, ok bool) {
	if !isNetwork(key.Domain) {
		return f, false
	}
	link, kind, _ := strings.Cut(key.Subject, " ")
	from, to, _ := strings.Cut(link, "->")
	var errFrom, errTo error
	f.from, errFrom = strconv.Atoi(from)
	f.to, errTo = strconv.Atoi(to)
	f.kind = kind
	return f, errFrom == nil && errTo == nil
}

// crashAfter returns a crash of the sender after its n-th message of the flow.
func crashAfter(f flow, n int) *faults.Point {
	node := sim.NodeID(f.from)
	return &faults.Point{
		Node: node, Times: n, Sends: f.kind,
		Then: "crash", Nodes: []sim.NodeID{node}, Lasts: faults.Duration(crashLasts),
	}
}
