//go:build linux && (amd64 || arm64) && (long || slow)

package linux

import (
	"cmp"
	"flag"
	"os"
	"strings"
	"testing"
)

func TestPageOfOptions(t *testing.T) {
	const page, head = "../../../docs/reference/linux/sockets.md", "| option | note |\n|---|---|\n"
	old, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	text, _, _ := strings.Cut(string(old), head)
	var rows [][2]string
	for _, rule := range optionRules {
		rows = append(rows, [2]string{rule.name, cmp.Or(rule.note, "They work as in Linux.")})
	}
	text += head + mergedRows(rows)
	if flag.Lookup("rewrite").Value.String() == "true" {
		if err := os.WriteFile(page, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	} else if text != string(old) {
		t.Error("docs/reference/linux/sockets.md is stale: run go test -tags long ./internal/realcode/linux -run PageOfOptions -rewrite")
	}
}
