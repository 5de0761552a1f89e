package container

import (
	"context"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/base/module"
)

// addCheckouts adds the directories that the user has given, and the modules and repositories in which the tests build
// programs. A running container can't get another mount, so those are read from the source of the tests.
func (p *project) addCheckouts(ctx context.Context, given, args []string) error {
	for _, dir := range given {
		p.mounts.add(dir)
		if err := p.addEnclosing(ctx, dir); err != nil {
			return err
		}
	}
	for _, tests := range listTests(ctx, args) {
		for _, name := range dirsNamedIn(parseAll(tests)) {
			dir := absolute(filepath.Dir(tests[0]), name)
			if isDir(dir) {
				_ = p.addEnclosing(ctx, filepath.Clean(dir)) // a damaged module matters only to the test that builds it
			}
		}
	}
	return nil
}

// listTests returns the test files of each package whose tests import package sim.
func listTests(ctx context.Context, args []string) (packages [][]string) {
	list := append(goflags.Select(args, "tags", "mod", "modfile"), "-e", "work")
	listed, _ := gocmd.Go{}.With("GOOS=linux").List(ctx, list...) // what is wrong with the module is for go test to say
	for _, p := range listed {
		if !slices.Contains(slices.Concat(p.TestImports, p.XTestImports), module.Path+"/sim") {
			continue
		}
		var files []string
		for _, name := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
			files = append(files, filepath.Join(p.Dir, name))
		}
		packages = append(packages, files)
	}
	return packages
}

// parseAll leaves out the files that have errors.
func parseAll(names []string) (files []*ast.File) {
	for _, name := range names {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err == nil {
			files = append(files, file)
		}
	}
	return files
}

// dirsNamedIn returns the values that the files of a package give to fields named Dir, as far as they are constant.
func dirsNamedIn(files []*ast.File) (dirs []string) {
	known := make(constants)
	// The first pass finds the names that are declared after their use.
	for range 2 {
		dirs = nil
		for _, file := range files {
			eachAssignment(file, func(name string, isField bool, expression ast.Expr) {
				value, ok := known.evaluate(expression)
				switch {
				case ok && !isField:
					known[name] = value
				case ok && name == "Dir":
					dirs = append(dirs, value)
				}
			})
		}
	}
	return dirs
}

// eachAssignment calls f for each constant, variable and field that gets a value in a file.
func eachAssignment(file *ast.File, f func(name string, isField bool, value ast.Expr)) {
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.KeyValueExpr:
			if key, ok := node.Key.(*ast.Ident); ok {
				f(key.Name, true, node.Value)
			}
		case *ast.ValueSpec:
			for i := range min(len(node.Names), len(node.Values)) {
				f(node.Names[i].Name, false, node.Values[i])
			}
		case *ast.AssignStmt:
			for i := range min(len(node.Lhs), len(node.Rhs)) {
				switch target := node.Lhs[i].(type) {
				case *ast.Ident:
					f(target.Name, false, node.Rhs[i])
				case *ast.SelectorExpr:
					f(target.Sel.Name, true, node.Rhs[i])
				}
			}
		}
	}
}

// constants has the string that each name was last given, in whatever scope.
type constants map[string]string

// evaluate returns the value of an expression that consists of strings, their names, sums and calls of filepath.Join.
func (c constants) evaluate(expression ast.Expr) (value string, ok bool) {
	switch e := expression.(type) {
	case *ast.BasicLit:
		value, err := strconv.Unquote(e.Value)
		return value, err == nil
	case *ast.Ident:
		value, ok = c[e.Name]
		return value, ok
	case *ast.BinaryExpr:
		parts, ok := c.evaluateAll(e.X, e.Y)
		return strings.Join(parts, ""), ok && e.Op == token.ADD
	case *ast.CallExpr:
		function, isSelector := e.Fun.(*ast.SelectorExpr)
		parts, ok := c.evaluateAll(e.Args...)
		return filepath.Join(parts...), ok && isSelector && function.Sel.Name == "Join"
	}
	return "", false
}

func (c constants) evaluateAll(expressions ...ast.Expr) (values []string, ok bool) {
	for _, expression := range expressions {
		value, ok := c.evaluate(expression)
		if !ok {
			return nil, false
		}
		values = append(values, value)
	}
	return values, true
}
