package crdt

import (
	"fmt"
	"strconv"
	"strings"

	"seedbed.example/internal/plugin/record/sketch"
)

// objects are the names of the objects of a document, in the order in which people see them.
var objects = [...]string{"views", "votes", "tags", "title", "text"}

// describeObject returns the value of an object for people, and reports whether anything has changed it.
func (d Document) describeObject(object string, r *Rules) (text string, changed bool) {
	switch object {
	case "views":
		return fmt.Sprint(d.Views.Value()), len(d.Views) > 0
	case "votes":
		return fmt.Sprint(d.Votes.Value()), len(d.Votes.Added)+len(d.Votes.Subtracted) > 0
	case "tags":
		return sketch.And(d.Tags.elements(r)), len(d.Tags.Added) > 0
	case "title":
		if d.Title.Stamp == (Stamp{}) {
			return sketch.None, false
		}
		return strconv.Quote(d.Title.Value), true
	default:
		values := d.Text.values()
		for i, value := range values {
			values[i] = strconv.Quote(value)
		}
		return sketch.And(values), len(values) > 0
	}
}

// describe returns the values of the objects that have been changed, in a line.
func (d Document) describe(r *Rules) string {
	var parts []string
	for _, object := range objects {
		text, changed := d.describeObject(object, r)
		if changed {
			parts = append(parts, object+": "+text)
		}
	}
	if len(parts) == 0 {
		return "an empty document"
	}
	return strings.Join(parts, ", ")
}

// caption describes gossip by the rules of the run, which its String method does not know.
func (r *Replica) caption(v any, _ sketch.Names) string {
	if m, ok := v.(*Gossip); ok {
		return m.Document.describe(r.rules)
	}
	return ""
}

// describeTags returns a text such as "updates 4.1 and 5.2".
func describeTags(tags []Tag) string {
	texts := make([]string, len(tags))
	for i, tag := range tags {
		texts[i] = string(tag)
	}
	if len(tags) == 1 {
		return "update " + texts[0]
	}
	return "updates " + sketch.And(texts)
}
