package overlay

import (
	"fmt"
	"go/format"
	"os"
	"strings"
	"testing"

	"github.com/dustin/go-humanize"
)

// The added files do not end in .go, since they compile only inside the Go distribution. So gofmt does not find them.
func TestAddedFilesAreFormatted(t *testing.T) {
	files, err := addedFiles()
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		if strings.HasSuffix(name, ".s") {
			continue // assembly
		}
		if formatted, err := format.Source([]byte(text)); err != nil {
			t.Errorf("added/%s.txt: %v", name, err)
		} else if text != string(formatted) {
			t.Errorf("added/%s.txt is not formatted: run gofmt -w on it", name)
		}
	}
}

func TestPageHasTheSize(t *testing.T) {
	page, err := os.ReadFile("../../../docs/maintainers/overlay.md")
	if err != nil {
		t.Fatal(err)
	}
	texts, err := addedFiles()
	if err != nil {
		t.Fatal(err)
	}
	lines := 0
	for _, text := range texts {
		lines += strings.Count(text, "\n")
	}
	for minor := oldest; minor <= newest; minor++ {
		needed, files := 0, make(map[string]bool)
		for i := range edits {
			if edits[i].needed(minor) {
				needed++
				files[edits[i].file] = true
			}
		}
		row := fmt.Sprintf("| 1.%d | %d | %d | %d | %s |",
			minor, needed, len(files), len(texts), humanize.Comma(int64(lines)))
		if !strings.Contains(string(page), row) {
			t.Errorf("docs/maintainers/overlay.md lacks the row\n%s", row)
		}
	}
}
