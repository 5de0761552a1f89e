package main

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

const (
	optionalSuffix = ", optional"                 // follows the type of a field that may be left out
	optionalMark   = " (optional)"                // follows the name of such a field in a list of shared ones
	alsoHas        = "It also has the fields of " // stands for the fields of an embedded object
	sharedLabel    = "[Shared fields](#shared-fields): "
)

// An object is a JSON object as the page shows it.
type object struct {
	name     string
	own      table  // its fields, without those of the embedded object
	embedded string // the name of an object whose fields it has too, if any
}

// newObject takes another object for embedded if the table of this one ends with all of its fields.
func newObject(name string, tables map[string]table) object {
	fields := tables[name]
	for _, other := range slices.Sorted(maps.Keys(tables)) {
		embedded := tables[other]
		own := len(fields) - len(embedded)
		if own > 0 && reflect.DeepEqual(fields[own:], embedded) {
			return object{name: name, own: fields[:own], embedded: other}
		}
	}
	return object{name: name, own: fields}
}

// A jsonField is a row of an object, regardless of whether the field is optional there.
type jsonField struct{ name, kind, meaning string }

func fieldOfRow(row []string) (field jsonField, optional bool) {
	kind, optional := strings.CutSuffix(row[1], optionalSuffix)
	return jsonField{row[0], kind, strings.TrimSpace(row[2])}, optional
}

// sharedFields returns the fields that are the same in several objects, by their names. If a name has several
// meanings, the most frequent one is shared.
func sharedFields(objects []object) map[string]jsonField {
	shared := make(map[string]jsonField)
	count := make(map[jsonField]int)
	for _, o := range objects {
		for _, row := range o.own {
			field, _ := fieldOfRow(row)
			count[field]++
			if count[field] > max(1, count[shared[field.name]]) {
				shared[field.name] = field
			}
		}
	}
	return shared
}

// describeObjects returns a section with the shared fields, and then one for each object.
func describeObjects(tables map[string]table) string {
	var objects []object
	for _, name := range slices.Sorted(maps.Keys(tables)) {
		objects = append(objects, newObject(name, tables))
	}
	shared := sharedFields(objects)
	var rows table
	for _, name := range slices.Sorted(maps.Keys(shared)) {
		rows = append(rows, []string{name, shared[name].kind, shared[name].meaning})
	}
	var b strings.Builder
	fmt.Fprintf(&b, "\n## Shared fields\n\n%s", listFields(rows))
	for _, o := range objects {
		b.WriteString(o.describe(shared))
	}
	return b.String()
}

func (o object) describe(shared map[string]jsonField) string {
	var rows table
	var names []string
	for _, row := range o.own {
		field, optional := fieldOfRow(row)
		switch {
		case shared[field.name] != field:
			rows = append(rows, row)
		case optional:
			names = append(names, field.name+optionalMark)
		default:
			names = append(names, field.name)
		}
	}
	var b strings.Builder
	fmt.Fprintf(&b, "\n## %s object\n", o.name)
	if len(rows) > 0 {
		fmt.Fprintf(&b, "\n%s", listFields(rows))
	}
	if len(names) > 0 {
		fmt.Fprintf(&b, "\n%s%s.\n", sharedLabel, strings.Join(names, ", "))
	}
	if o.embedded != "" {
		fmt.Fprintf(&b, "\n%s%s.\n", alsoHas, linkToObject(o.embedded))
	}
	return b.String()
}

// listFields returns a list with the name, the type and the meaning of each field.
func listFields(rows table) string {
	var b strings.Builder
	for _, row := range rows {
		fmt.Fprintf(&b, "- %s (%s): %s\n", row[0], row[1], strings.Join(strings.Fields(row[2]), " "))
	}
	return b.String()
}
