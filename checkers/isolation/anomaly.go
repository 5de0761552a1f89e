package isolation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// The anomalies that are no cycles, by the names that Elle has for them, and Adya for the first two.
const (
	abortedRead           = "G1a"
	intermediateRead      = "G1b"
	garbageRead           = "garbage read"
	duplicateElements     = "duplicate elements"
	incompatibleOrders    = "incompatible orders"
	internalInconsistency = "internal inconsistency"
	lostUpdate            = "lost update"
	writeConflict         = "write conflict" // Elle has no name for these two
	noOrder               = "no order"
	lostInitialValue      = "lost initial value"
	fracturedRead         = "fractured read" // Bailis et al., "Scalable atomic visibility with RAMP transactions", 2014
	causalityViolation    = "causality violation"
	vanishedTransaction   = "observed transaction vanishes" // Bailis et al., "Highly available transactions", 2013
	cursorCycle           = "G-cursor"
	longFork              = "long fork"
)

// An anomaly is something that some levels exclude.
type anomaly struct {
	kind         string
	level        Level   // the weakest that excludes it
	transactions []int32 // that show it
	reasons      []reason
}

// A reason is a sentence about transactions, which it calls by the names that a function returns.
type reason func(name func(int32) string) string

// has reports whether there is an anomaly of a kind. One is enough.
func (d *database) has(kind string) bool {
	return slices.ContainsFunc(d.anomalies, func(a anomaly) bool { return a.kind == kind })
}

// add adds an anomaly, unless there is one of its kind.
func (d *database) add(a anomaly) {
	if !d.has(a.kind) {
		d.anomalies = append(d.anomalies, a)
	}
}

// report adds an anomaly that a single read shows.
func (d *database) report(kind string, f *finding) {
	if d.has(kind) {
		return
	}
	a := anomaly{kind: kind, level: ReadCommitted, transactions: []int32{f.by}}
	reader, answer, o := f.by, d.answer(f), d.objects[f.object]
	say := func(format string, others ...int32) {
		a.transactions = append(a.transactions, others...)
		a.reasons = append(a.reasons, func(name func(int32) string) string {
			names := []any{name(reader) + " " + answer}
			for _, t := range others {
				names = append(names, name(t))
			}
			return fmt.Sprintf(format, names...)
		})
	}
	switch kind {
	case garbageRead:
		a.level = ReadUncommitted
		say("%s, which nobody had written")
	case lostInitialValue:
		a.level = ReadUncommitted
		initial := o.initial
		if o.isList {
			initial = history.List(initial)
		}
		say("%s, although its initial value is " + strings.ReplaceAll(initial, "%", "%%"))
	case internalInconsistency:
		a.level = ParallelSnapshotIsolation
		say("%s, which contradicts what it had read or written before")
	case incompatibleOrders:
		other := d.longestFinding(f.object)
		say("%s, but %s "+strings.ReplaceAll(d.answer(other), "%", "%%"), other.by)
	case abortedRead:
		writer := d.latestWrite(f).by
		if d.beganAfter(writer, reader) {
			say("%s before %s began, which alone wrote that, and failed", writer)
		} else {
			say("%[1]s, which %[2]s had written, although %[2]s failed", writer)
		}
	case intermediateRead:
		say("%s, but %s changed that before it ended", d.latestWrite(f).by)
	}
	d.add(a)
}

// beganAfter reports whether a transaction was called when another one had returned.
func (d *database) beganAfter(later, earlier int32) bool {
	first := d.transactions[earlier]
	return first.Outcome == history.OK && d.transactions[later].Invoked > first.Returned
}

// longestFinding returns the first read of the longest list.
func (d *database) longestFinding(object int32) *finding {
	length := int32(len(d.objects[object].longest))
	at := slices.IndexFunc(d.found, func(f finding) bool { return f.object == object && f.list == length })
	return &d.found[at]
}

// answer returns what a transaction read, such as: read x [1 2].
func (d *database) answer(f *finding) string {
	return "read " + d.objects[f.object].name + " " + d.valueOf(f.by, f.step())
}

// reportElement adds an anomaly that an element of the longest list shows.
func (d *database) reportElement(kind string, object, position int32) {
	if d.has(kind) {
		return
	}
	o := d.objects[object]
	at := slices.IndexFunc(d.found, func(f finding) bool { return f.object == object && o.length(f.list) > position })
	d.reportElementOf(kind, &d.found[at], o.element(position))
}

// reportElementOf adds an anomaly that an element of a list shows.
func (d *database) reportElementOf(kind string, f *finding, element string) {
	o := d.objects[f.object]
	a := anomaly{kind: kind, level: ReadCommitted, transactions: []int32{f.by}}
	text, writer := "", int32(none)
	switch kind {
	case garbageRead:
		a.level, text = ReadUncommitted, element+" was appended by nobody"
	case duplicateElements:
		a.level, text = ReadUncommitted, element+" was appended only once"
	case abortedRead:
		writer, text = d.failedAppender(f.object, element), "had appended "+element+", although it failed"
		if d.beganAfter(writer, f.by) {
			text = "alone appended " + element + ", but began later, and failed"
		}
	case incompatibleOrders:
		writer, text = d.writeOf(o, element).by, "had appended something else before "+element
	}
	if writer != none {
		a.transactions = append(a.transactions, writer)
	}
	a.reasons = []reason{func(name func(int32) string) string {
		if writer == none {
			return fmt.Sprintf("%s %s, and %s", name(f.by), d.answer(f), text)
		}
		return fmt.Sprintf("%s %s, and %s %s", name(f.by), d.answer(f), name(writer), text)
	}}
	d.add(a)
}

// failedAppender returns a failed transaction that appended an element, of which there is one.
func (d *database) failedAppender(object int32, element string) int32 {
	at := slices.IndexFunc(d.writes.items, func(w write) bool {
		return w.object == object && d.hasFailed(w.by) && d.valueAt(w.by, w.span) == element
	})
	return d.writes.items[at].by
}

// reportContradiction adds an anomaly for a list with which the longest one does not begin. If one of them has an element
// of a failed transaction, the contradiction is only a consequence of that read.
func (d *database) reportContradiction(f *finding) {
	for _, f := range []*finding{f, d.longestFinding(f.object)} {
		for element := range strings.FieldsSeq(d.listOf(f)) {
			w := d.writeOf(d.objects[f.object], element)
			if w == nil || !d.hasFailed(w.by) {
				continue
			}
			d.reportElementOf(abortedRead, f, element)
			return
		}
	}
	d.report(incompatibleOrders, f)
}

// violation returns an anomaly as a report shows it.
func (d *database) violation(a *anomaly) checkers.Violation {
	involved := slices.Clone(a.transactions)
	slices.SortFunc(involved, func(a, b int32) int { return cmp.Compare(d.transactions[a].Invoked, d.transactions[b].Invoked) })
	involved = slices.Compact(involved)
	c := &checkers.Counterexample{Kind: a.kind}
	clients := make(map[int]int) // transactions of each client
	for _, t := range involved {
		op := *d.transactions[t].Operation
		c.Operations = append(c.Operations, op)
		clients[op.Client]++
		if op.Outcome == history.OK && op.Returned >= c.Unexplained.Returned {
			c.Unexplained = op
		}
	}
	label := func(t int32) string { return fmt.Sprintf("T%d", 1+slices.Index(involved, t)) }
	client := func(t int32) string {
		text := fmt.Sprintf("client %d", d.transactions[t].Client)
		if clients[d.transactions[t].Client] > 1 {
			text += " (" + label(t) + ")"
		}
		return text
	}
	var sentences []string
	var b strings.Builder
	fmt.Fprintf(&b, "%s, which the level %s excludes", a.kind, a.level)
	for _, say := range a.reasons {
		sentences = append(sentences, say(client))
		b.WriteString("\n  " + say(label))
	}
	if a.kind == classNames[g2] { // which most readers know by another name
		conclusion := "this is write skew: each has missed the other's change"
		if len(involved) > 2 {
			conclusion = "this is a form of write skew, with more than two transactions"
		}
		sentences = append(sentences, conclusion)
		b.WriteString("\n  " + conclusion)
	}
	c.Reason = strings.Join(sentences, "; ")
	for i := range c.Operations {
		one := checkers.Counterexample{Operations: c.Operations[i : i+1]}
		fmt.Fprintf(&b, "\n  T%d = %s", i+1, strings.TrimSpace(one.Lines()))
	}
	return checkers.Violation{Checker: "isolation", Kind: a.kind, Message: b.String(), Counterexample: c}
}

// why says why the transaction that an edge leaves came before the one that it reaches. Over other nodes there are
// several edges, of which these are the first and the last.
func (g *graph) why(first, last *edge) reason {
	from, to, o := first.from, last.to, g.objects[first.object]
	return func(name func(int32) string) string {
		switch first.kind {
		case session:
			return fmt.Sprintf("%s was called after %s, by the same client", name(to), name(from))
		case realtime:
			return fmt.Sprintf("%s was called after %s had returned", name(to), name(from))
		case overwrite:
			return fmt.Sprintf("%s read %s %s, which %s had written, and replaced it by %s", name(to), o.name,
				g.valueFrom(from, to, first.object), name(from), g.change(to, first.object))
		case wr:
			read := name(to) + " read " + o.name + " " + g.valueFrom(from, to, first.object)
			if o.isList {
				return fmt.Sprintf("%s, to which %s had appended %s", read, name(from), g.change(from, first.object))
			}
			return fmt.Sprintf("%s, which %s had written", read, name(from))
		}
		after, before := g.change(to, first.object), g.value(from, first.object)
		var text string
		switch {
		case first.kind == ww && o.isList:
			return fmt.Sprintf("%s appended %s to %s after %s had appended %s", name(to), after, o.name, name(from), g.change(from, first.object))
		case first.kind == ww:
			before = g.change(from, first.object)
			text = fmt.Sprintf("%s wrote %s %s after %s had written %s", name(to), o.name, after, name(from), before)
		case o.isList:
			return fmt.Sprintf("%s read %s %s, to which %s appended %s", name(from), o.name, before, name(to), after)
		case before == nothing:
			return fmt.Sprintf("%s found no value of %s, to which %s wrote %s", name(from), o.name, name(to), after)
		default:
			text = fmt.Sprintf("%s read %s %s, which %s replaced by %s", name(from), o.name, before, name(to), after)
		}
		if last.needs != anyOrder && (last.earlier != from || last.later != to) {
			text += fmt.Sprintf(" (%s %s %s before %s %s %s)", name(last.earlier), g.knew(last.earlier, first.object, before), before,
				name(last.later), g.knew(last.later, first.object, after), after)
		}
		return text
	}
}

// knew returns whether a transaction wrote a value of a register, or read it.
func (d *database) knew(t, object int32, value string) string {
	if d.writesTo(t, object) && d.change(t, object) == value {
		return "wrote"
	}
	return "read"
}

// nothing is in the place of a value that a register does not have.
const nothing = "nothing"

// value returns what a transaction first read of an object.
func (d *database) value(t, object int32) string {
	for _, s := range d.steps(t) {
		if s.object == object && s.f == history.Read {
			return d.valueOf(t, s)
		}
	}
	return ""
}

// valueFrom returns the version of a writer that a transaction read. If it read none, that is what it first read.
func (d *database) valueFrom(writer, t, object int32) string {
	first, _ := slices.BinarySearchFunc(d.found, t, func(f finding, t int32) int { return cmp.Compare(f.by, t) })
	for i := first; i < len(d.found) && d.found[i].by == t; i++ {
		f := &d.found[i]
		if f.object != object || !f.found {
			continue
		}
		w := d.latestWrite(f)
		if w != nil && w.by == writer {
			return d.valueOf(t, f.step())
		}
	}
	return d.value(t, object)
}

// valueOf returns what a step of a transaction read.
func (d *database) valueOf(t int32, s step) string {
	switch {
	case s.found && d.objects[s.object].isList:
		return shortened(d.valueAt(t, s.span))
	case s.found:
		return d.valueAt(t, s.span)
	case d.objects[s.object].isList:
		return history.List()
	default:
		return nothing
	}
}

// change returns what a transaction wrote to a register, or appended to a list.
func (d *database) change(t, object int32) string {
	var all []string
	for _, s := range d.steps(t) {
		if s.object == object && s.f != history.Read {
			all = append(all, d.valueAt(t, s.span))
		}
	}
	if !d.objects[object].isList {
		return all[len(all)-1]
	}
	return strings.Join(all, " and ")
}

// shortened returns a long list without its middle. The operations below a reason have all of it.
func shortened(list string) string {
	const most, shown = 12, 4
	elements := strings.Fields(list)
	if len(elements) <= most {
		return list
	}
	return strings.Join(elements[:shown], " ") + " ... " + strings.Join(elements[len(elements)-shown:], " ")
}
