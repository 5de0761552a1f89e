package sometimes

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"

	"seedbed.example/internal/base/module"
)

// A sourceModule is the module of a test.
type sourceModule struct{ dir, path string }

// findModule returns the module of a package. Without a go.mod, the package stands for it.
func findModule(dir, importPath string) sourceModule {
	m := sourceModule{dir, importPath}
	for {
		_, err := os.Stat(filepath.Join(m.dir, "go.mod"))
		if err == nil {
			return m
		}
		if !strings.Contains(m.path, "/") {
			return sourceModule{dir, importPath}
		}
		m = sourceModule{filepath.Dir(m.dir), path.Dir(m.path)}
	}
}

// importNamed returns the package of the module that an expression names in a file, or nil. It leaves out the packages of
// Seedbed, whose own tests would otherwise read all of them.
func (m sourceModule) importNamed(file *ast.File, e ast.Expr) *sourcePackage {
	name, ok := e.(*ast.Ident)
	if !ok || m.path == module.Path {
		return nil
	}
	for _, spec := range file.Imports {
		importPath := strings.Trim(spec.Path.Value, "\"`")
		if !strings.HasPrefix(importPath+"/", m.path+"/") {
			continue
		}
		p := m.load(importPath, false)
		known := p.name
		if spec.Name != nil {
			known = spec.Name.Name
		}
		if known == name.Name {
			return p
		}
	}
	return nil
}

// A sourcePackage has the Go files of a directory, whatever their build constraints are. It never changes once it is parsed.
type sourcePackage struct {
	name         string
	files        *token.FileSet
	declarations map[string][]declaration // by their names; a method has that of its type
	constants    map[string]ast.Expr
}

// A declaration is a function, a method, a type or a line of variables.
type declaration struct {
	node ast.Node
	file *ast.File
}

// parsed has the packages that the tests of this process have needed so far, by their parseKeys.
var parsed sync.Map

type parseKey struct {
	dir       string
	withTests bool
}

// load returns a package of the module.
func (m sourceModule) load(importPath string, withTests bool) *sourcePackage {
	key := parseKey{filepath.Join(m.dir, strings.TrimPrefix(importPath, m.path)), withTests}
	p, ok := parsed.Load(key)
	if !ok {
		p, _ = parsed.LoadOrStore(key, parsePackage(key.dir, withTests))
	}
	return p.(*sourcePackage)
}

// parsePackage leaves out what it can't read. A test need not have its source code at hand.
func parsePackage(dir string, withTests bool) *sourcePackage {
	p := &sourcePackage{files: token.NewFileSet(), declarations: make(map[string][]declaration), constants: make(map[string]ast.Expr)}
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		name := entry.Name()
		if !strings.HasSuffix(name, ".go") || !withTests && strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(p.files, filepath.Join(dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			continue
		}
		if file.Name.Name != "main" { // a library may have a generator beside it
			p.name = file.Name.Name
		}
		p.addFile(file)
	}
	delete(p.declarations, "_") // which names nothing
	return p
}

func (p *sourcePackage) addFile(file *ast.File) {
	for _, d := range file.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			name := d.Name.Name
			if d.Recv.NumFields() > 0 {
				name = typeName(d.Recv.List[0].Type)
			}
			p.declare(name, d, file)
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				p.addSpec(d.Tok, spec, file)
			}
		}
	}
}

// addSpec adds a line of a declaration that begins with a keyword.
func (p *sourcePackage) addSpec(keyword token.Token, spec ast.Spec, file *ast.File) {
	switch spec := spec.(type) {
	case *ast.TypeSpec:
		p.declare(spec.Name.Name, spec, file)
	case *ast.ValueSpec:
		for i, name := range spec.Names {
			switch {
			case keyword == token.VAR:
				p.declare(name.Name, spec, file)
			case i < len(spec.Values):
				p.constants[name.Name] = spec.Values[i]
			}
		}
	}
}

func (p *sourcePackage) declare(name string, node ast.Node, file *ast.File) {
	p.declarations[name] = append(p.declarations[name], declaration{node, file})
}

// typeName returns T for the type of a receiver, such as *T or T[K].
func typeName(receiver ast.Expr) string {
	for node := range ast.Preorder(receiver) {
		name, ok := node.(*ast.Ident)
		if ok {
			return name.Name
		}
	}
	return ""
}
