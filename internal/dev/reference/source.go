package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/doc/comment"
	"go/token"
	"regexp"
	"strings"

	"golang.org/x/tools/go/packages"
)

// source is the type-checked code of the command and of simtest.
type source struct {
	packages map[string]*packages.Package // by directory
	comments map[token.Pos]string         // of struct fields
}

func loadSource() (*source, error) {
	// With NeedDeps the types come from the source. The compiler's export data may be too new for package packages.
	const mode = packages.NeedName | packages.NeedModule | packages.NeedTypes | packages.NeedSyntax |
		packages.NeedTypesInfo | packages.NeedImports | packages.NeedDeps
	loaded, err := packages.Load(&packages.Config{Mode: mode}, "./cli", "./simtest", "./checkers/...", "./clock",
		"./models", "./internal/core/engine", "./internal/run/runner", "./sim/...", "./protocols/mistake", "./internal/teach/grading",
		"./internal/run/faults", "./internal/plugin/watch/...", "./internal/plugin/record/...", "./internal/plugin/conduct/...", "./internal/run/sabotage",
		"./internal/histories/historyfile", "./internal/base/...",
		"./internal/report/...", "./internal/search/...", "./internal/gotest/...", "./internal/histories/historycheck", "./internal/teach/zoo")
	if err != nil {
		return nil, err
	}
	s := &source{make(map[string]*packages.Package), make(map[token.Pos]string)}
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			return nil, p.Errors[0]
		}
		s.packages[strings.TrimPrefix(p.PkgPath, p.Module.Path+"/")] = p
		for _, file := range p.Syntax {
			for node := range ast.Preorder(file) {
				if field, ok := node.(*ast.Field); ok {
					for _, name := range field.Names {
						s.comments[name.Pos()] = field.Doc.Text() + field.Comment.Text()
					}
				}
			}
		}
	}
	return s, nil
}

// section returns the text below a heading of the documentation of a package.
func (s *source) section(dir, heading string) (string, error) {
	for _, file := range s.packages[dir].Syntax {
		if _, rest, ok := strings.Cut(file.Doc.Text(), "\n# "+heading+"\n"); ok {
			text, _, _ := strings.Cut(rest, "\n# ")
			return text, nil
		}
	}
	return "", fmt.Errorf("the documentation of package %s has no heading %q", dir, heading)
}

// variables makes a table of the list in the documentation of simtest.
func (s *source) variables() (string, error) {
	text, err := s.section("simtest", "Flags and environment")
	if err != nil {
		return "", err
	}
	rows := table{{"flag or variable", "meaning"}}
	entry := regexp.MustCompile(`(?m)^\t(\S+(?: \S+)*)(.*(?:\n\t .*)*)`)
	for _, match := range entry.FindAllStringSubmatch(text, -1) {
		rows = append(rows, []string{code(match[1]), plain(match[2])})
	}
	if len(rows) == 1 {
		return "", errors.New("the documentation of simtest lists no variables")
	}
	return rows.String(), nil
}

// histories returns the description of the formats in the documentation of package historyfile.
func (s *source) histories() (string, error) {
	var b strings.Builder
	for _, heading := range []string{"JSON lines", "Jepsen and Porcupine"} {
		text, err := s.section("internal/histories/historyfile", heading)
		if err != nil {
			return "", err
		}
		parser := comment.Parser{LookupSym: func(string, string) bool { return true }}
		printer := comment.Printer{DocLinkURL: func(*comment.DocLink) string { return "" }}
		fmt.Fprintf(&b, "## %s\n\n%s\n", heading, printer.Markdown(parser.Parse(text)))
	}
	return b.String(), nil
}
