package batch

import "testing"

func TestValuesAreNotShared(t *testing.T) {
	var b Of[int]
	var all []*int
	for i := range 100 {
		all = append(all, b.New(i))
	}
	for i, p := range all {
		if *p != i {
			t.Fatalf("value %d is %d", i, *p)
		}
	}
}
