package sketch

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/redact"
)

// Describe returns a copy of a message, an input or an output. A struct has the name of its type. It returns nil for a value
// that has described itself in a text that is short enough.
func (r *Recording) Describe(v any, text string) *Value {
	if v == nil {
		return nil
	}
	t := reflect.TypeOf(v)
	_, isStringer := v.(fmt.Stringer)
	_, isError := v.(error)
	if (isStringer || isError) && !isProtobuf(t) && !r.reader.typeInfo(t).isNodeID {
		request := withBody(v)
		if request != "" {
			return word(request, nil)
		}
		// Only a cut by bytes could shorten the text, and that might remove what matters.
		if len(text) <= maxText/2 || len(r.reader.typeInfo(withoutPointer(t)).fields) == 0 || isBundled(t) {
			return nil
		}
	}
	return r.reader.value(reflect.ValueOf(v), place{message: true, dynamic: true})
}

func withoutPointer(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

// isBundled reports whether a type belongs to one of the bundled protocols, or to the histories of their clients.
func isBundled(t reflect.Type) bool {
	path := withoutPointer(t).PkgPath()
	return strings.HasPrefix(path, module.Path+"/protocols/") || strings.HasPrefix(path, module.Path+"/sim/")
}

// Text returns the message, the note, the input or the output of an event. It returns "" if that of the trace is as good.
func (r *Recording) Text(event uint64) string {
	return cmp.Or(r.Values[event].String(), r.Notes[event])
}

// Arguments returns the arguments of a call.
func (r *Recording) Arguments(arguments []reflect.Value) (values []*Value) {
	for _, argument := range arguments {
		values = append(values, cmp.Or(r.reader.value(argument, place{}), opaque))
	}
	return values
}

// withBody returns a request or a response of package simhttp with its body, which its method String leaves out. For other
// values it returns "".
func withBody(v any) string {
	if reflect.TypeOf(v).PkgPath() != module.Path+"/sim/simhttp" {
		return ""
	}
	body := reflect.ValueOf(v).FieldByName("Body")
	if body.Kind() != reflect.String || body.Len() == 0 {
		return ""
	}
	text := strings.Join(strings.Fields(redact.Payload(body.String())), " ")
	if redact.IsAboutSecrets(fmt.Sprint(v)) {
		text = redact.Mask
	}
	return Abridge(fmt.Sprint(v, ": ", text), maxText)
}

// Sprintf is like that of fmt, with names for the addresses of nodes. It returns "" if the arguments have none.
func (r *Recording) Sprintf(format string, args []any) string {
	var named []any
	for i, arg := range args {
		value := r.reader.value(reflect.ValueOf(arg), place{message: true, depth: 1})
		if !r.reader.named {
			continue
		}
		if named == nil {
			named = slices.Clone(args)
		}
		named[i] = verbatim(nameMark + value.String() + nameMark)
	}
	if named == nil || strings.Contains(format, "%T") {
		return ""
	}
	// Every other piece is a name. The format may have its first part already, as "node %v" has.
	pieces := strings.Split(fmt.Sprintf(format, named...), nameMark)
	for i := 1; i < len(pieces); i += 2 {
		pieces[i-1] = strings.TrimSuffix(pieces[i-1], strings.TrimRight(pieces[i], "0123456789"))
	}
	return strings.Join(pieces, "")
}

const nameMark = "\ufdd0" // which Unicode reserves for such use

// A verbatim is printed as it is, with any verb.
type verbatim string

func (v verbatim) Format(f fmt.State, _ rune) { fmt.Fprint(f, string(v)) }
