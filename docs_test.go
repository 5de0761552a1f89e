package seedbed_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	fencedBlock = regexp.MustCompile("(?ms)^```.*?^```$")
	codeSpan    = regexp.MustCompile("`[^`\n]*`")
	linkTarget  = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	headingLine = regexp.MustCompile(`(?m)^#+ (.*)$`)
	notInAnchor = regexp.MustCompile(`[^\pL\pN_ -]`)
)

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// prose returns a Markdown file without its fenced blocks of code.
func prose(t *testing.T, path string) string { return fencedBlock.ReplaceAllString(read(t, path), "") }

// anchorsOf returns the anchors that GitHub gives the headings of a text.
func anchorsOf(text string) (anchors []string) {
	for _, heading := range headingLine.FindAllStringSubmatch(text, -1) {
		anchors = append(anchors, strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(heading[1]), ""), " ", "-"))
	}
	return anchors
}

// linksOf returns the relative links of a Markdown file: the path of each target, and its anchor if it has one.
func linksOf(t *testing.T, page string) (links [][2]string) {
	for _, link := range linkTarget.FindAllStringSubmatch(codeSpan.ReplaceAllString(prose(t, page), ""), -1) {
		switch path, anchor, _ := strings.Cut(link[1], "#"); {
		case strings.Contains(path, ":"):
		case path == "":
			links = append(links, [2]string{page, anchor})
		default:
			links = append(links, [2]string{filepath.Join(filepath.Dir(page), path), anchor})
		}
	}
	return links
}

func TestLinksOfAllPages(t *testing.T) {
	checked := 0
	err := filepath.WalkDir(".", func(page string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.Name() == ".git" && entry.IsDir(), entry.Name() == "vendor":
			return fs.SkipDir
		case filepath.Ext(page) != ".md":
			return nil
		}
		for _, link := range linksOf(t, page) {
			checked++
			if _, err := os.Stat(link[0]); err != nil {
				t.Errorf("%s links to %s, which does not exist", page, link[0])
			} else if link[1] != "" && !slices.Contains(anchorsOf(prose(t, link[0])), link[1]) {
				t.Errorf("%s links to #%s, but %s has no such heading", page, link[1], link[0])
			}
		}
		return nil
	})
	if err != nil || checked < 100 {
		t.Errorf("checked %d links, want hundreds; error: %v", checked, err)
	}
}

func TestEachPageCanBeReachedFromTheREADME(t *testing.T) {
	reached := map[string]bool{"README.md": true}
	for queue := []string{"README.md"}; len(queue) > 0; queue = queue[1:] {
		for _, link := range linksOf(t, queue[0]) {
			_, err := os.Stat(link[0]) // a broken link fails another test
			if err == nil && filepath.Ext(link[0]) == ".md" && !reached[link[0]] {
				reached[link[0]] = true
				queue = append(queue, link[0])
			}
		}
	}
	err := filepath.WalkDir("docs", func(page string, _ fs.DirEntry, err error) error {
		if filepath.Ext(page) == ".md" && !reached[page] {
			t.Errorf("no links lead from README.md to %s", page)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

// These pages have code that the tests of an example compile and run.
func TestPagesShowTheCodeOfTheirExamples(t *testing.T) {
	goBlock := regexp.MustCompile("(?s)```go\n(.*?)```")
	withoutIndent := strings.NewReplacer("\t", "").Replace
	for page, pattern := range map[string]string{
		"docs/one-page.md":            "examples/onepage/register_test.go",
		"docs/reference/stand-ins.md": "examples/standins/*/*.go",
	} {
		files, _ := filepath.Glob(pattern)
		for _, block := range goBlock.FindAllStringSubmatch(read(t, page), -1) {
			hasBlock := func(file string) bool { return strings.Contains(withoutIndent(read(t, file)), withoutIndent(block[1])) }
			if !slices.ContainsFunc(files, hasBlock) {
				t.Errorf("%s has code that is not in %s:\n%s", page, pattern, block[1])
			}
		}
	}
}
