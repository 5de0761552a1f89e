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

// Describe returns a message, an input or an output in the notation of states. A struct has the name of its type. It
// returns "" for a value that describes itself.
func (r *Recording) Describe(v any) string {
	switch v.(type) {
	case nil:
		return ""
	case error, fmt.Stringer:
		if !r.reader.typeInfo(reflect.TypeOf(v)).isNodeID {
			return withBody(v)
		}
	}
	return r.reader.begin(reflect.ValueOf(v), place{message: true, dynamic: true}, nil).String()
}

// Arguments returns the arguments of a call, as they stand between its parentheses.
func (r *Recording) Arguments(arguments []reflect.Value) string {
	var texts []string
	for _, argument := range arguments {
		value := r.reader.begin(argument, place{}, nil)
		texts = append(texts, cmp.Or(value, opaque).String())
	}
	return strings.Join(texts, ", ")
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
		value := r.reader.begin(reflect.ValueOf(arg), place{message: true}, nil)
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
