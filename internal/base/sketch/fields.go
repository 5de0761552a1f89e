package sketch

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"
)

// Limits of what Fields shows. They also bound its time for each event.
const (
	maxFields   = 6
	maxElements = 3
	maxText     = 24
)

// Fields describes a server that says nothing about itself by the fields of its struct: numbers, texts and truth
// values, and what its maps and slices hold. It follows no pointers in fields, and calls no methods.
func (s *Sketch) Fields(server any) {
	v := reflect.Indirect(reflect.ValueOf(server))
	if v.Kind() != reflect.Struct {
		return
	}
	for i, shown := 0, 0; i < v.NumField() && shown < maxFields; i++ {
		text := scalar(v.Field(i))
		if text == "" {
			text = collection(v.Field(i))
		}
		if text != "" {
			s.Text("%s: %s", v.Type().Field(i).Name, text)
			shown++
		}
	}
}

// scalar returns "" for other values.
func scalar(v reflect.Value) string {
	switch {
	case v.Type() == reflect.TypeFor[time.Duration]():
		return time.Duration(v.Int()).String()
	case v.CanInt():
		return fmt.Sprint(v.Int())
	case v.CanUint() && v.Kind() != reflect.Uintptr:
		return fmt.Sprint(v.Uint())
	case v.CanFloat():
		return fmt.Sprint(v.Float())
	case v.Kind() == reflect.Bool:
		return fmt.Sprint(v.Bool())
	case v.Kind() == reflect.String && v.Len() > maxText:
		return fmt.Sprintf("%q…", strings.ToValidUTF8(v.String()[:maxText], ""))
	case v.Kind() == reflect.String:
		return fmt.Sprintf("%q", v.String())
	}
	return ""
}

// collection returns the elements of a small map or slice of scalars, or else their number.
func collection(v reflect.Value) string {
	if v.Kind() != reflect.Map && v.Kind() != reflect.Slice {
		return ""
	}
	size := fmt.Sprint(v.Len(), " items")
	switch {
	case v.Len() == 0:
		return "empty"
	case v.Len() == 1:
		size = "1 item"
	case v.Len() > maxElements:
		return size
	}
	var elements []string
	for key, element := range v.Seq2() {
		name, text := scalar(key), scalar(element)
		if name == "" || text == "" {
			return size
		}
		if v.Kind() == reflect.Map {
			text = name + "=" + text
		}
		elements = append(elements, text)
	}
	if v.Kind() == reflect.Map {
		slices.Sort(elements)
	}
	return strings.Join(elements, " ")
}
