package seedbed_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	nameOfTest  = regexp.MustCompile("`(Test\\w+)")
	nameOfRepro = regexp.MustCompile(`[\w*-]+\.repro\.json`)
)

func TestEachFindingSaysWhatItRestsOn(t *testing.T) {
	pages, _ := filepath.Glob("docs/findings/*.md")
	index := prose(t, "docs/findings/README.md")
	if len(pages) < 10 {
		t.Fatalf("found only the pages %v", pages)
	}
	for _, page := range pages {
		name := filepath.Base(page)
		if slices.Contains([]string{"README.md", "known-bugs.md", "not-found-yet.md"}, name) {
			continue
		}
		if !strings.Contains(index, "]("+name+") |") {
			t.Errorf("the table of docs/findings/README.md lacks %s", name)
		}
		for _, row := range []string{"found", "outside the simulator", "upstream"} {
			if !strings.Contains(prose(t, page), "\n| "+row+" | ") {
				t.Errorf("the table of %s lacks the row %q", page, row)
			}
		}
	}
}

func TestFindingsNameTestsAndReproFilesThatExist(t *testing.T) {
	var tests strings.Builder
	for _, file := range inIntegrations("*_test.go") {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		tests.Write(text)
	}
	pages, _ := filepath.Glob("docs/findings/*.md")
	for _, page := range pages {
		text := prose(t, page)
		for _, name := range nameOfTest.FindAllStringSubmatch(text, -1) {
			// TestInteraction is a test of etcd's Raft itself.
			if !strings.Contains(tests.String(), "func "+name[1]) && name[1] != "TestInteraction" {
				t.Errorf("%s names %s, which is not in integrations", page, name[1])
			}
		}
		for _, name := range nameOfRepro.FindAllString(text, -1) {
			if len(inIntegrations("testdata/known/"+name)) == 0 {
				t.Errorf("%s names %s, which is not in integrations", page, name)
			}
		}
	}
}

// inIntegrations returns the files that match a pattern in any package of integrations.
func inIntegrations(pattern string) (files []string) {
	for depth := 1; depth <= 3; depth++ {
		matches, _ := filepath.Glob("integrations/" + strings.Repeat("*/", depth) + pattern)
		files = append(files, matches...)
	}
	return files
}
