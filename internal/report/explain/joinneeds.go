package explain

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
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

// joinNeeds groups needs, which are in the order of time, into faults. A partition loses many messages, and one crash may
// strike several servers. If each counted, a failure would need more faults than its run has had. So needs with the same
// effect are joined, until there are no more of them than the plan has entries.
func (fr *frame) joinNeeds(needs []need) (faults [][]need) {
	for _, n := range needs {
		faults = append(faults, []need{n})
	}
	planned := fr.result.Planned()
	if planned.Config.Steps != nil { // the list has come from no plan
		return faults
	}
	for _, related := range relations {
		if len(faults) <= len(WithoutPacing(planned.Plan)) {
			break
		}
		alike := groupBy(faults, func(a, b []need) bool { return a[0].effect == b[0].effect && related(a[0], b[0]) })
		faults = nil
		for _, group := range alike {
			faults = append(faults, slices.Concat(group...))
		}
	}
	return faults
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
