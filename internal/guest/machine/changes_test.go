package machine

import (
	"slices"
	"testing"
)

// A map has a new entry in another place if it has other entries already. So a run in which no program changes that place does not show
// that only the simulation does.
func TestPartsOfChangedVariables(t *testing.T) {
	names := []string{"a.types 1 8", "a.types > 1 128", "a.types > 2 128", "a.typesOfB > 1 128", "b.pool 1 40"}
	v := &inventory{names: names, pieces: make([]piece, len(names)), changes: make([]bool, len(names)), own: []bool{false, false, true, true, true}}
	v.changes[0] = true
	v.completeVariables([]int{2, 3, 4})
	if want := []bool{true, false, true, false, false}; !slices.Equal(v.changes, want) {
		t.Errorf("pieces changed by programs: got %v, want %v", v.changes, want)
	}
	if want := []bool{false, false, false, true, true}; !slices.Equal(v.own, want) {
		t.Errorf("pieces changed by the simulation: got %v, want %v", v.own, want)
	}
}
