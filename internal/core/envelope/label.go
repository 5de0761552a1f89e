package envelope

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"unicode"
)

// A Label is what an envelope says about its content. Equal labels have the same [Label.Name], which costs more to get.
// The zero Label says nothing.
type Label struct {
	own    word
	inside word // of another envelope in it, or zero
}

// A word is what one envelope says.
type word struct {
	text   string       // it may share its memory with the message
	number int64        // a value of typ, if that is an enumeration
	typ    reflect.Type // of that number, or else of the content
	oneof  bool         // typ wraps a case of a oneof of protocol buffers
}

// Clone returns a label that stays the same when its message changes.
func (l Label) Clone() Label {
	l.own.text, l.inside.text = strings.Clone(l.own.text), strings.Clone(l.inside.text)
	return l
}

// Name returns the inner kind, or "" if the label does not look like one. That of two envelopes has a dot: "Paxos.Accept".
func (l Label) Name() string {
	own, inside := l.own.name(), l.inside.name()
	if inside == "" || inside == own {
		return own
	}
	return strings.TrimPrefix(own+"."+inside, ".")
}

func (w word) name() string {
	const longest = 48
	name := w.spelling()
	isOdd := func(c rune) bool { return !unicode.IsPrint(c) || c == '"' || c == '{' }
	if len(name) > longest || strings.ContainsFunc(name, isOdd) {
		return ""
	}
	return name
}

func (w word) spelling() string {
	switch {
	case w.typ == nil:
		return strings.Clone(w.text)
	case w.oneof:
		return w.typ.Field(0).Name
	case w.typ.Kind() == reflect.Struct:
		name, _, _ := strings.Cut(w.typ.Name(), "[") // type arguments have whole import paths
		return name
	}
	value := reflect.ValueOf(w.number).Convert(w.typ).Interface()
	if _, ok := value.(fmt.Stringer); ok {
		return fmt.Sprint(value) // which recovers if the method panics
	}
	return strconv.FormatInt(w.number, 10)
}
