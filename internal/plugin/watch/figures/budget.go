package figures

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
)

// A budget is the highest value that a figure may have in a run.
type budget struct {
	figure string
	limit  float64
}

// An Overrun is a figure beyond its budget.
type Overrun struct {
	Figure, Message string
	Excess          int // in thousandths of the budget, from 1 to MostExcess
}

// MostExcess is that of twice the budget, which shows the cause as well as a storm does. Shrinking need not keep more.
const MostExcess = 1000

// Budget is scenarios.Budget, which has its documentation.
func Budget(w *engine.World, figure string, limit float64) {
	_, ok := parse(figure)
	if !ok || limit < 0 || math.IsNaN(limit) {
		panic(fmt.Sprintf(`Budget(%q, %v): want a figure such as "msgs/op" or "p99-latency-ns", and a limit from 0`, figure, limit))
	}
	m := Attach(w)
	m.budgets = append(m.budgets, budget{figure, limit})
	watch.Examined(w).Count(strconv.Quote(figure), evidence.WithinBudget(figure), 0)
}

// NeedsLoad reports whether a run can exceed the budget of a figure merely by having fewer operations: heartbeats cost as
// much without any, the 99th percentile of a few values is their maximum, and two outages look like one if no client asks
// in between.
func NeedsLoad(figure string) bool {
	n, _ := parse(figure)
	return n.per == "op" || n.per == "" && n.perMillion < million || n.of == recovery
}

// Overruns returns the figures that are beyond their budgets.
func (m *Meter) Overruns() (all []Overrun) {
	for _, b := range m.budgets {
		value, measured := m.Value(b.figure)
		switch {
		case !measured:
		case value <= b.limit:
			watch.Examined(m.world).Count(strconv.Quote(b.figure), evidence.WithinBudget(b.figure), 1)
		default:
			excess := min(math.Ceil(1000*(value-b.limit)/b.limit), MostExcess)
			message := fmt.Sprintf("%s is %s, and its budget is %s\n%s",
				b.figure, format(b.figure, value), format(b.figure, b.limit), m.explain(b.figure))
			all = append(all, Overrun{b.figure, message, int(excess)})
		}
	}
	return all
}

// A storm would otherwise go on for millions of messages, which are too many to shrink and to record.
const (
	leastStorm      = 20_000 // messages
	spareOperations = 1000
)

// stopStorm ends a run whose messages have used up the budget for ten times as many operations as it has had or plans, and
// spareOperations more.
func (m *Meter) stopStorm() {
	called := m.world.History().Len()
	for _, b := range m.budgets {
		n, _ := parse(b.figure)
		allowed := b.limit
		if n.per == "op" {
			allowed *= float64(10*max(called, m.planned) + spareOperations)
		}
		isOfMessages := n.of == messages || n.of == bytes
		if isOfMessages && float64(m.totals[n.of]) > allowed && len(m.world.Violations()) == 0 {
			m.world.Violate(checkname.Budget, b.figure, "%s is far beyond its budget of %s, so the run was stopped\n%s",
				b.figure, format(b.figure, b.limit), m.breakDown(n.of, prose.LargeCount(called, "operation")+" so far"))
		}
	}
}

// mostShown is how many parts or samples explain a figure.
const mostShown = 4

// explain says what makes up a figure.
func (m *Meter) explain(figure string) string {
	n, _ := parse(figure)
	if n.per == "" {
		highest := m.highestFirst(n.of)
		var lines []string
		for _, s := range highest[:min(len(highest), mostShown)] {
			lines = append(lines, format(figure, float64(s.value))+m.describe(n.of, s))
		}
		return "the highest of " + prose.LargeCount(len(highest), "value") + ":\n  " + strings.Join(lines, "\n  ")
	}
	return m.breakDown(n.of, prose.LargeCount(m.operations, "answered operation"))
}

// breakDown returns a total, which was spent on some operations, and its largest parts.
func (m *Meter) breakDown(total, operations string) string {
	byWhat, byNode := make(map[string]int64), make(map[string]int64)
	for p, count := range m.parts { //seedbed:allow the sums do not depend on the order
		if p.total == total && count != 0 {
			byWhat[p.what] += count
			byNode[p.node] += count
		}
	}
	return fmt.Sprintf("%s in all, for %s: %s\nby node: %s", prose.Large(m.totals[total]), operations, largest(byWhat), largest(byNode))
}

// describe returns the words that follow the value of a sample.
func (m *Meter) describe(distribution string, s sample) string {
	at := s.at.Round(time.Microsecond)
	if distribution == recovery {
		return fmt.Sprintf(" from %v on, in which clients waited and none was served", at)
	}
	for _, op := range m.called {
		if distribution == latency && op.Call == s.at && int64(op.Return-op.Call) == s.value {
			return fmt.Sprintf(" from %v on, for client %d: %.100s", at, op.Client, fmt.Sprint(op.Input))
		}
	}
	return fmt.Sprintf(" at %v", at)
}

// largest lists the largest of some counts.
func largest(counts map[string]int64) string {
	names := sorted.Keys(counts)
	sorted.StableFunc(names, func(a, b string) int { return cmp.Compare(counts[b], counts[a]) })
	var parts []string
	for _, name := range names[:min(len(names), mostShown)] {
		parts = append(parts, fmt.Sprintf("%s (%s)", name, prose.Large(counts[name])))
	}
	if len(names) > mostShown {
		parts = append(parts, fmt.Sprintf("and %d more", len(names)-mostShown))
	}
	return strings.Join(parts, ", ")
}

// format returns a value of a figure as text.
func format(figure string, value float64) string {
	base, _, _ := strings.Cut(figure, "/")
	if strings.HasSuffix(base, "-ns") {
		return time.Duration(value).String()
	}
	const thousand = 1000
	return strconv.FormatFloat(math.Round(value*thousand)/thousand, 'f', -1, 64)
}
