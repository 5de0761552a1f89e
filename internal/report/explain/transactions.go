package explain

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/prose"
	"seedbed.example/sim"
)

// How many lines there are about one transaction, and about all that do not mention the subject of the violation if some do.
const (
	maxTransaction = 12
	maxOtherSQL    = 10
)

func isSQL(e *sim.TraceEvent) bool { return e.Kind == sim.NoteEvent && e.Name == friend.SQL }

// addTransactions adds the SQL of the latest transactions that matter. Those that mention the subject of the violation
// go first. Others matter if they have written, waited or failed: reads are mostly those of a poller.
func (x *explainer) addTransactions() {
	var all []*friend.Transaction
	for _, id := range x.result.World.Servers() {
		if d := friend.Of(x.result.World).Database(int(id)); d != nil {
			all = append(all, d.Transactions()...)
		}
	}
	all = slices.DeleteFunc(all, func(t *friend.Transaction) bool { return len(x.statements(t)) == 0 })
	slices.SortStableFunc(all, func(a, b *friend.Transaction) int { return cmp.Compare(a.Events[0], b.Events[0]) })
	about, others := x.transactionsThatMatter(all)
	room := max(maxLines-2-x.length()-maxNotes, maxTransaction)
	omitted := x.addLatestTransactions(about, &room)
	if len(about) > 0 {
		room = min(room, maxOtherSQL)
	}
	if omitted += x.addLatestTransactions(others, &room); omitted > 0 {
		x.add(x.to, last, fmt.Sprintf("(%s not shown that wrote, waited or failed; the trace has all SQL)",
			prose.Count(omitted, "transaction")))
	}
}

var (
	session = regexp.MustCompile(` \(session \d+\)`)
	value   = regexp.MustCompile(`'[^']*'|\d+`)
)

// transactionsThatMatter leaves out all but the first and the last of those that a client repeats without writing. In a
// run without progress that goes for writes too, whatever their values are: they are heartbeats.
func (x *explainer) transactionsThatMatter(all []*friend.Transaction) (about, others []*friend.Transaction) {
	texts, first, final := make([]string, len(all)), make(map[string]int), make(map[string]int)
	shapes := make([]string, len(all))
	for i, t := range all {
		for _, e := range x.statements(t) {
			texts[i] += session.ReplaceAllString(e.Detail, "") + "\n"
		}
		if shapes[i] = texts[i]; x.stalled() {
			shapes[i] = value.ReplaceAllString(texts[i], "")
		}
		if _, seen := first[shapes[i]]; !seen {
			first[shapes[i]] = i
		}
		final[shapes[i]] = i
	}
	for i, t := range all {
		switch {
		case (!t.Wrote || x.stalled()) && first[shapes[i]] != i && final[shapes[i]] != i:
		case x.violation != nil && x.violation.About != "" && mentions(texts[i], x.violation.About):
			about = append(about, t)
		case x.whileStarting(t):
		case t.Wrote || t.Troubled && !x.asUsual(t) || x.duringCounterexample(t):
			others = append(others, t)
		}
	}
	return about, others
}

// whileStarting reports whether a transaction came before the service was ready, as its migrations do.
func (x *explainer) whileStarting(t *friend.Transaction) bool {
	return x.event(t.Events[0]).At < friend.Of(x.result).Origin()
}

// asUsual reports whether all passing neighbors have the statements of a transaction too, with its waits and errors.
func (x *explainer) asUsual(t *friend.Transaction) bool {
	special := func(e *sim.TraceEvent) bool { return x.lacking(x.gist(e)) > 0 }
	return len(x.passing) > 0 && !slices.ContainsFunc(x.statements(t), special)
}

// duringCounterexample reports whether a transaction began while one of the operations ran that prove the violation.
func (x *explainer) duringCounterexample(t *friend.Transaction) bool {
	c, at := x.counterexample(), x.event(t.Events[0]).At
	if c == nil {
		return false
	}
	for i := range c.Operations {
		if op := &c.Operations[i]; op.Call <= at && at <= op.Return {
			return true
		}
	}
	return false
}

// statements returns the events of a transaction up to the violation.
func (x *explainer) statements(t *friend.Transaction) (events []*sim.TraceEvent) {
	for _, id := range t.Events {
		if e := x.event(id); e.At <= x.to {
			events = append(events, e)
		}
	}
	return events
}

// addLatestTransactions adds whole transactions while there is room, and returns how many are left out.
func (x *explainer) addLatestTransactions(all []*friend.Transaction, room *int) (omitted int) {
	for i, t := range slices.Backward(all) {
		events := x.statements(t)
		if *room -= min(len(events), maxTransaction); *room < 0 {
			return i + 1
		}
		for j, e := range events {
			switch hidden := len(events) - maxTransaction + 1; {
			case hidden < 2 || j < maxTransaction/2 || j >= maxTransaction/2+hidden:
				x.add(e.At, e.ID, e.Detail)
			case j == maxTransaction/2:
				x.add(e.At, e.ID, fmt.Sprintf("%s (and %d more statements)", e.Detail, hidden-1))
			}
		}
	}
	return 0
}
