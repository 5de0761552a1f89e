//go:build long || slow

package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/dev/compatibility"
)

// The lists of JSON fields are generated from the types that the commands print, so they also have the fields that only rare
// runs bring out. The facts name paths and no types, which may be renamed.
func TestDeclaredJSONFieldsRemain(t *testing.T) {
	_, text, _ := strings.Cut(read(t, directory+"json.md"), "<!-- generated: json -->")
	text, _, _ = strings.Cut(text, "<!-- end -->")
	sections := strings.Split(strings.ReplaceAll(text, "`", ""), "\n## ")
	walk := schemaWalk{objects: make(map[string]string), shared: make(map[string]string)}
	for _, row := range itemsOf(sections[1]) {
		walk.shared[row[0]] = row[1]
	}
	for _, section := range sections[2:] {
		name, _, _ := strings.Cut(section, " object\n")
		walk.objects[name] = section
	}
	for _, row := range rowsOf(sections[0]) {
		for command := range strings.SplitSeq(row[0], ", ") {
			for kind := range strings.SplitSeq(row[1], "<br>") {
				walk.add(command+" $", kind, nil)
			}
		}
	}
	compatibility.Offers(t, ".", "schema.txt", walk.facts)
}

// rowsOf returns the first two cells of each row of a Markdown table, without its header.
func rowsOf(text string) (rows table) {
	for _, match := range regexp.MustCompile(`(?m)^\| (.*?) \| (.*?) \|`).FindAllStringSubmatch(text, -1) {
		rows = append(rows, match[1:])
	}
	if len(rows) == 0 {
		return nil
	}
	return rows[1:]
}

// itemsOf returns the name and the type of each field in a list of [listFields].
func itemsOf(text string) (fields table) {
	for _, match := range regexp.MustCompile(`(?m)^- (\S+) \((.*?)\): `).FindAllStringSubmatch(text, -1) {
		fields = append(fields, match[1:])
	}
	return fields
}

// A schemaWalk follows the links between the sections of objects.
type schemaWalk struct {
	objects map[string]string // the section of each, by its name
	shared  map[string]string // the type of each shared field
	facts   []string
}

var objectLink = regexp.MustCompile(`^\[(.*)]\(#.*-object\)$`)

// fieldsOf returns the fields of an object and their types, including the shared and the embedded ones.
func (w *schemaWalk) fieldsOf(object string) table {
	own, link, embeds := strings.Cut(w.objects[object], alsoHas+"[")
	fields := itemsOf(own)
	if _, list, ok := strings.Cut(own, sharedLabel); ok {
		for entry := range strings.SplitSeq(strings.TrimRight(list, ".\n"), ", ") {
			name, optional := strings.CutSuffix(entry, optionalMark)
			kind := w.shared[name]
			if optional {
				kind += optionalSuffix
			}
			fields = append(fields, []string{name, kind})
		}
	}
	if !embeds {
		return fields
	}
	embedded, _, _ := strings.Cut(link, "]")
	return append(fields, w.fieldsOf(embedded)...)
}

// add adds the facts about a value and its parts. It does not enter an enclosing object again.
func (w *schemaWalk) add(path, kind string, enclosing []string) {
	link := objectLink.FindStringSubmatch(kind)
	switch {
	case strings.HasPrefix(kind, "array of "):
		w.add(path+"[]", strings.TrimPrefix(kind, "array of "), enclosing)
	case strings.HasPrefix(kind, "map to "):
		w.add(path+".*", strings.TrimPrefix(kind, "map to "), enclosing)
	case strings.HasPrefix(kind, "{"):
		for field := range strings.SplitSeq(strings.Trim(kind, "{}"), ", ") {
			name, fieldKind, _ := strings.Cut(field, ": ")
			w.add(path+"."+name, fieldKind, enclosing)
		}
	case strings.HasPrefix(kind, "[fault plan]"):
		w.facts = append(w.facts, path+" plan")
	case link == nil:
		w.facts = append(w.facts, path+" "+kind)
	case slices.Contains(enclosing, link[1]):
		w.facts = append(w.facts, path+" object")
	default:
		for _, field := range w.fieldsOf(link[1]) {
			fieldPath := path + "." + field[0]
			fieldKind, optional := strings.CutSuffix(field[1], optionalSuffix)
			if !optional {
				w.facts = append(w.facts, fieldPath+" is always there")
			}
			w.add(fieldPath, fieldKind, append(enclosing, link[1]))
		}
	}
}
