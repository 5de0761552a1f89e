// Command reference writes the generated parts of the pages in docs/reference: those between a comment that names a
// part and the comment "end". Run it in the root of the repository. Its test fails if a page is out of date.
//
//	go run ./internal/dev/reference
package main

import (
	"fmt"
	"io"
	"os"
	"strings"

	"seedbed.example/internal/base/atomicfile"
)

// directory has the pages, relative to the root of the repository.
const directory = "docs/reference/"

func main() {
	beCommand()
	if err := rewrite(); err != nil {
		fmt.Fprintln(os.Stderr, "reference:", err)
		os.Exit(1)
	}
}

// rewrite replaces the pages that are out of date.
func rewrite() error {
	pages, err := generate()
	if err != nil {
		return err
	}
	for path, p := range pages {
		if p.current == p.old {
			continue
		}
		err := atomicfile.Write(path, func(w io.Writer) error {
			_, err := io.WriteString(w, p.current)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// A page has the text of a file as it is, and as it should be.
type page struct{ old, current string }

// A part is a piece of a page that is generated.
type part struct {
	file, name string
	generate   func() (string, error)
}

func (s *source) parts() []part {
	return []part{
		{"commands.md", "commands", commands},
		{"variables.md", "variables", s.variables},
		{"faults.md", "faults", kindsOfFault},
		{"faults.md", "effects", effectsOfFaults},
		{"faults.md", "profiles", listed("profiles")},
		{"names.md", "scenarios", scenarioNames},
		{"names.md", "strategies", listed("strategies")},
		{"names.md", "checkers", namesOnly("checkers")},
		{"names.md", "models", namesOnly("models")},
		{"names.md", "levels", namesOnly("levels")},
		{"histories.md", "histories", s.histories},
		{"json.md", "json", s.jsonOutput},
		{"limits.md", "limits", s.limits},
	}
}

// generate returns the pages that have generated parts, by their paths.
func generate() (map[string]*page, error) {
	if _, err := os.Stat(directory); err != nil {
		return nil, fmt.Errorf("%w: run this in the root of the repository", err)
	}
	s, err := loadSource()
	if err != nil {
		return nil, err
	}
	pages := make(map[string]*page)
	for _, part := range s.parts() {
		path := directory + part.file
		if pages[path] == nil {
			content, err := os.ReadFile(path)
			if err != nil {
				return nil, err
			}
			text := strings.ReplaceAll(string(content), "\r\n", "\n")
			pages[path] = &page{old: text, current: text}
		}
		if err := pages[path].update(part); err != nil {
			return nil, fmt.Errorf("%s: %s: %w", path, part.name, err)
		}
	}

	old, err := os.ReadFile(faultTypesFile)
	if err != nil {
		return nil, err
	}
	current, err := s.faultTypes()
	pages[faultTypesFile] = &page{old: strings.ReplaceAll(string(old), "\r\n", "\n"), current: current}
	return pages, err
}

// update replaces what stands between the comments of a part.
func (p *page) update(part part) error {
	text, err := part.generate()
	if err != nil {
		return err
	}
	begin, end := "<!-- generated: "+part.name+" -->\n", "<!-- end -->"
	before, rest, _ := strings.Cut(p.current, begin)
	_, after, closed := strings.Cut(rest, end)
	if !closed {
		return fmt.Errorf("the page has no place for it: want a line %q and then %q", begin, end)
	}
	p.current = before + begin + "\n" + strings.TrimSpace(text) + "\n\n" + end + after
	return nil
}

// A table is rows of Markdown cells; the first row is the header.
type table [][]string

func (t table) String() string {
	var b strings.Builder
	for i, row := range t {
		for _, cell := range row {
			b.WriteString("| " + strings.ReplaceAll(strings.Join(strings.Fields(cell), " "), "|", `\|`) + " ")
		}
		b.WriteString("|\n")
		if i == 0 {
			b.WriteString(strings.Repeat("|---", len(row)) + "|\n")
		}
	}
	return b.String()
}

func code(text string) string { return "`" + text + "`" }

// plain escapes what Markdown would take for markup.
var plain = strings.NewReplacer("<", `\<`, "*", `\*`).Replace
