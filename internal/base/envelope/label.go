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
	text   string       // it may share its memory with the message
	number int64        // a value of typ, if that is an enumeration
	typ    reflect.Type // of that number, or else of the content
	oneof  bool         // typ wraps a case of a oneof of protocol buffers
}

// Clone returns a label that stays the same when its message changes.
func (l Label) Clone() Label {
	l.text = strings.Clone(l.text)
	return l
}

// Name returns the inner kind, or "" if the label does not look like one.
func (l Label) Name() string {
	const longest = 48
	name := l.spelling()
	isOdd := func(c rune) bool { return !unicode.IsPrint(c) || c == '"' || c == '{' }
	if len(name) > longest || strings.ContainsFunc(name, isOdd) {
		return ""
	}
	return name
}

func (l Label) spelling() string {
	switch {
	case l.typ == nil:
		return strings.Clone(l.text)
	case l.oneof:
		return l.typ.Field(0).Name
	case l.typ.Kind() == reflect.Struct:
		name, _, _ := strings.Cut(l.typ.Name(), "[") // type arguments have whole import paths
		return name
	}
	value := reflect.ValueOf(l.number).Convert(l.typ).Interface()
	if _, ok := value.(fmt.Stringer); ok {
		return fmt.Sprint(value) // which recovers if the method panics
	}
	return strconv.FormatInt(l.number, 10)
}
