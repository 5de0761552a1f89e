package main

import (
	"go/ast"
	"go/build/constraint"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// sweepsOf returns the tests in a directory that depend on the tag. It follows names and not types, so it may return
// too many, but never too few.
func sweepsOf(dir fs.FS) ([]string, error) {
	files, err := fs.Glob(dir, "*_test.go")
	if err != nil {
		return nil, err
	}
	mentions := make(map[string][]string) // the names that the declarations of each name mention
	for _, file := range files {
		source, err := fs.ReadFile(dir, file)
		if err != nil {
			return nil, err
		}
		syntax, err := parser.ParseFile(token.NewFileSet(), file, source, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		addMentions(mentions, syntax)
	}

	// Only these two packages see the tag. The latter gives its scripts the condition [slow].
	depends := map[string]bool{"slow.": true, "scripttest.": true}
	for grown := true; grown; {
		grown = false
		for name, mentioned := range mentions {
			if !depends[name] && slices.ContainsFunc(mentioned, func(other string) bool { return depends[other] }) {
				depends[name] = true
				grown = true
			}
		}
	}

	all := depends["TestMain"] || depends["init"]
	var tests []string
	for _, name := range slices.Sorted(maps.Keys(mentions)) {
		if testName.MatchString(name) && name != "TestMain" && (all || depends[name]) {
			tests = append(tests, name)
		}
	}
	return tests, nil
}

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)

// addMentions adds the declarations of a file. The left side of a selector also counts with its dot, as "slow.", so that
// the package is not confused with a variable or field of that name.
func addMentions(mentions map[string][]string, file *ast.File) {
	add := func(name string, declaration ast.Node) {
		mentioned := mentions[name]
		if dependsOnTag(file) {
			mentioned = append(mentioned, "slow.")
		}
		for node := range ast.Preorder(declaration) {
			switch node := node.(type) {
			case *ast.Ident:
				mentioned = append(mentioned, node.Name)
			case *ast.SelectorExpr:
				if left, ok := node.X.(*ast.Ident); ok {
					mentioned = append(mentioned, left.Name+".")
				}
			}
		}
		mentions[name] = mentioned
	}
	for _, declaration := range file.Decls {
		switch declaration := declaration.(type) {
		case *ast.FuncDecl:
			add(declaration.Name.Name, declaration)
			// A method can be called through an interface, so whoever mentions its type may call it.
			if declaration.Recv != nil {
				add(firstName(declaration.Recv.List[0].Type), declaration)
			}
		case *ast.GenDecl:
			for _, spec := range declaration.Specs {
				switch spec := spec.(type) {
				case *ast.TypeSpec:
					add(spec.Name.Name, spec)
				case *ast.ValueSpec:
					for _, name := range spec.Names {
						add(name.Name, spec)
					}
				}
			}
		}
	}
}

func firstName(expression ast.Expr) string {
	for node := range ast.Preorder(expression) {
		if name, ok := node.(*ast.Ident); ok {
			return name.Name
		}
	}
	return ""
}

// dependsOnTag reports whether the build constraint of a file tells "slow" from "long".
func dependsOnTag(file *ast.File) bool {
	if len(file.Comments) == 0 {
		return false
	}
	expression, err := constraint.Parse(file.Comments[0].List[0].Text)
	if err != nil { // the comment is no constraint
		return false
	}
	return strings.Contains(strings.ReplaceAll(expression.String(), "long || slow", ""), "slow")
}
