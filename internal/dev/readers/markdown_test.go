package readers

import (
	"bytes"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	renderer "github.com/yuin/goldmark/renderer/html"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/export"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
)

func TestGoldmarkGivesPostMortemBack(t *testing.T) {
	markdown := goldmark.New(goldmark.WithExtensions(extension.GFM, extension.Footnote),
		goldmark.WithRendererOptions(renderer.WithUnsafe()))
	forHostileTexts(t, postMortemShowsText(func(t reporter, file []byte) []byte {
		var page bytes.Buffer
		if err := markdown.Convert(file, &page); err != nil {
			t.Fatalf("%v", err)
		}
		return page.Bytes()
	}))
}

var (
	tag = regexp.MustCompile(`<[^>]*>`)
	// A post-mortem has these elements, and no others.
	ownTag = regexp.MustCompile(`^</?(h1|h2|p|pre|code|ul|li|table|thead|tbody|tr|th|td|strong|br|!-- --)>$`)
	block  = regexp.MustCompile(`(?s)<(h1|h2|p|pre|li|td)>(.*?)</(?:h1|h2|p|pre|li|td)>`)
)

// postMortemShowsText returns the property that each text of a user is shown as it is, in the element that it belongs
// to. Render must let HTML through.
func postMortemShowsText(render func(t reporter, file []byte) []byte) func(t reporter, a, b string) {
	return func(t reporter, a, b string) {
		title, _, _ := strings.Cut(a, "\n")
		rest := "begin\n" + b + "end"
		r := run(t, func(w *sim.World) {
			w.Serve(a, func(p *sim.Process) { p.Role("%s", b) })
			w.Go(b, func(p *sim.Process) {
				p.Sleep(time.Second)
				w.Violate(b, "", "%s\n%s", title, rest)
			})
		})
		s := &runner.Scenario{
			ID: a, Checkers: []string{a + "!"}, Parameters: []runner.Parameter{{ID: a, Default: b}},
			Mistakes: []mistake.Mistake{{ID: a, Summary: b, Source: a}},
		}
		r.Violations[0].Message = title + "\n" + rest // without the time before it
		r.Config.Mistake, r.Values = a, runner.Values{a: b + "!"}
		r.Plan = faults.Plan{{Fault: faults.Crash{Nodes: []sim.NodeID{server}}}}
		var file bytes.Buffer
		passing := *r
		passing.Verdict, passing.Violations = checkers.Holds, nil
		holds := []explain.Neighbor{{Without: explain.NameFault(r, r.Plan[0]), Result: &passing}}
		if err := export.WritePostMortem(&file, s, r, holds); err != nil {
			t.Fatalf("%v", err)
		}

		page := string(render(t, file.Bytes()))
		for _, found := range tag.FindAllString(page, -1) {
			if !ownTag.MatchString(found) {
				t.Fatalf("%s in the page of\n%s", found, &file)
			}
		}
		var got []string
		for _, m := range block.FindAllStringSubmatch(page, -1) {
			text := tag.ReplaceAllString(strings.ReplaceAll(m[2], "<br>", "\n"), "")
			got = append(got, m[1]+" "+html.UnescapeString(text))
		}
		want := []string{
			"li Violated: " + b + ".",
			"li " + explain.Run(r, holds...).Needs.Faults[0].Text,
			"li The code has an injected bug (" + a + "): " + b + ". Source: " + a + ".",
			"li " + a + ": " + b + "! (usually " + b + ")",
		}
		if a != "" {
			want = append(want, "h1 Post-mortem: "+a)
		}
		if title != "" {
			want = append(want, "p "+title)
		}
		for _, line := range explain.Run(r).Lines {
			want = append(want, "td "+line.Text)
		}
		for _, text := range want {
			if !slices.Contains(got, shown(text, tabsAndNewlines)) {
				t.Fatalf("want %q in %q, from\n%s", text, got, &file)
			}
		}
		if text := "pre " + shown(rest, tabsAndNewlines) + "\n"; !slices.Contains(got, text) {
			t.Fatalf("want %q in %q, from\n%s", text, got, &file)
		}
	}
}
