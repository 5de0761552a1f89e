package seedbed_test

import (
	"strings"
	"testing"
)

// The page has all of an example, so the test of that example compiles and runs its code.
func TestOnePageIsShortAndHasItsExample(t *testing.T) {
	page := read(t, "docs/one-page.md")
	if words := len(strings.Fields(page)); words > 1200 {
		t.Errorf("the page has %d words, want at most 1,200", words)
	}
	if !strings.Contains(page, "```go\n"+read(t, "examples/onepage/register_test.go")+"```\n") || strings.Count(page, "```go") != 1 {
		t.Error("the code of the page is not examples/onepage/register_test.go")
	}
}
