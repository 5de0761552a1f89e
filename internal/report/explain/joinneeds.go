package explain

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// An effect is what a needed fault does, if one entry of a plan can do that several times.
type effect int

const (
	uniqueEffect effect = iota // of which each entry has one
	delayEffect
	lossEffect
	duplicateEffect
	pauseEffect
	crashEffect
)

// relations say which needs can be parts of one fault, from the most likely to the least.
var relations = []func(a, b need) bool{
	func(a, b need) bool { return a.effect == crashEffect && a.at == b.at },
	func(a, _ need) bool { return a.effect == delayEffect },
	func(a, _ need) bool { return a.effect == lossEffect },
	func(a, _ need) bool { return a.effect == duplicateEffect },
	func(a, b need) bool { return a.effect == pauseEffect && a.node == b.node },
	func(a, b need) bool { return a.effect == crashEffect && a.node == b.node },
	func(a, _ need) bool { return a.effect != uniqueEffect },
}

// kindOfDomain has the choices that decide whether, or how hard, an entry of a plan strikes one message or one call.
// Those of disks are in [diskChoices].
var kindOfDomain = map[string]faultkind.ID{
	"network loss":                faultkind.Loss,
	"network delay":               faultkind.Delay,
	"network delay of the copy":   faultkind.Delay,
	"network duplicate":           faultkind.Duplicate,
	"network reorder":             faultkind.Reorder,
	"network reorder of the copy": faultkind.Reorder,
	"network corruption":          faultkind.Corrupt,
	"network damage":              faultkind.Corrupt,
	"buggify":                     faultkind.Buggify,
}

// A chosen says which entries of a plan can have offered a choice.
type chosen struct {
	kind faultkind.ID // of the fault whose single effect the choice decides; "" if there is none
	disk sim.NodeID   // the server on whose disk it does that, or 0
}

// chosenBy describes the choice that a neighbor lacks. It returns the zero value if the neighbor lacks something else.
func (fr *frame) chosenBy(n Neighbor) chosen {
	for _, o := range fr.result.Config.Overrides {
		c := chosen{kind: kindOfDomain[o.Domain]}
		ofDisk, isOfDisk := diskChoices[o.Domain]
		if isOfDisk {
			c.kind = ofDisk.kind
			c.disk, _ = fileOf(fr.result.World, o.Key)
		}
		if c.kind != "" && NameChoice(fr.result, o.Key) == n.Without {
			return c
		}
	}
	return chosen{}
}

// isOfferedBy reports whether a fault is of the kind of a choice, and can strike the disk that the choice is about.
func (c chosen) isOfferedBy(f faults.Fault) bool {
	if c.kind == "" || f == nil || !faults.Causes(f, c.kind) {
		return false
	}
	victims := faults.VictimsOf(f) // if it names none, it can strike any
	return c.disk == 0 || len(victims) == 0 || slices.Contains(victims, c.disk)
}

// withEffects makes a fault of each need, except that a choice is a part of the entry that has offered it. A rule that delays
// messages and the delay of one message are a single fault.
func withEffects(needs []need) (joined [][]need) {
	effects := make([][]need, len(needs))
	isPart := make([]bool, len(needs))
	for i, n := range needs {
		for j, rule := range slices.Backward(needs) {
			hasBegun := n.at < 0 || rule.at <= n.at
			if hasBegun && n.chosen.isOfferedBy(rule.entry) {
				effects[j], isPart[i] = append(effects[j], n), true
				break
			}
		}
	}
	for i, n := range needs {
		if !isPart[i] {
			joined = append(joined, append([]need{n}, effects[i]...))
		}
	}
	return joined
}

// joinNeeds groups needs, which are in the order of time, into faults. A partition loses many messages, and one crash may
// strike several servers. If each counted, a failure would need more faults than its run has had. So needs with the same
// effect are joined, until there are no more of them than the plan has entries.
func (fr *frame) joinNeeds(needs []need) [][]need {
	joined := withEffects(needs)
	planned := fr.result.Planned()
	if planned.Config.Steps != nil { // the list has come from no plan
		return joined
	}
	for _, related := range relations {
		if len(joined) <= len(WithoutPacing(planned.Plan)) {
			break
		}
		alike := groupBy(joined, func(a, b []need) bool { return a[0].effect == b[0].effect && related(a[0], b[0]) })
		joined = nil
		for _, group := range alike {
			joined = append(joined, slices.Concat(group...))
		}
	}
	return joined
}

// textOfParts describes a fault, with a line for each of its first parts.
func (fr *frame) textOfParts(parts []need) string {
	const most = 4
	shown := parts
	if len(parts) > most {
		shown = parts[:most-1]
	}
	var lines []string
	for _, n := range shown {
		lines = append(lines, n.text+stepsOf(n.lines, fr.stepOf))
	}
	rest := parts[len(shown):]
	if len(rest) > 0 {
		var marked []*Line
		for _, n := range rest {
			marked = append(marked, n.lines...)
		}
		lines = append(lines, fmt.Sprintf("and so on, %s%s", prose.Count(len(rest), "more time"), stepsOf(marked, fr.stepOf)))
	}
	return strings.Join(lines, ";\n")
}
