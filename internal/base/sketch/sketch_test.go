package sketch

import (
	"slices"
	"testing"
	"time"
)

func TestFieldsShowWhatANodeHolds(t *testing.T) {
	node := &struct {
		next    *int
		term    uint64
		timeout time.Duration
		name    string
		values  map[string]int
		log     []string
		peers   []*int
		beyond  bool
	}{nil, 3, time.Second, "a name that is too long to be shown", map[string]int{"y": 2, "x": 1}, make([]string, 9),
		[]*int{nil}, true}
	var s Sketch
	s.Fields(node)
	s.Fields(func() {})
	s.Fields((*struct{ n int })(nil))
	var got []string
	for _, p := range s.Parts {
		got = append(got, p.Text)
	}
	want := []string{
		"term: 3", "timeout: 1s", `name: "a name that is too long "…`, `values: "x"=1 "y"=2`, "log: 9 items",
		"peers: 1 item",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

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

func TestRecordingKeepsOnlyChanges(t *testing.T) {
	var r Recording
	for event, text := range []string{"a", "a", "b", "b"} {
		r.Add(Frame{uint64(event), 1, []Part{{Cells: []Cell{{Text: text}}}}})
	}
	if len(r.Frames) != 2 || r.Frames[1].Event != 2 {
		t.Errorf("frames: %+v", r.Frames)
	}
}
