package crdt

import (
	"fmt"
	"maps"
	"slices"

	"seedbed.example/sim"
)

// A Document is what a replica has: one object of each type. Its merge is that of its
// parts.
type Document struct {
	Views GCounter
	Votes PNCounter
	Tags  ORSet
	Title LWWRegister
	Text  MVRegister

	// Updates has the number of updates of each replica that are part of the document.
	Updates map[sim.NodeID]uint64
}

// merge returns the document with the updates of both.
func (d Document) merge(other Document, r *Rules) Document {
	return Document{
		Views: d.Views.merge(other.Views, r), Votes: d.Votes.merge(other.Votes, r),
		Tags: d.Tags.merge(other.Tags), Title: d.Title.merge(other.Title, r), Text: d.Text.merge(other.Text),
		Updates: union(d.Updates, other.Updates, larger),
	}
}

// An Update changes one object of a document.
type Update struct {
	Object string // "views", "votes", "tags", "title" or "text"
	Amount int64  // to add to views or votes; -1 to remove an element from tags
	Value  string // element of tags, or the new title or text
}

// An Answer describes an update that was executed.
type Answer struct {
	Tag      Tag   // of the update
	Replaced []Tag // earlier updates of tags or text that it has removed
	Stamp    Stamp // of a title
}

// apply returns the document after an update at a replica.
func (d Document) apply(u Update, tag Tag, at sim.NodeID, r *Rules) (Document, Answer) {
	answer := Answer{Tag: tag}
	switch u.Object {
	case "views":
		d.Views = d.Views.add(at, uint64(u.Amount))
	case "votes":
		d.Votes = d.Votes.add(at, u.Amount)
	case "tags":
		if u.Amount < 0 {
			d.Tags, answer.Replaced = d.Tags.remove(u.Value, r)
		} else {
			d.Tags = d.Tags.add(u.Value, tag)
		}
	case "title":
		d.Title = d.Title.write(u.Value, at)
		answer.Stamp = d.Title.Stamp
	case "text":
		answer.Replaced = slices.Sorted(maps.Keys(d.Text))
		d.Text = d.Text.write(u.Value, tag, at)
	}
	d.Updates = with(d.Updates, at, d.Updates[at]+1)
	return d, answer
}

// change returns the part of the document that an update at a replica has changed. Merged
// with the document before, it gives the one after.
func (d Document) change(u Update, a Answer, at sim.NodeID, r *Rules) Document {
	part := Document{Updates: only(d.Updates, at)}
	switch {
	case u.Object == "views":
		part.Views = only(d.Views, at)
	case u.Object == "votes":
		part.Votes = PNCounter{only(d.Votes.Added, at), only(d.Votes.Subtracted, at)}
	case u.Object == "tags" && u.Amount < 0:
		for _, tag := range a.Replaced {
			part.Tags.Removed = with(part.Tags.Removed, r.Removal(tag, u.Value), true)
		}
	case u.Object == "tags":
		part.Tags = part.Tags.add(u.Value, a.Tag)
	case u.Object == "title":
		part.Title = d.Title
	case u.Object == "text":
		part.Text = d.Text
	}
	return part
}

// Values returns the value of each object, as a text.
func (d Document) Values(r *Rules) map[string]string {
	return map[string]string{
		"views": fmt.Sprint(d.Views.Value()), "votes": fmt.Sprint(d.Votes.Value()), "tags": fmt.Sprint(d.Tags.elements(r)),
		"title": d.Title.Value, "text": fmt.Sprint(d.Text.values()),
	}
}

// String returns the update as a text: `add 1 to votes`, `remove red from tags`.
func (u Update) String() string {
	switch {
	case u.Object == "tags" && u.Amount < 0:
		return fmt.Sprintf("remove %s from tags", u.Value)
	case u.Object == "tags":
		return fmt.Sprintf("add %s to tags", u.Value)
	case u.Value == "" && u.Amount < 0:
		return fmt.Sprintf("subtract %d from %s", -u.Amount, u.Object)
	case u.Value == "":
		return fmt.Sprintf("add %d to %s", u.Amount, u.Object)
	default:
		return fmt.Sprintf("set the %s to %q", u.Object, u.Value)
	}
}

// String returns what was replaced, or the stamp, or "done".
func (a Answer) String() string {
	switch {
	case len(a.Replaced) > 0:
		return "done, replaces " + describeTags(a.Replaced)
	case a.Stamp != Stamp{}:
		return fmt.Sprintf("done, at time %d", a.Stamp.Time)
	default:
		return "done"
	}
}
