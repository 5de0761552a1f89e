// Package sometimes finds the calls of Sometimes in the source code of a test. A run knows only the calls that it has made,
// so only the source can name one whose branch never runs.
//
// The search goes by names, without types and without the go command, so that every passing test can afford it. It begins
// at the function of the test, and follows each name to its declaration in the same module. A type leads to all its methods.
// It finds a call only if the name of the condition is a literal, or a constant of the package.
package sometimes

import (
	"go/ast"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/sorted"
)

// A Call is a call of Sometimes, or of Sometimes or Reachable of the Antithesis SDK.
type Call struct {
	Name string // of the condition
	File string // relative to the directory of the test, with slashes
	Line int
}

// Calls returns a call for each condition to which a test function may lead, sorted by their names. The test is in the
// package with a directory and an import path. The result is empty if the source code is not there.
func Calls(dir, importPath, test string) []Call {
	s := search{module: findModule(dir, importPath), dir: dir, seen: make(map[ast.Node]bool), calls: make(map[string]Call)}
	s.follow(s.module.load(importPath, true), test)

	var calls []Call
	for _, name := range sorted.Keys(s.calls) {
		calls = append(calls, s.calls[name])
	}
	return calls
}

// A search visits the declarations to which one test leads.
type search struct {
	module sourceModule
	dir    string // of the test
	seen   map[ast.Node]bool
	calls  map[string]Call // by their names
}

// follow visits the declarations of a name in a package, and those to which they lead.
func (s *search) follow(p *sourcePackage, name string) {
	for _, d := range p.declarations[name] {
		if !s.seen[d.node] {
			s.seen[d.node] = true
			s.visit(p, d.file, d.node)
		}
	}
}

// visit notes the calls in a piece of code, and follows its names.
func (s *search) visit(p *sourcePackage, file *ast.File, code ast.Node) {
	ast.Inspect(code, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.CallExpr:
			s.noteCall(p, file, node)
		case *ast.Ident:
			s.follow(p, node.Name)
		case *ast.FuncDecl: // the name of a method is not one of the package
			s.visit(p, file, node.Type)
			if node.Body != nil {
				s.visit(p, file, node.Body)
			}
			return false
		case *ast.SelectorExpr: // its second name is not one of this package
			imported := s.module.importNamed(file, node.X)
			if imported != nil {
				s.follow(imported, node.Sel.Name)
			} else {
				s.visit(p, file, node.X)
			}
			return false
		}
		return true
	})
}

// noteCall adds a call, if it is the first for a condition.
func (s *search) noteCall(p *sourcePackage, file *ast.File, call *ast.CallExpr) {
	name, ok := p.stringValue(conditionName(file, call))
	_, known := s.calls[name]
	if !ok || known {
		return
	}
	position := p.files.Position(call.Pos())
	relative, err := filepath.Rel(s.dir, position.Filename)
	if err != nil {
		relative = position.Filename
	}
	s.calls[name] = Call{name, filepath.ToSlash(relative), position.Line}
}

// conditionName returns the argument that names the condition of a call, or nil for a call of another function.
func conditionName(file *ast.File, call *ast.CallExpr) ast.Expr {
	selector, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return nil
	}
	function, arguments := selector.Sel.Name, call.Args
	switch {
	case function == "Sometimes" && len(arguments) == 2:
		return arguments[0]
	case function == "Sometimes" && len(arguments) == 3 && importsSDK(file):
		return arguments[1]
	case function == "Reachable" && len(arguments) == 2 && importsSDK(file):
		return arguments[0]
	}
	return nil
}

func importsSDK(file *ast.File) bool {
	return slices.ContainsFunc(file.Imports, func(spec *ast.ImportSpec) bool {
		return strings.Contains(spec.Path.Value, "/antithesis-sdk-go/assert")
	})
}

// stringValue returns the value of a string literal, or of a constant of the package that is declared as one.
func (p *sourcePackage) stringValue(e ast.Expr) (value string, ok bool) {
	constant, ok := e.(*ast.Ident)
	if ok {
		e = p.constants[constant.Name]
	}
	literal, ok := e.(*ast.BasicLit)
	if !ok || literal.Kind != token.STRING {
		return "", false
	}
	value, err := strconv.Unquote(literal.Value)
	return value, err == nil
}
