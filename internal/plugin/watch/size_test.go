package watch

import (
	"testing"
	"time"
)

type sized struct{ Unused [100]int }

func (sized) Size() int { return 7 }

func TestSizeOf(t *testing.T) {
	type entry struct {
		term uint32
		data []byte
		next *entry
	}
	cycle := &entry{data: make([]byte, 10, 100)}
	cycle.next = cycle
	for _, test := range []struct {
		message any
		want    int
	}{
		{nil, 0},
		{sized{}, 7},
		{"abc", 3},
		{[]entry{{term: 1, data: []byte("ab")}, {}}, 10},
		{map[string]any{"key": int16(1), "f": func() {}}, 6},
		{cycle, 14},
		{time.Unix(0, 0).In(time.FixedZone("a long name", 0)), 16},
	} {
		if got := SizeOf(test.message); got != test.want {
			t.Errorf("SizeOf(%T) = %d, want %d", test.message, got, test.want)
		}
	}
}
