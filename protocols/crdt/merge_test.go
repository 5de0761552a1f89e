package crdt

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"seedbed.example/sim"
)

// drawDocuments returns the documents of three replicas after some updates and merges.
func drawDocuments(t *rapid.T, r *Rules) []Document {
	replicas, updates := make([]Document, 3), 0
	for range rapid.IntRange(0, 15).Draw(t, "steps") {
		at := rapid.IntRange(0, 2).Draw(t, "replica")
		if rapid.Bool().Draw(t, "merge") {
			replicas[at] = replicas[at].merge(replicas[rapid.IntRange(0, 2).Draw(t, "other")], r)
			continue
		}
		updates++
		u := Update{Object: rapid.SampledFrom([]string{"views", "votes", "tags", "title", "text"}).Draw(t, "object"), Amount: 1}
		if u.Object == "votes" || u.Object == "tags" {
			u.Amount = rapid.SampledFrom([]int64{1, -1}).Draw(t, "amount")
		}
		if u.Object != "views" && u.Object != "votes" {
			u.Value = rapid.SampledFrom([]string{"red", "green"}).Draw(t, "value")
		}
		replicas[at], _ = replicas[at].apply(u, Tag(fmt.Sprint(updates)), sim.NodeID(at+1), r)
	}
	return replicas
}

// broken returns the first law that merges of these documents break, with the difference.
func broken(d []Document, r *Rules) (law, difference string) {
	merge := func(a, b Document) Document { return a.merge(b, r) }
	for _, c := range []struct {
		law  string
		a, b Document
	}{
		{"idempotent", merge(d[0], d[0]), d[0]},
		{"commutative", merge(d[0], d[1]), merge(d[1], d[0])},
		{"associative", merge(merge(d[0], d[1]), d[2]), merge(d[0], merge(d[1], d[2]))},
	} {
		if diff := cmp.Diff(c.a, c.b, cmpopts.EquateEmpty()); diff != "" {
			return c.law, diff
		}
	}
	return "", ""
}

func TestMergeIsCommutativeAssociativeAndIdempotent(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := drawDocuments(t, Correct())
		if law, diff := broken(d, Correct()); law != "" {
			t.Fatalf("merge is not %s, for %v\n%s", law, d, diff)
		}
	})
}

// What each mistake breaks. The laws alone don't find a removal of what was not seen.
func TestMistakesBreakLaws(t *testing.T) {
	for mistake, want := range map[string]string{
		"crdt.mergeNotCommutative": "commutative", "crdt.countedTwice": "idempotent", "crdt.removeUnseen": "",
	} {
		r := Correct()
		Mistakes().Plant(mistake, r)
		a, _ := Document{}.apply(Update{Object: "title", Value: "a"}, "1", 1, r)
		a, _ = a.apply(Update{Object: "tags", Value: "red"}, "2", 1, r)
		if mistake == "crdt.countedTwice" {
			a, _ = a.apply(Update{Object: "views", Amount: 1}, "3", 1, r)
		}
		b, _ := Document{}.apply(Update{Object: "title", Value: "b"}, "4", 2, r)
		if law, _ := broken([]Document{a, b, {}}, r); law != want {
			t.Errorf("%s: merge is not %q, want %q", mistake, law, want)
		}
	}
}

// A merge has what both replicas have seen, and no more.
func TestMergedValues(t *testing.T) {
	for _, c := range []struct {
		object              string
		before, left, right Update // before is on both replicas
		want                string
	}{
		{"views", Update{Amount: 5}, Update{Amount: 1}, Update{Amount: 2}, "8"},
		{"votes", Update{Amount: 5}, Update{Amount: -1}, Update{Amount: 2}, "6"},
		{"tags", Update{Value: "red"}, Update{Value: "red", Amount: -1}, Update{Value: "green"}, "[green]"},
		{"tags", Update{Value: "red"}, Update{Value: "red", Amount: -1}, Update{Value: "red"}, "[red]"}, // the second addition was not seen
		{"title", Update{Value: "a"}, Update{Value: "b"}, Update{Value: "c"}, "c"},                      // the same time: replica 2 wins
		{"text", Update{Value: "a"}, Update{Value: "b"}, Update{Value: "c"}, "[b c]"},
	} {
		r := Correct()
		update := func(d Document, u Update, tag Tag, at sim.NodeID) Document {
			u.Object = c.object
			d, _ = d.apply(u, tag, at, r)
			return d
		}
		common := update(Document{}, c.before, "1", 1)
		merged := update(common, c.left, "2", 1).merge(update(common, c.right, "3", 2), r)
		if got := merged.Values(r)[c.object]; got != c.want {
			t.Errorf("%s: %v, and then %v and %v: got %s, want %s", c.object, c.before, c.left, c.right, got, c.want)
		}
	}
}
