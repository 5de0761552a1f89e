package course

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A File is a Go file of an exercise, other than a test.
type File struct {
	Name, Text string
	Given      bool // it is right as it is, and may be a part of the test, such as a server that must not be overloaded
}

// A Handout has the files of an exercise. There is one rule for those that a student leaves out: a given file is added,
// and any other is not, since it is the student's to write.
type Handout []File

// Handout returns the files that a learner gets.
func (l Lesson) Handout() (h Handout) {
	skeleton := l.codeIn("_skeleton")
	for _, name := range skeleton {
		h = append(h, File{Name: path.Base(name), Text: l.text(name)})
	}
	for _, name := range l.codeIn(".") {
		if !slices.Contains(skeleton, path.Join("_skeleton", name)) {
			h = append(h, File{Name: name, Text: l.text(name), Given: true})
		}
	}
	return h
}

// Complete compares the code in a directory with the given files. It adds those that are missing, and returns the names of
// those whose code was changed. Code that has only moved, or has other comments, is the same.
func (h Handout) Complete(dir string) (changed []string, err error) {
	given := slices.DeleteFunc(slices.Clone(h), func(f File) bool { return !f.Given })
	if len(given) == 0 {
		return nil, nil
	}
	paths, err := codeFiles(dir)
	if err != nil {
		return nil, err
	}
	own := make(map[string]string)
	for _, file := range paths {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		maps.Copy(own, declarations(string(text)))
	}
	for _, f := range given {
		present, same := false, true
		for declared, code := range declarations(f.Text) {
			present = present || own[declared] != ""
			same = same && own[declared] == code
		}
		switch {
		case f.isMissingIn(dir) && !present:
			if err := os.WriteFile(filepath.Join(dir, f.Name), []byte(f.Text), 0o666); err != nil {
				return nil, err
			}
		case !same:
			changed = append(changed, f.Name)
		}
	}
	return changed, nil
}

// LeftOut returns the file that declares a name or a method, if a directory lacks that file, and otherwise "".
func (h Handout) LeftOut(dir, name string) string {
	for _, f := range h {
		declared := slices.Sorted(maps.Keys(declarations(f.Text)))
		declares := slices.ContainsFunc(declared, func(d string) bool { return d == name || strings.HasSuffix(d, "."+name) })
		if declares && f.isMissingIn(dir) {
			return f.Name
		}
	}
	return ""
}

func (f File) isMissingIn(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, f.Name))
	return err != nil
}

// declarations returns the code of each name that a file declares, without comments and spaces.
func declarations(text string) map[string]string {
	all := make(map[string]string)
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	if err != nil {
		return nil // the compiler reports it
	}
	add := func(name string, n ast.Node) {
		var code bytes.Buffer
		_ = printer.Fprint(&code, token.NewFileSet(), n) // without positions, it ignores the original layout
		compact := strings.Join(strings.Fields(code.String()), "")
		if name == "_" || name == "init" { // any file may have these, so only their code tells them apart
			name = compact
		}
		all[name] = compact
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			name := n.Name.Name
			if n.Recv.NumFields() > 0 {
				name = types.ExprString(n.Recv.List[0].Type) + "." + name
			}
			add(name, n)
		case *ast.TypeSpec:
			add(n.Name.Name, n)
		case *ast.ValueSpec:
			for _, name := range n.Names {
				add(name.Name, n)
			}
		default:
			return true
		}
		return false
	})
	return all
}

// callsNewNode matches a call of the function of node.go, and not of that in Maelstrom's library.
var callsNewNode = regexp.MustCompile(`[^.\w]NewNode\(\)`)

// CompleteGiven adds the node.go of the skeleton to code in a directory that uses it and lacks it.
func (Challenge) CompleteGiven(dir string) error {
	paths, err := codeFiles(dir)
	if err != nil {
		return err
	}
	uses := false
	for _, file := range paths {
		text, err := os.ReadFile(file)
		if err != nil || filepath.Base(file) == "node.go" || bytes.Contains(text, []byte("func NewNode(")) {
			return err
		}
		uses = uses || callsNewNode.Match(text)
	}
	if !uses {
		return nil
	}
	return os.WriteFile(filepath.Join(dir, "node.go"), nodeSource, 0o666)
}
