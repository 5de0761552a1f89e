package seedbed_test

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/build"
	"go/doc"
	"go/doc/comment"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A publicPackage is what go doc shows of a package that users can import.
type publicPackage struct {
	*doc.Package
	files *token.FileSet

	// names has what a link can name: "Name", "Type.Method" and "Type.Field". It lacks the members of an internal type
	// behind an alias or a face, for which the documentation has no anchor.
	names    map[string]bool
	comments []publicComment
}

// A publicComment is the comment of a package, a declaration, a field or a method of an interface. Its text may be empty.
type publicComment struct {
	at   token.Pos
	text string
	name string // with which the text must begin, or ""
}

func isPublic(dir string) bool {
	return !slices.Contains(strings.Split(dir, "/"), "internal") && !within(dir, "examples") && !within(dir, "integrations")
}

// publicPackages returns the public packages by their import paths.
func publicPackages(t *testing.T) map[string]*publicPackage {
	all := map[string]*publicPackage{"seedbed.example": readPublicPackage(t, "seedbed.example", ".")}
	for dir, found := range packages(t) {
		if isPublic(dir) && found.Name != "main" && len(found.GoFiles) > 0 {
			path := "seedbed.example/" + dir
			all[path] = readPublicPackage(t, path, dir)
		}
	}
	return all
}

func readPublicPackage(t *testing.T, path, dir string) *publicPackage {
	found, err := build.ImportDir(dir, 0)
	if err != nil {
		t.Fatal(err)
	}
	p := &publicPackage{files: token.NewFileSet(), names: make(map[string]bool)}
	var files []*ast.File
	var clause token.Pos // of the package, in the file with its comment if there is one
	for _, name := range found.GoFiles {
		file, err := parser.ParseFile(p.files, filepath.Join(dir, name), nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
		if file.Doc != nil || !clause.IsValid() {
			clause = file.Package
		}
	}
	p.Package, err = doc.NewFromFiles(p.files, files, path)
	if err != nil {
		t.Fatal(err)
	}

	p.comments = []publicComment{{clause, p.Doc, "Package " + p.Name}}
	p.addValues(slices.Concat(p.Consts, p.Vars))
	p.addFunctions(p.Funcs, "")
	for _, typ := range p.Types {
		spec := typ.Decl.Specs[0].(*ast.TypeSpec)
		p.names[typ.Name] = true
		p.comments = append(p.comments, publicComment{spec.Pos(), typ.Doc, typ.Name})
		p.addValues(slices.Concat(typ.Consts, typ.Vars))
		p.addFunctions(typ.Funcs, "")
		p.addFunctions(typ.Methods, typ.Name+".")
		switch body := spec.Type.(type) {
		case *ast.StructType:
			p.addFields(body.Fields, typ.Name+".")
		case *ast.InterfaceType:
			p.addFields(body.Methods, typ.Name+".")
		}
	}
	return p
}

func (p *publicPackage) addFunctions(functions []*doc.Func, prefix string) {
	for _, f := range functions {
		p.names[prefix+f.Name] = true
		// The messages of the bundled protocols have a method String for traces, about which there is nothing to say.
		isExempt := f.Name == "String" && f.Doc == "" && within(p.ImportPath, "seedbed.example/protocols")
		if !isExempt {
			p.comments = append(p.comments, publicComment{f.Decl.Pos(), f.Doc, f.Name})
		}
	}
}

func (p *publicPackage) addValues(values []*doc.Value) {
	for _, value := range values {
		whole := publicComment{at: value.Decl.Pos(), text: value.Doc}
		if len(value.Names) == 1 {
			whole.name = value.Names[0]
		}
		p.comments = append(p.comments, whole)
		for _, spec := range value.Decl.Specs {
			spec := spec.(*ast.ValueSpec)
			p.addMember(spec.Names, "", spec.Doc, spec.Comment)
		}
	}
}

func (p *publicPackage) addFields(fields *ast.FieldList, prefix string) {
	for _, field := range fields.List {
		p.addMember(field.Names, prefix, field.Doc, field.Comment)
	}
}

// addMember adds a member of a struct, an interface or a group, which needs no comment of its own.
func (p *publicPackage) addMember(names []*ast.Ident, prefix string, comments ...*ast.CommentGroup) {
	for _, name := range names {
		p.names[prefix+name.Name] = true
	}
	for _, c := range comments {
		if c != nil {
			p.comments = append(p.comments, publicComment{at: c.Pos(), text: c.Text()})
		}
	}
}

func TestEachPublicDeclarationHasACommentThatBeginsWithItsName(t *testing.T) {
	checked := 0
	for _, p := range publicPackages(t) {
		for _, c := range p.comments {
			checked++
			beginning := regexp.MustCompile(`^(An? |The )?` + c.name + `\b`)
			if c.text == "" {
				t.Errorf("%v: there is no comment", p.files.Position(c.at))
			} else if c.name != "" && !beginning.MatchString(c.text) {
				t.Errorf("%v: the comment does not begin with %s", p.files.Position(c.at), c.name)
			}
		}
	}
	if checked < 1000 {
		t.Errorf("only %d comments were checked", checked)
	}
}

var (
	// docLink matches what is meant as a link, such as [Name], [*pkg.Type.Method] or [import/path]. Package comment takes
	// one that leads nowhere for plain text, so it can't find them.
	docLink = regexp.MustCompile(`(?:^|[^\w\]])\[\*?([A-Za-z][\w./-]*)\]\B`)

	// manualPage matches the path of a page of the manual, also in a URL, and the anchor after it.
	manualPage = regexp.MustCompile(`\b(docs/[\w/-]+\.md)(?:#([\w-]+))?`)
)

func TestEachLinkInAPublicCommentLeadsSomewhere(t *testing.T) {
	public := publicPackages(t)
	reachable := maps.Clone(public)
	checked := 0
	for _, p := range public {
		for _, c := range p.comments {
			for _, match := range docLink.FindAllStringSubmatch(withoutCode(c.text), -1) {
				checked++
				if err := p.follow(t, match[1], reachable); err != nil {
					t.Errorf("%v: [%s]: %v", p.files.Position(c.at), match[1], err)
				}
			}
		}
	}
	if checked < 500 {
		t.Errorf("only %d links were checked", checked)
	}
}

func TestEachPageThatAPublicCommentNamesExists(t *testing.T) {
	checked := 0
	for _, p := range publicPackages(t) {
		for _, c := range p.comments {
			for _, match := range manualPage.FindAllStringSubmatch(c.text, -1) {
				checked++
				page, anchor := match[1], match[2]
				if _, err := os.Stat(page); err != nil {
					t.Errorf("%v: %v", p.files.Position(c.at), err)
				} else if anchor != "" && !slices.Contains(anchorsOf(prose(t, page)), anchor) {
					t.Errorf("%v: %s has no heading #%s", p.files.Position(c.at), page, anchor)
				}
			}
		}
	}
	if checked < 10 {
		t.Errorf("only %d pages were checked", checked)
	}
}

// withoutCode returns a comment without its blocks of code, and without the links for which it defines a URL.
func withoutCode(text string) string {
	parsed := new(comment.Parser).Parse(text)
	parsed.Content = slices.DeleteFunc(parsed.Content, func(block comment.Block) bool {
		_, isCode := block.(*comment.Code)
		return isCode
	})
	rest := string(new(comment.Printer).Comment(parsed))
	for _, definition := range parsed.Links {
		rest = strings.ReplaceAll(rest, "["+definition.Text+"]", "")
	}
	return rest
}

// follow returns an error unless go doc makes a link of a text in brackets, and a user can read what the link names.
// Reachable has all public packages. Those of other modules are added to it when a link needs them.
func (p *publicPackage) follow(t *testing.T, text string, reachable map[string]*publicPackage) error {
	// This parser knows the imports of the package. It would not know the names of fields, so all names are checked below.
	reader := p.Parser()
	reader.LookupSym = func(_, _ string) bool { return true }
	paragraph := reader.Parse("[" + text + "]").Content[0].(*comment.Paragraph)
	link, ok := paragraph.Text[0].(*comment.DocLink)
	if !ok {
		return errors.New("want an exported name, or a package that is imported or has its whole path")
	}

	path := cmp.Or(link.ImportPath, p.ImportPath)
	if reachable[path] == nil {
		if within(path, "seedbed.example") {
			return fmt.Errorf("%s is no public package", path)
		}
		found, err := build.Import(path, ".", build.FindOnly)
		if err != nil {
			return err
		}
		reachable[path] = readPublicPackage(t, path, found.Dir)
	}

	name := strings.TrimPrefix(link.Recv+"."+link.Name, ".")
	if name != "" && !reachable[path].names[name] {
		return fmt.Errorf("the documentation of %s has no %s", path, name)
	}
	return nil
}
