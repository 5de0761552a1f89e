package partition

import (
	"slices"
	"testing"
)

func TestInvariantsReportTwoOwners(t *testing.T) {
	var reported []string
	i := NewInvariants(func(property, message string) { reported = append(reported, property+": "+message) })
	all := Shards{{"", 2}, {"m", 3}}
	i.onOwns(2, all.of(2))
	i.onOwns(3, all.of(3))
	i.onOwns(2, all.of(2).give(Span{"f", ""}, 0)) // it hands a shard over
	i.onOwns(4, Shards{{"", 0}, {"f", 4}, {"m", 0}})
	if len(reported) > 0 {
		t.Errorf("reported %q although each key has one owner", reported)
	}
	i.onOwns(2, all.of(2))
	if want := []string{"one owner: nodes 4 and 2 both own keys from f to m"}; !slices.Equal(reported, want) {
		t.Errorf("reported %q, want %q", reported, want)
	}
}
