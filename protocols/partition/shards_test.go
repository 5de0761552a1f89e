package partition

import (
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/sim"
)

const letters = "abcdefgh"

// drawSpan draws a span with at least one letter.
func drawSpan(t *rapid.T) Span {
	begin := rapid.IntRange(0, len(letters)-1).Draw(t, "begin")
	end := rapid.IntRange(begin+1, len(letters)).Draw(t, "end")
	s := Span{Begin: letters[begin : begin+1]}
	if begin == 0 {
		s.Begin = ""
	}
	if end < len(letters) {
		s.End = letters[end : end+1]
	}
	return s
}

// owners returns the owner of each letter.
func owners(s Shards) (all [len(letters)]sim.NodeID) {
	for i := range letters {
		all[i] = s.Owner(letters[i : i+1])
	}
	return all
}

// Shards do the same as a table with the owner of each position.
func TestShardsAgreeWithTable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shards, table := Shards{{}}, [len(letters)]sim.NodeID{}
		for range rapid.IntRange(1, 10).Draw(t, "moves") {
			span, to := drawSpan(t), sim.NodeID(rapid.IntRange(0, 3).Draw(t, "to"))
			before := owners(shards)
			next := shards.give(span, to)
			if owners(shards) != before {
				t.Fatalf("%v was changed", shards)
			}
			for i := range letters {
				if span.has(letters[i : i+1]) {
					table[i] = to
				}
			}
			if shards = next; owners(shards) != table || owners(shards.merge()) != table {
				t.Fatalf("after %v was given to %v: %v, merged %v, want %v", span, to, shards, shards.merge(), table)
			}
		}
		of := sim.NodeID(rapid.IntRange(1, 3).Draw(t, "of"))
		for i, owner := range owners(shards.of(of)) {
			if owner != 0 && owner != of || (owner == of) != (table[i] == of) {
				t.Fatalf("the shards of %v in %v are %v", of, shards, shards.of(of))
			}
		}
	})
}

// find returns the first difference between two maps, and only positions that differ.
func TestFindReturnsFirstDifference(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		one, other := Shards{{}}, Shards{{}}
		for range rapid.IntRange(0, 5).Draw(t, "moves") {
			one = one.give(drawSpan(t), sim.NodeID(rapid.IntRange(0, 2).Draw(t, "to")))
			other = other.give(drawSpan(t), sim.NodeID(rapid.IntRange(0, 2).Draw(t, "to")))
		}
		span, found := one.find(other, func(a, b sim.NodeID) bool { return a != b })
		first := -1
		for i := range letters {
			differ := owners(one)[i] != owners(other)[i]
			if differ && first < 0 {
				first = i
			}
			if found && span.has(letters[i:i+1]) && !differ {
				t.Fatalf("%v and %v are the same at %c, which is in %v", one, other, letters[i], span)
			}
		}
		if found != (first >= 0) || found && !span.has(letters[first:first+1]) {
			t.Fatalf("%v and %v: found %v in %v, want %d", one, other, found, span, first)
		}
	})
}
