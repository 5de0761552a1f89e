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
func (t *transcript) selectMessage(step steplist.Step) (m sim.Selection, text string, earliest time.Duration) {
	p, earliest, older, newer := t.inner().Locate(step)
	if p == nil {
		return m, "", 0
	}
	typ := reflect.TypeOf(p.Message)
	typeName, isNamed := t.typeName(typ)
	ends := t.node(step.From) + ", " + t.node(step.Node)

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
		return conduct.Select(p.From, p.To, typ, typeName, matches).Kind(kind)
	}
	selection := selectIf(func(sim.Message) bool { return true })
	text = fmt.Sprintf("%s.Sent[%s](%s)", t.use(simPath), typeName, ends)

	// The value of a field tells a reader more than a position among the older messages does, and outlasts more changes.
	if isNamed && countFitting(selection, older) > 0 {
		for _, field := range t.scalarFields(typ) {
			valueOf := func(m sim.Message) reflect.Value {
				return reflect.Indirect(reflect.ValueOf(m)).FieldByIndex(field.Index)
			}
			want := valueOf(p.Message)
			narrower := selectIf(func(m sim.Message) bool { return valueOf(m).Equal(want) })
			if countFitting(narrower, older) == 0 && isFitToPrint(p.Message, field, want) {
				selection = narrower
				text = fmt.Sprintf("%s.Sent(%s, func(m %s) bool { return %s })", t.use(simPath), ends, typeName, t.equals("m."+field.Name, want))
				break
			}
		}
	}
	if kind != "" {
		text += fmt.Sprintf(".Kind(%q)", kind)
	}
	skip := countFitting(selection, older)
	switch {
	case skip == 0:
	case countFitting(selection, newer) == 0:
		selection, text = selection.Newest(), text+".Newest()"
	default:
		selection, text = selection.Skip(skip), text+fmt.Sprintf(".Skip(%d)", skip)
	}
	return sim.Selection(selection), text, earliest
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
