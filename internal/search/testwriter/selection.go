package testwriter

import (
	"fmt"
	"reflect"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim"
)

// selectMessage returns a selection of the message of a step, its expression in Go, and when the message can be delivered. If no
// such message waits, the selection finds none.
func (t *transcript) selectMessage(step steplist.Step) (_ sim.Selection, text string, earliest time.Duration) {
	p, earliest, older, newer := t.inner().Locate(step)
	if p == nil {
		return sim.Selection{}, "", 0
	}
	held := t.held[p]
	if held != nil {
		return held.selection, t.variableOf(held), earliest
	}

	m := t.selectLike(p, p.To.Node(), older)
	skip := countFitting(m.Selection, older)
	switch {
	case skip == 0:
		return sim.Selection(m.Selection), m.text, earliest
	case countFitting(m.Selection, newer) == 0:
		return sim.Selection(m.Newest()), m.text + ".Newest()", earliest
	}
	return sim.Selection(m.Skip(skip)), m.text + fmt.Sprintf(".Skip(%d)", skip), earliest
}

// A writtenSelection is a selection with its expression in Go.
type writtenSelection struct {
	conduct.Selection
	text      string
	condition string // the part of the text that asks for the value of a field, such as "m.Term == 2", or ""
}

// selectLike selects the messages that have the sender and the kind of a packet, and a receiver, which is 0 for any. If the value of
// a field tells the packet from all its rivals, the selection asks for that too.
func (t *transcript) selectLike(p *engine.Packet, to sim.NodeID, rivals []*engine.Packet) writtenSelection {
	typ := reflect.TypeOf(p.Message)
	typeName, isNamed := t.typeName(typ)
	ends := t.node(int(p.From.Node())) + ", "
	if to == 0 {
		ends += "0"
	} else {
		ends += t.node(int(to))
	}

	kind := p.Kind.Inner
	_, hasOwnKind := p.Message.(sim.Kinded)
	if kind == "" && (hasOwnKind || !isNamed) {
		kind = p.Kind.Name
	}
	if hasSecret(kind) {
		kind = ""
	}
	selectIf := func(condition func(sim.Message) bool) conduct.Selection {
		matches := func(m sim.Message) bool { return (!isNamed || reflect.TypeOf(m) == typ) && condition(m) }
		return conduct.Select(p.From, to, typ, typeName, matches).Kind(kind)
	}
	m := writtenSelection{
		Selection: selectIf(func(sim.Message) bool { return true }),
		text:      fmt.Sprintf("%s.Sent[%s](%s)", t.use(simPath), typeName, ends),
	}

	// The value of a field tells a reader more than a position among the older messages does, and outlasts more changes.
	if isNamed && countFitting(m.Selection, rivals) > 0 {
		for _, field := range t.scalarFields(typ) {
			valueOf := func(m sim.Message) reflect.Value {
				return reflect.Indirect(reflect.ValueOf(m)).FieldByIndex(field.Index)
			}
			want := valueOf(p.Message)
			narrower := selectIf(func(m sim.Message) bool { return valueOf(m).Equal(want) })
			if countFitting(narrower, rivals) == 0 && isFitToPrint(p.Message, field, want) {
				m.Selection, m.condition = narrower, t.equals("m."+field.Name, want)
				m.text = fmt.Sprintf("%s.Sent(%s, func(m %s) bool { return %s })", t.use(simPath), ends, typeName, m.condition)
				break
			}
		}
	}
	if kind != "" {
		m.text += fmt.Sprintf(".Kind(%q)", kind)
	}
	return m
}

func countFitting(m conduct.Selection, packets []*engine.Packet) (n int) {
	for _, p := range packets {
		if m.Fits(p) {
			n++
		}
	}
	return n
}

// scalarFields returns the fields of a message that the test can read, and compare with a constant.
func (t *transcript) scalarFields(message reflect.Type) (fields []reflect.StructField) {
	if message.Kind() == reflect.Pointer {
		message = message.Elem()
	}
	if message.Kind() != reflect.Struct {
		return nil
	}
	for field := range message.Fields() {
		zero := reflect.Zero(field.Type)
		isScalar := zero.CanInt() || zero.CanUint() || zero.Kind() == reflect.String || zero.Kind() == reflect.Bool
		if isScalar && field.Name != "_" && (field.IsExported() || t.isOwn(field.PkgPath)) {
			fields = append(fields, field)
		}
	}
	return fields
}

// equals returns the condition that an expression has a scalar value.
func (n *names) equals(expression string, value reflect.Value) string {
	switch {
	case value.Type() == reflect.TypeFor[time.Duration]():
		return expression + " == " + n.duration(time.Duration(value.Int()))
	case value.CanInt():
		return fmt.Sprint(expression, " == ", value.Int())
	case value.CanUint():
		return fmt.Sprint(expression, " == ", value.Uint())
	case value.Kind() == reflect.String:
		return fmt.Sprintf("%s == %q", expression, value.String())
	case value.Bool():
		return expression
	}
	return "!" + expression
}
