package envelope

import (
	"cmp"
	"reflect"
	"slices"
	"unsafe"
)

// MayBe reports whether some messages of a type, which may be nil, can have a label.
func MayBe(t reflect.Type) bool {
	if t == nil {
		return false
	}
	t = withoutPointers(t)
	if t.Kind() == reflect.Struct {
		return layoutOf(t).hasLabel()
	}
	return isText(t) && !isOwn(t) || t == reflect.TypeFor[map[string]any]()
}

// NumberTag returns where the messages of a type, which may be nil, have the number that alone decides their label. The size
// is 0 if they have none.
func NumberTag(t reflect.Type) (offset, size uintptr) {
	if t == nil || t.Kind() != reflect.Struct || t.Size() <= unsafe.Sizeof(uintptr(0)) { // an interface may hold that itself
		return 0, 0
	}
	l := layoutOf(t)
	if len(l.tags) != 1 || len(l.bodies) > 0 {
		return 0, 0
	}
	tag := t.Field(l.tags[0])
	if zero := reflect.Zero(tag.Type); !zero.CanInt() && !zero.CanUint() {
		return 0, 0
	}
	return tag.Offset, tag.Type.Size()
}

// Open returns the label of a message. It allocates nothing once it knows the types.
func Open(message any) Label {
	if object, ok := message.(map[string]any); ok {
		return openObject(object)
	}
	return open(reflect.ValueOf(message), 0)
}

// maxDepth is how many envelopes may be inside each other. It also ends the search in one that contains itself.
const maxDepth = 3

func open(v reflect.Value, depth int) Label {
	v = content(v)
	switch {
	case !v.IsValid() || depth > maxDepth:
		return Label{}
	case v.Kind() == reflect.Struct:
		return layoutOf(v.Type()).open(v, depth)
	case isText(v.Type()):
		return openJSON(textOf(v), depth)
	}
	return Label{}
}

// open returns the label of a struct with this layout.
func (l *layout) open(v reflect.Value, depth int) Label {
	var tag word
	for _, i := range l.tags {
		tag = cmp.Or(tag, wordOfTag(content(v.Field(i))))
	}
	for _, i := range l.bodies {
		body := labelOfBody(v.Field(i), depth)
		switch {
		case body == Label{}:
		case tag == word{}:
			return body
		case body.inside != word{}:
			return Label{tag, body.inside}
		case body.own.typ == nil || body.own.typ.Kind() != reflect.Struct: // the mere type of a body would repeat the tag
			return Label{tag, body.own}
		}
	}
	if tag != (word{}) {
		return Label{own: tag}
	}
	var set word
	for _, c := range l.cases {
		switch {
		case v.Field(c.index).IsNil():
		case set != word{}: // so the fields are no alternatives
			return Label{}
		default:
			set.text = c.name
		}
	}
	return Label{own: set}
}

func wordOfTag(v reflect.Value) word {
	switch {
	case v.Kind() == reflect.String:
		return word{text: v.String()}
	case v.CanInt():
		return word{number: v.Int(), typ: v.Type()}
	case v.CanUint():
		return word{number: int64(v.Uint()), typ: v.Type()}
	}
	return word{}
}

// labelOfBody returns the label of what a field carries. That of an interface begins with the type in it, unless the name of
// that says nothing.
func labelOfBody(field reflect.Value, depth int) Label {
	body := content(field)
	if field.Kind() != reflect.Interface || body.Kind() != reflect.Struct {
		return open(body, depth+1)
	}
	inside := layoutOf(body.Type())
	if inside.isOneofCase {
		return Label{own: word{typ: body.Type(), oneof: true}}
	}
	label := open(body, depth+1)
	if inside.isGeneral && label != (Label{}) {
		return label
	}
	return Label{word{typ: body.Type()}, label.own}
}

// openObject returns the label of JSON that was decoded without a type.
func openObject(object map[string]any) Label {
	i := slices.IndexFunc(tagNames, func(name string) bool { return object[name] != nil })
	if i < 0 {
		return Label{}
	}
	return Label{own: wordOfTag(reflect.ValueOf(object[tagNames[i]]))}
}

// content follows pointers and interfaces. It returns the zero Value for nil, and for a pointer to itself.
func content(v reflect.Value) reflect.Value {
	const mostPointers = 4
	for range mostPointers {
		if v.Kind() != reflect.Pointer && v.Kind() != reflect.Interface {
			return v
		}
		v = v.Elem()
	}
	return reflect.Value{}
}

// textOf returns a string or bytes without copying them.
func textOf(v reflect.Value) string {
	if v.Kind() == reflect.String {
		return v.String()
	}
	data := v.Bytes()
	return unsafe.String(unsafe.SliceData(data), len(data))
}
