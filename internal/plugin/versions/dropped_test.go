package versions

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"
)

type (
	oldEntry struct{ Data string }
	newEntry struct {
		Data string
		Term int
	}
	head struct{ Epoch, Ballot int }

	oldTree struct{ Children []oldTree }
	newTree struct {
		Children []newTree
		Color    int
	}

	// A lenient type reads whatever it likes.
	lenient struct{}
)

func (*lenient) UnmarshalJSON([]byte) error { return nil }

func TestDroppedFields(t *testing.T) {
	type Put struct {
		*head
		Entry   newEntry `json:"e"`
		List    []*newEntry
		ByKey   map[string]newEntry
		Tree    newTree
		Private int `json:"-"`
	}
	entry := newEntry{"x", 1}
	for name, c := range map[string]struct {
		sent   Put
		target any
		want   []string
	}{
		"no value":       {Put{}, struct{}{}, nil},
		"never sent":     {Put{Private: 1}, struct{}{}, nil},
		"a whole field":  {Put{Entry: entry}, struct{ Entry newEntry }{}, []string{"Put.Entry"}},
		"by its tag":     {Put{Entry: entry}, struct{ E newEntry }{}, nil},
		"a nested field": {Put{Entry: entry}, &struct{ E *oldEntry }{}, []string{"Put.Entry.Term"}},
		"embedded":       {Put{head: &head{1, 2}}, struct{ Epoch int }{}, []string{"Put.Ballot"}},
		"in a list":      {Put{List: []*newEntry{nil, {}, &entry}}, struct{ List []oldEntry }{}, []string{"Put.List.Term"}},
		"in a map":       {Put{ByKey: map[string]newEntry{"k": entry}}, struct{ ByKey map[string]oldEntry }{}, []string{"Put.ByKey.Term"}},
		"into anything":  {Put{Entry: entry}, struct{ E any }{}, nil},
		"into raw JSON":  {Put{Entry: entry}, struct{ E json.RawMessage }{}, nil},
		"own format":     {Put{Entry: entry}, lenient{}, nil},
		"in a tree": {
			Put{Tree: newTree{Children: []newTree{{Color: 1, Children: []newTree{{Color: 1}}}}}},
			struct{ Tree oldTree }{},
			[]string{"Put.Tree.Children.Color"},
		},
	} {
		got := make(fieldCache).dropped(c.sent, c.target)
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the conversion to %v drops %q, want %q", name, reflect.TypeOf(c.target), got, c.want)
		}
	}
}
