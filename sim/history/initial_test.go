package history

import (
	"slices"
	"testing"
)

func TestAfterPutsOperationsFirstInTheirOrder(t *testing.T) {
	write := func(value string) Input { return Input{F: Write, Value: value} }
	var h, want History
	want.Return(want.Invoke(-1, 0, write("a")), 0, OK, Output{})
	want.Return(want.Invoke(-1, 0, write("b")), 0, OK, Output{})
	for _, h := range []*History{&h, &want} {
		read := h.Invoke(1, 0, Input{F: Read})
		h.Invoke(2, 1, write("open"))
		h.Return(read, 2, OK, Output{Value: "b", Found: true})
	}
	before := slices.Clone(h.Operations())
	got := h.After(write("a")).After(write("b"))
	if !slices.Equal(got.Operations(), want.Operations()) || got.sequence != want.sequence {
		t.Errorf("got %+v\nwant %+v", got, want)
	}
	if !slices.Equal(h.Operations(), before) {
		t.Error("After has changed the history")
	}
}
