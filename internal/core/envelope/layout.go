package envelope

import (
	"reflect"
	"slices"
	"strings"
	"sync"

	"seedbed.example/internal/base/module"
)

// The names of the fields that say what a message is, and of those that carry it. Case and underscores don't count.
var (
	tagNames = []string{
		"type", "kind", "typ", "method", "opcode",
		"msgtype", "msgkind", "messagetype", "messagekind", "packettype", "payloadtype", "rpctype", "frametype",
	}
	bodyNames = []string{"body", "payload", "msg", "message", "content", "inner", "header", "hdr", "data", "rpc", "raw"}
)

// headerNames are those of fields that each message has, whichever case of a union it is.
var headerNames = []string{"header", "hdr", "meta", "metadata"}

// generalNames are the names of types that could be any message.
var generalNames = []string{"message", "msg", "packet", "envelope", "payload", "frame", "rpc"}

// A layout says where a type of struct may have its label. The numbers are those of fields.
type layout struct {
	tags   []int   // strings and enumerations
	bodies []int   // they may have a label of their own, or be interfaces
	cases  []field // pointers of which only one may be set

	isOneofCase bool // the struct wraps a case of a oneof
	isGeneral   bool // its name says less than its label
}

type field struct {
	index int
	name  string
}

func (l *layout) hasLabel() bool { return len(l.tags)+len(l.bodies)+len(l.cases) > 0 }

// layouts has the layout of each type that was met. All runs share it, since it depends on nothing else.
var layouts sync.Map

func layoutOf(t reflect.Type) *layout {
	known, ok := layouts.Load(t) //seedbed:allow a layout is the same whichever run has made it
	if !ok {
		known, _ = layouts.LoadOrStore(t, newLayout(t, 0)) //seedbed:allow as above
	}
	return known.(*layout)
}

func newLayout(t reflect.Type, depth int) *layout {
	l := new(layout)
	if isOwn(t) || depth > maxDepth {
		return l
	}
	typeName := strings.ToLower(t.Name())
	l.isGeneral = slices.Contains(generalNames, typeName) || strings.HasSuffix(typeName, "envelope")
	l.isOneofCase = t.NumField() == 1 && strings.Contains(t.Field(0).Tag.Get("protobuf"), ",oneof")

	others := 0 // fields that are no pointers to structs
	for i := range t.NumField() {
		f := t.Field(i)
		inner := withoutPointers(f.Type)
		isBody := isOneOf(f.Name, bodyNames) || f.Anonymous || t.NumField() == 1 || f.Tag.Get("protobuf_oneof") != ""
		switch {
		case isOneOf(f.Name, tagNames) && isTag(inner):
			l.tags = append(l.tags, i)
		case isBody && mayCarry(inner, f.Name, depth):
			l.bodies = append(l.bodies, i)
		case isOneOf(f.Name, headerNames):
		case f.Type.Kind() == reflect.Pointer && inner.Kind() == reflect.Struct:
			l.cases = append(l.cases, field{i, f.Name})
		case f.IsExported() && !strings.HasPrefix(f.Name, "XXX_"):
			others++
		}
	}
	// An ordinary message can have an optional part or two. A union has little else.
	if len(l.cases) < 2 || len(l.cases) < others {
		l.cases = nil
	}
	return l
}

// mayCarry reports whether a field of this type and name can hold a message.
func mayCarry(t reflect.Type, name string, depth int) bool {
	switch t.Kind() {
	case reflect.Interface:
		return t != reflect.TypeFor[error]()
	case reflect.Struct:
		return newLayout(t, depth+1).hasLabel()
	}
	// The only field of a message such as Get{Key string} is not worth a look each time.
	return isText(t) && (t.Kind() == reflect.Slice || isOneOf(name, bodyNames))
}

func isTag(t reflect.Type) bool {
	zero := reflect.Zero(t)
	return t.Kind() == reflect.String || zero.CanInt() || zero.CanUint()
}

func isText(t reflect.Type) bool {
	return t.Kind() == reflect.String || t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8
}

// isOwn reports whether a type is one of the engine or of a bundled protocol. Those are no envelopes, although a packet of
// TCP has data, and an HTTP request a method.
func isOwn(t reflect.Type) bool {
	path, ok := strings.CutPrefix(t.PkgPath(), module.Path+"/")
	top, _, _ := strings.Cut(path, "/")
	return ok && !strings.HasSuffix(path, "_test") && slices.Contains([]string{"sim", "protocols", "scenarios", "internal"}, top)
}

func withoutPointers(t reflect.Type) reflect.Type {
	const mostPointers = 4 // a type can point to itself
	for i := 0; t.Kind() == reflect.Pointer && i < mostPointers; i++ {
		t = t.Elem()
	}
	return t
}

// isOneOf reports whether a name is in a list of lower-case words, apart from its case and its underscores.
func isOneOf(name string, words []string) bool {
	return slices.ContainsFunc(words, func(word string) bool {
		for i := range len(name) {
			switch {
			case name[i] == '_':
			case word == "" || name[i]|0x20 != word[0]:
				return false
			default:
				word = word[1:]
			}
		}
		return word == ""
	})
}

// IsTag reports whether a field with this name says what its message is.
func IsTag(name string) bool { return isOneOf(name, tagNames) }
