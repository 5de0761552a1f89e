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

// prose returns a Markdown file without its fenced blocks of code.
func prose(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return fencedBlock.ReplaceAllString(string(text), "")
}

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

func TestManualIsShort(t *testing.T) {
	readme, err := os.ReadFile("README.md")
	if lines := strings.Count(string(readme), "\n"); err != nil || lines > 125 {
		t.Errorf("README.md has %d lines, want at most 125; error: %v", lines, err)
	}
	guides, err := filepath.Glob("docs/guides/*.md")
	if err != nil || len(guides) == 0 {
		t.Fatalf("found no guides; error: %v", err)
	}
	words := 0
	for _, guide := range guides {
		text, err := os.ReadFile(guide)
		if err != nil {
			t.Fatal(err)
		}
		words += len(strings.Fields(string(text)))
	}
	if words > 15_000 {
		t.Errorf("the guides have %d words, want at most 15,000: move details to docs/reference", words)
	}
}

func TestAllPagesTogetherAreShort(t *testing.T) {
	for dir, most := range map[string]int{"docs": 73_000, "docs/reference": 33_500} {
		words := 0
		err := filepath.WalkDir(dir, func(page string, _ fs.DirEntry, err error) error {
			if filepath.Ext(page) == ".md" {
				words += len(strings.Fields(read(t, page)))
			}
			return err
		})
		if err != nil || words > most {
			t.Errorf("%s has %d words, want at most %d: say each thing once, and link to it; error: %v", dir, words, most, err)
		}
	}
}

func TestChangelogHasDatesAndFixedHeadings(t *testing.T) {
	order := []string{"Changed verdicts", "How to upgrade", "Added", "Changed", "Fixed"}
	release := regexp.MustCompile(`^(Changelog|Unreleased|[0-9a-f]{7,8} \(\d{4}-\d\d-\d\d\))$`)
	next := 0
	for _, heading := range headingLine.FindAllStringSubmatch(prose(t, "CHANGELOG.md"), -1) {
		if release.MatchString(heading[1]) {
			next = 0
			continue
		}
		place := slices.Index(order, heading[1])
		if place < next {
			t.Errorf("got the heading %q, want a commit with its date, or one of %q", heading[0], order[next:])
		}
		next = max(next, place+1)
	}
}
