package weaker_test

import (
	"maps"
	"testing"

	"seedbed.example/internal/search/weaker"
)

func TestClaimsAddUp(t *testing.T) {
	all := []weaker.Claim{
		{Parameter: "survives", Value: "kill", Meaning: "first"},
		{Parameter: "without", Value: "outage", Meaning: "second"},
		{Parameter: "survives", Value: "stop", Meaning: "third"},
		{Parameter: "without", Value: "baddisk", Meaning: "fourth"},
		{Parameter: "lifetime", Value: "1m30s", Meaning: "fifth"},
	}
	var parameters map[string]string
	for _, claim := range all {
		parameters = claim.AddTo(parameters)
	}
	if !maps.Equal(parameters, map[string]string{"survives": "stop", "without": "outage+baddisk", "lifetime": "1m30s"}) {
		t.Errorf("the parameters are %v", parameters)
	}

	const want = `// Among the fields of the web.Service:
Survives: "stop", // third

// Before the world returns its setup:
setup.Without = append(setup.Without, "outage") // second
setup.Without = append(setup.Without, "baddisk") // fourth
setup.Lifetime = 90 * time.Second // fifth`
	if got := weaker.Block(all); got != want {
		t.Errorf("got the block\n%s\nwant\n%s", got, want)
	}
}
