package crdt

import (
	"fmt"
	"testing"

	"seedbed.example/sim"
)

// BenchmarkMerge merges two documents with 100 updates each.
func BenchmarkMerge(b *testing.B) {
	b.ReportAllocs()
	r, d := Correct(), make([]Document, 2)
	for i := range 200 {
		u := Update{Object: []string{"views", "votes", "tags", "title", "text"}[i/2%5], Amount: 1, Value: "x"}
		d[i%2], _ = d[i%2].apply(u, Tag(fmt.Sprint(i)), sim.NodeID(i%2+1), r)
	}
	for b.Loop() {
		d[0].merge(d[1], r)
	}
}
