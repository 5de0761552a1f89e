package testwriter

import (
	"fmt"
	"go/ast"
	"go/build/constraint"
	"go/parser"
	"go/token"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/core/engine"
	"seedbed.example/sim/history"
)

var simPath = module.Path + "/sim"

// A goPackage is the package that gets the new file.
type goPackage struct {
	name       string
	declared   map[string]bool // its identifiers
	constraint string          // the line go:build of the file of the failed test, or ""
}

// readPackage reads the package in a directory that declares a test. For the test "" it reads any, and there need be none.
func readPackage(dir, test string) (*goPackage, error) {
	function, _, _ := strings.Cut(test, "/")
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	byName := make(map[string]*goPackage)
	var chosen *goPackage
	for _, entry := range entries {
		if !strings.HasSuffix(entry.Name(), ".go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(dir, entry.Name()), nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil { // the package has been built, so this file is no part of it
			continue
		}
		pkg := byName[file.Name.Name]
		if pkg == nil {
			pkg = &goPackage{name: file.Name.Name, declared: make(map[string]bool)}
			byName[pkg.name] = pkg
		}
		declared := declarations(file)
		for _, name := range declared {
			pkg.declared[name] = true
		}
		if test == "" {
			chosen = pkg
		} else if slices.Contains(declared, function) {
			chosen, pkg.constraint = pkg, buildConstraint(file)
		}
	}
	switch {
	case chosen != nil:
		return chosen, nil
	case test != "":
		return nil, fmt.Errorf("no file in %s declares %s: want a file in the directory of that test", dir, function)
	}
	return &goPackage{name: "scripts"}, nil
}

// declarations returns the identifiers that a file adds to its package.
func declarations(file *ast.File) (names []string) {
	ast.Inspect(file, func(node ast.Node) (descend bool) {
		switch node := node.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			if node.Recv == nil {
				names = append(names, node.Name.Name)
			}
		case *ast.TypeSpec:
			names = append(names, node.Name.Name)
		case *ast.ValueSpec:
			for _, name := range node.Names {
				names = append(names, name.Name)
			}
		}
		return false
	})
	return names
}

func buildConstraint(file *ast.File) string {
	for _, group := range file.Comments {
		for _, line := range group.List {
			if line.Pos() < file.Package && constraint.IsGoBuild(line.Text) {
				return line.Text
			}
		}
	}
	return ""
}

// names are the identifiers of the new file. They differ from each other, and from those of its package.
type names struct {
	pkg        *goPackage
	importPath string // see [Request.ImportPath]
	taken      map[string]bool
	imports    map[string]string // by their paths
	nodes      []string          // the names of those that have a variable, in the order of their first use
	variables  map[string]string // by those names
}

func newNames(pkg *goPackage, importPath string) *names {
	return &names{
		pkg: pkg, importPath: importPath, imports: make(map[string]string), variables: make(map[string]string),
		taken: map[string]bool{"s": true, "t": true, "m": true, "all": true, "i": true},
	}
}

// predeclared has the predeclared identifiers of Go. Package go/types knows them too, but would add seconds to the first
// build of each test.
var predeclared = strings.Fields(`
	any bool byte comparable complex64 complex128 error float32 float64 int int8 int16 int32 int64 rune string
	uint uint8 uint16 uint32 uint64 uintptr
	true false iota nil
	append cap clear close complex copy delete imag len make max min new panic print println real recover`)

// unique returns a new identifier that resembles a text, such as "client1" for "client 1".
func (n *names) unique(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	for i := 1; i < len(words); i++ {
		letters := []rune(words[i])
		words[i] = string(unicode.ToUpper(letters[0])) + string(letters[1:])
	}
	base := strings.Join(words, "")
	if !token.IsIdentifier(base) {
		base = "node" + base
	}
	name := base
	for number := 2; n.taken[name] || n.pkg.declared[name] || slices.Contains(predeclared, name); number++ {
		name = fmt.Sprint(base, "_", number)
	}
	n.taken[name] = true
	return name
}

// variable returns the variable that has the address of a node.
func (n *names) variable(node string) string {
	if n.variables[node] == "" {
		name := node
		if hasSecret(node) {
			name = "node"
		}
		n.nodes, n.variables[node] = append(n.nodes, node), n.unique(name)
	}
	return n.variables[node]
}

// use imports a package whose name is the end of its path, and returns the identifier for it.
func (n *names) use(importPath string) string { return n.useAs(importPath, path.Base(importPath)) }

func (n *names) useAs(importPath, name string) string {
	if n.imports[importPath] == "" {
		n.imports[importPath] = n.unique(name)
	}
	return n.imports[importPath]
}

// isOwn reports whether an import path is that of the package of the new file.
func (n *names) isOwn(importPath string) bool {
	if strings.HasSuffix(n.pkg.name, "_test") {
		return importPath == n.importPath+"_test"
	}
	return importPath == n.importPath || importPath == "main"
}

// qualified returns how the new file refers to an identifier of a package with a name. It reports false if it can't.
func (n *names) qualified(importPath, packageName, identifier string) (text string, ok bool) {
	parent, _, isInternal := strings.Cut(importPath+"/", "/internal/")
	isHidden := isInternal && !strings.HasPrefix(n.importPath+"/", parent+"/")
	switch {
	case !token.IsIdentifier(identifier): // it has type arguments, or is a method or a function literal
		return "", false
	case n.isOwn(importPath):
		isShadowed := identifier == "s" || identifier == "t"
		return identifier, n.pkg.declared[identifier] && !isShadowed // otherwise it is declared in a function
	case !token.IsExported(identifier) || isHidden || packageName == "main":
		return "", false
	}
	return n.useAs(importPath, packageName) + "." + identifier, true
}

// splitFunction splits the name of a function at run time. That is an import path, in whose last element dots are escaped, then a
// dot and the rest.
func splitFunction(full string) (importPath, rest string) {
	directory, last := path.Split(full)
	escaped, rest, _ := strings.Cut(last, ".")
	importPath, _ = url.PathUnescape(directory + escaped)
	return importPath, rest
}

// methodValue matches that rest for a value such as s.tick. Its groups are the star of a pointer, the type and the method.
var methodValue = regexp.MustCompile(`^\(?(\*?)(\w+)\)?\.(\w+)-fm$`)

// timer returns the method of a timer if the new file can name that, and otherwise its name as a string. T may be nil.
func (n *names) timer(t *engine.Timer, name string) string {
	if t == nil {
		return strconv.Quote(name)
	}
	importPath, rest := splitFunction(t.Function())
	match := methodValue.FindStringSubmatch(rest)
	if match == nil || !token.IsExported(match[3]) && !n.isOwn(importPath) {
		return strconv.Quote(name)
	}
	typeName, ok := n.qualified(importPath, path.Base(importPath), match[2])
	if !ok {
		return strconv.Quote(name)
	}
	if match[1] == "" { // it may be an interface, and a pointer to that has no methods
		return typeName + "." + match[3]
	}
	return fmt.Sprintf("(*%s).%s", typeName, match[3])
}

// typeName returns the name of the type of a message. If the new file can't name that, it returns "any" and false.
func (n *names) typeName(t reflect.Type) (name string, ok bool) {
	switch {
	case t == nil:
	case t.Kind() == reflect.Pointer && t.Name() == "":
		name, ok = n.typeName(t.Elem())
		name = "*" + name
	case t.PkgPath() == "":
		name, ok = t.Name(), t.Name() != ""
	default:
		packageName, _, _ := strings.Cut(t.String(), ".")
		name, ok = n.qualified(t.PkgPath(), packageName, t.Name())
	}
	if !ok {
		return "any", false
	}
	return name, true
}

// duration returns an expression such as "250 * time.Millisecond".
func (n *names) duration(d time.Duration) string {
	unit, name := time.Nanosecond, "Nanosecond"
	for _, larger := range []string{"Microsecond", "Millisecond", "Second"} {
		if d%(1000*unit) == 0 {
			unit, name = 1000*unit, larger
		}
	}
	return fmt.Sprintf("%d * %s.%s", d/unit, n.use("time"), name)
}

// input returns the literal of an operation that a workload has drawn.
func (n *names) input(in history.Input) string {
	pkg, function := n.use(simPath+"/history"), in.F.String()
	function = strings.ToUpper(function[:1]) + function[1:]
	if in.F == history.CAS {
		function = "CAS"
	}
	fields := []string{fmt.Sprintf("F: %s.%s", pkg, function)}
	for field, value := range reflect.ValueOf(in).Fields() {
		if field.Name != "F" && !value.IsZero() {
			fields = append(fields, fmt.Sprintf("%s: %#v", field.Name, value))
		}
	}
	return fmt.Sprintf("%s.Input{%s}", pkg, strings.Join(fields, ", "))
}
