package evidence

import (
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
)

const droppedField = "messages between versions lost their field "

// DroppedField returns the [Item.What] for the messages that had a value in a field which the version of their receiver lacks.
func DroppedField(field string) string { return droppedField + field }

func (i Item) countsVersions() bool {
	return i.What == MixedVersions || i.What == ChangedVersions || strings.HasPrefix(i.What, droppedField)
}

// versionClauses returns what a summary says about upgrades. There is nothing if no server has several versions.
func (e *Evidence) versionClauses() (clauses []string) {
	var dropped []string
	for _, item := range slices.Backward(e.Items) { // which puts the fields in alphabetical order
		field, isDropped := strings.CutPrefix(item.What, droppedField)
		switch {
		case isDropped:
			dropped = append(dropped, field+" (in "+prose.LargeCount(item.Count, "message")+")")
		case item.What == MixedVersions && item.Count == 0:
			clauses = append(clauses, "no run had servers with mixed versions, so rolling upgrades were not tested")
		case item.What == ChangedVersions && item.Count == 0:
			clauses = append(clauses, "no run changed the version of the server, so upgrades were not tested")
		case item.countsVersions():
			clauses = append(clauses, item.String())
		}
	}
	if len(dropped) > 0 {
		clauses = append(clauses, "the conversion between versions dropped "+strings.Join(dropped, ", "))
	}
	return clauses
}
