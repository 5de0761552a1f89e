package sketch

import (
	"slices"
	"testing"
)

func TestReplicatedLogShowsItsEnd(t *testing.T) {
	var s Sketch
	ReplicatedLog(&s, "term", 95, 100, 98, func(index uint64) (uint64, bool) { return 7, index >= 95 })
	var looks []Look
	for _, c := range s.Parts[0].Cells {
		looks = append(looks, c.Look)
	}
	if want := []Look{Faded, Faded, Solid, Solid, Solid, Solid, Open, Open}; !slices.Equal(looks, want) {
		t.Errorf("entries 93 to 100 look %q, want %q", looks, want)
	}
}

func TestTextOfALogSumsUpItsSnapshot(t *testing.T) {
	var s Sketch
	ReplicatedLog(&s, "term", 98, 100, 100, func(index uint64) (uint64, bool) { return 7, index >= 98 })
	if got, want := cellsText(s.Parts[0]), "[snapshot to 97, 98@7, 99@7, 100@7]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestRecordingKeepsOnlyChanges(t *testing.T) {
	var r Recording
	for event, text := range []string{"a", "a", "b", "b"} {
		r.Add(Frame{Event: uint64(event), Node: 1, Parts: []Part{{Cells: []Cell{{Text: text}}}}})
	}
	if len(r.Frames()) != 2 || r.Frames()[1].Event != 2 {
		t.Errorf("frames: %+v", r.Frames())
	}
}
