//go:build long || slow

package testwriter

import (
	"strings"
	"testing"
)

func TestTextOfARunIsOnlyText(t *testing.T) {
	byField := testWith(t, plainTexts)
	for _, want := range []string{`m.Text == "value"`, `.Kind("kind")`, `"b luck"`, `"sub"`, `"note": "p"`, `"kinds":["kind"]`, "// log", "out of order"} {
		if !strings.Contains(byField, want) {
			t.Errorf("the test lacks %s:\n%s", want, byField)
		}
	}
	long := plainTexts
	long.value = strings.Repeat("long", 20)
	usual := map[string]bool{syntaxOf(t, byField): true, syntaxOf(t, testWith(t, long)): true}

	for seed := range uint64(200) {
		source := awkwardTest(t, seed)
		if !usual[syntaxOf(t, source)] {
			t.Fatalf("seed %d gives other code:\n%s", seed, source)
		}
	}
}
