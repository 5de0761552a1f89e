package course

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// CompleteGiven compares the code in a directory with the files that the lesson says are right as they are. It adds
// those that are missing, and returns the names of those whose code was changed. Some are a part of the test, such as
// the server that a gateway must not overload. Code that has only moved, or has other comments, is the same.
func (l Lesson) CompleteGiven(dir string) (changed []string, err error) {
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
	for _, name := range l.givenFiles() {
		present, same := false, true
		for declared, code := range declarations(l.text(name)) {
			present = present || own[declared] != ""
			same = same && own[declared] == code
		}
		_, missing := os.Stat(filepath.Join(dir, name))
		switch {
		case missing != nil && !present:
			if err := os.WriteFile(filepath.Join(dir, name), []byte(l.text(name)), 0o666); err != nil {
				return nil, err
			}
		case !same:
			changed = append(changed, name)
		}
	}
	return changed, nil
}

// givenFiles returns the names of the files that a learner gets as they are in the solution.
func (l Lesson) givenFiles() (names []string) {
	all, _ := fs.Glob(files, l.ID+"/*.go") // the pattern is valid
	for _, file := range all {
		name := path.Base(file)
		_, noSkeleton := fs.Stat(files, path.Join(l.ID, "_skeleton", name))
		if noSkeleton != nil && !strings.HasSuffix(name, "_test.go") {
			names = append(names, name)
		}
	}
	return names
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
		all[name] = strings.Join(strings.Fields(code.String()), "")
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
			add(n.Names[0].Name, n)
		default:
			return true
		}
		return false
	})
	return all
}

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
		uses = uses || bytes.Contains(text, []byte(" NewNode()"))
	}
	if !uses {
		return nil
	}
	return os.WriteFile(filepath.Join(dir, "node.go"), nodeSource, 0o666)
}
