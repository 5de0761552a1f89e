package record

import (
	"cmp"
	"fmt"
	"reflect"
	"strconv"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
)

// DescribeWith sets the function that describes messages, and the inputs and
// outputs of operations, in the trace. It is useful for protocols that carry
// encoded data. If f returns "", the value is described as usual.
func (r *Recorder) DescribeWith(f func(v any) string) { r.describer = f }

// describe returns the text that the trace has for a message, an input or an
// output.
func (r *Recorder) describe(v any) string {
	caption := r.caption(v)
	if caption != "" {
		return caption
	}
	return Describe(v)
}

// caption returns the text that the test or the protocol has for a value, or "".
func (r *Recorder) caption(v any) string {
	if r.describer != nil {
		if text := r.ownCaption(v); text != "" {
			return text
		}
	}
	return r.Sketches.Caption(v)
}

// ownCaption calls the function of [sim.World.DescribeWith]. Only a recorded run does that, so a panic must not change the run.
func (r *Recorder) ownCaption(v any) (text string) {
	defer func() {
		thrown := recover()
		if thrown != nil {
			text = fmt.Sprintf("%s (the function of DescribeWith panicked: %v)", Describe(v), thrown)
		}
	}()
	return r.describer(v)
}

// Describe formats a value much like fmt's %+v, but without addresses, which
// differ from run to run: it follows pointers instead. It quotes bytes.
func Describe(v any) string {
	if v == nil {
		return "<nil>"
	}
	return string(appendValue(nil, reflect.ValueOf(v), 0))
}

// maxDepth limits the depth of descriptions, because a value may contain itself.
const maxDepth = 10

// A description ends after about so many bytes, and a string in it after so many. A snapshot of megabytes then costs a trace
// as little as any other message.
const (
	maxDescription = 4 << 10
	maxString      = 256 << 10
)

// abridged returns a string of some length, or its beginning if it is too long. Only that beginning needs to be given.
func abridged(text string, length int) string {
	if length <= maxString {
		return text
	}
	return prose.Beginning(text) + fmt.Sprintf("...(%s bytes in all)", prose.Large(length))
}

// appendBytes quotes bytes, and copies no more of them than it shows.
func appendBytes(text, data []byte) []byte {
	shown := data
	if len(data) > maxString {
		shown = data[:maxDescription]
	}
	return strconv.AppendQuote(text, abridged(string(shown), len(data)))
}

func appendValue(text []byte, v reflect.Value, depth int) []byte {
	if len(text) > maxDescription {
		return append(text, "..."...)
	}
	if v.IsValid() && v.CanInterface() {
		switch v := v.Interface().(type) {
		case error, fmt.Stringer:
			own := fmt.Sprint(v)      // it recovers if the method panics
			if len(own) > maxString { // reports print this text, so two operations that differ must not look the same
				own = prose.WithoutEnd(own, prose.Checksum(own))
			}
			return append(text, own...)
		}
	}
	if depth > maxDepth {
		return append(text, "..."...)
	}
	switch v.Kind() {
	case reflect.Invalid:
		return append(text, "<nil>"...)
	case reflect.Pointer, reflect.Interface:
		return appendValue(text, v.Elem(), depth+1)
	case reflect.String:
		return append(text, abridged(v.String(), v.Len())...)
	case reflect.Struct:
		return appendStruct(text, v, depth)
	case reflect.Map:
		return appendMap(text, v, depth)
	case reflect.Slice, reflect.Array:
		if v.Type().Elem().Kind() == reflect.Uint8 && v.Kind() == reflect.Slice {
			return appendBytes(text, v.Bytes())
		}
		text = append(text, '[')
		for i := range v.Len() {
			if len(text) > maxDescription {
				return fmt.Appendf(text, " ...(%d more)]", v.Len()-i)
			}
			if i > 0 {
				text = append(text, ' ')
			}
			text = appendValue(text, v.Index(i), depth+1)
		}
		return append(text, ']')
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return append(text, v.Type().String()...)
	default:
		return fmt.Append(text, v)
	}
}

func appendStruct(text []byte, v reflect.Value, depth int) []byte {
	text = append(text, '{')
	for i := range v.NumField() {
		if i > 0 {
			text = append(text, ' ')
		}
		text = append(append(text, v.Type().Field(i).Name...), ':')
		text = appendValue(text, v.Field(i), depth+1)
	}
	return append(text, '}')
}

// appendMap sorts the entries by the descriptions of their keys.
func appendMap(text []byte, v reflect.Value, depth int) []byte {
	const mostEntries = 1000
	if v.Len() > mostEntries { // which of them come first is known only when all are described
		return fmt.Appendf(text, "map[(%d entries)]", v.Len())
	}
	type entry struct{ key, value string }
	var entries []entry
	for iter := v.MapRange(); iter.Next(); { //seedbed:allow the entries are sorted below
		entries = append(entries, entry{
			string(appendValue(nil, iter.Key(), depth+1)), string(appendValue(nil, iter.Value(), depth+1)),
		})
	}
	sorted.Func(entries, func(a, b entry) int { return cmp.Or(cmp.Compare(a.key, b.key), cmp.Compare(a.value, b.value)) })
	text = append(text, "map["...)
	for i, e := range entries {
		if len(text) > maxDescription {
			return fmt.Appendf(text, " ...(%d more)]", len(entries)-i)
		}
		if i > 0 {
			text = append(text, ' ')
		}
		text = append(append(append(text, e.key...), ':'), e.value...)
	}
	return append(text, ']')
}
