//go:build long || slow

package claims

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

const pagePath = "../../../docs/course/lessons.md"

// section matches a claim of the page, without its heading. Its command is a comparison, or opens a run with a mistake.
var section = regexp.MustCompile("(?s)^\n(?:`seedbed compare (\\w+)`|" +
	"`seedbed view (claim:\\S+)` \\(injected bug `(\\S+)`\\))\n" +
	`\n\*\*You see\*\* (.*?)\n\n\*\*Why:\*\*`)

// The page says exactly what the other tests check.
func TestPageHasTheCheckedParagraphs(t *testing.T) {
	page, err := os.ReadFile(pagePath)
	if err != nil {
		t.Fatal(err)
	}
	missing := make(map[string]bool)
	for _, name := range Names() {
		missing[name] = true
	}
	for name := range findings {
		missing[name] = true
	}

	claims := strings.Split(string(page), "\n### ")[1:]
	for _, claim := range claims {
		heading, body, _ := strings.Cut(claim, "\n")
		match := section.FindStringSubmatch(body)
		if match == nil {
			t.Errorf("%s: want a saved run with its mistake or a comparison, then \"You see\" and \"Why\"", heading)
			continue
		}
		comparison, name, mistake, youSee := match[1], match[2], match[3], match[4]
		checked := findings[comparison].text
		if name != "" {
			checked = paragraphOf(stories[name])
			repro, _ := open(t, name)
			if repro.Mistake != mistake {
				t.Errorf("%s: the page names the mistake %s, and the run has %s", heading, mistake, repro.Mistake)
			}
		}
		if oneLine(youSee) != oneLine(checked) {
			t.Errorf("%s: the page says:\n%s\nThe test checks:\n%s", heading, oneLine(youSee), oneLine(checked))
		}
		delete(missing, comparison)
		delete(missing, name)
	}
	for name := range missing {
		t.Errorf("no claim of the page has %s", name)
	}
	paragraphs := strings.Count(string(page), "**You see**")
	if paragraphs != len(claims) {
		t.Errorf("the page has %d claims, and says \"You see\" %d times", len(claims), paragraphs)
	}
}

func paragraphOf(story []statement) string {
	var texts []string
	for _, s := range story {
		texts = append(texts, s.text)
	}
	return strings.Join(texts, " ")
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
