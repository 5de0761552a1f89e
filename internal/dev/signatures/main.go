// Command signatures prints what code that uses some names of the module in a directory depends on. Its input has one name
// in each line, such as sim/faults.Crash.Nodes. A change is compatible with that code if no line of the output is lost.
//
//	go run ./internal/dev/signatures . < testdata/released/bb312361/interface/api.txt
//
// Unlike apidiff, it knows a type by its public name, also if that has become an alias of an internal type.
package main

import (
	"fmt"
	"go/types"
	"io"
	"log"
	"os"
	"regexp"
	"strings"

	"golang.org/x/tools/go/packages"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: signatures DIRECTORY < NAMES")
	}
	input, err := io.ReadAll(os.Stdin)
	if err != nil {
		log.Fatal(err)
	}
	lines, err := signatures(os.Args[1], strings.Fields(string(input)))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(strings.Join(lines, "\n"))
}

// An api is the public packages of a module.
type api struct {
	packages map[string]*types.Package // by their directories
	public   map[string]string         // the names of aliases, by those of the internal types that they stand for
}

func signatures(dir string, names []string) (lines []string, err error) {
	var patterns []string
	for _, name := range names {
		directory, _, _ := strings.Cut(name, ".")
		patterns = append(patterns, "./"+directory)
	}
	a, err := load(dir, patterns)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		for _, fact := range a.describe(name) {
			lines = append(lines, name+": "+fact)
		}
	}
	return lines, nil
}

func load(dir string, patterns []string) (*api, error) {
	// With NeedDeps the types come from the source, so nothing is compiled.
	const mode = packages.NeedName | packages.NeedModule | packages.NeedTypes | packages.NeedImports | packages.NeedDeps |
		packages.NeedSyntax
	loaded, err := packages.Load(&packages.Config{Mode: mode, Dir: dir}, patterns...)
	if err != nil {
		return nil, err
	}
	a := &api{packages: make(map[string]*types.Package), public: make(map[string]string)}
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			return nil, p.Errors[0]
		}
		a.packages[strings.TrimPrefix(p.PkgPath, p.Module.Path+"/")] = p.Types
		for _, name := range p.Types.Scope().Names() {
			alias, ok := p.Types.Scope().Lookup(name).Type().(*types.Alias)
			if !ok || alias.Obj().Name() != name {
				continue
			}
			if target, ok := types.Unalias(alias).(*types.Named); ok {
				a.public[target.Obj().Pkg().Path()+"."+target.Obj().Name()] = p.PkgPath + "." + name
			}
		}
	}
	return a, nil
}

// describe returns the facts about a name.
func (a *api) describe(name string) []string {
	parts := strings.Split(name, ".")
	in := a.packages[parts[0]]
	object := in.Scope().Lookup(parts[1])
	var facts []string
	if object != nil && len(parts) > 2 {
		owner := object.Type()
		object, _, _ = types.LookupFieldOrMethod(owner, true, in, parts[2])
		// A struct that gets a method from an embedded pointer, as sim.Process did, is still used only through pointers.
		ofValues := types.NewMethodSet(owner).Lookup(in, parts[2])
		if ofValues != nil && !ofValues.Indirect() {
			facts = append(facts, "a method of values")
		}
	}

	switch object := object.(type) {
	case nil:
		return []string{"does not exist"}
	case *types.TypeName:
		return a.describeType(object.Type())
	case *types.Const:
		return append(facts, "const "+a.text(object.Type())+" = "+object.Val().ExactString())
	case *types.Var:
		return append(facts, "var "+a.text(object.Type()))
	default:
		return append(facts, a.text(object.Type()))
	}
}

func (a *api) describeType(t types.Type) (facts []string) {
	if types.Comparable(t) {
		facts = append(facts, "comparable")
	}
	switch underlying := t.Underlying().(type) {
	case *types.Struct: // which may get further fields
		return append(facts, "struct")
	case *types.Interface:
		// A further method would break the types of users that implement it, unless there can be none.
		for method := range underlying.Methods() {
			if !method.Exported() {
				return append(facts, "sealed interface")
			}
		}
	}
	return append(facts, a.text(t.Underlying()))
}

var (
	qualifiedName = regexp.MustCompile(`[\w./]+/internal/[\w/]+\.\w+`)
	parameterName = regexp.MustCompile(`(\(|, )(chan |\w+ )`)
	singleResult  = regexp.MustCompile(`\) \(([^(),]+)\)`) // which has parentheses only if it had a name
)

// text returns a type with the public names of the types in it, and without the names of parameters.
func (a *api) text(t types.Type) string {
	text := qualifiedName.ReplaceAllStringFunc(types.TypeString(t, nil), func(name string) string {
		if public, ok := a.public[name]; ok {
			return public
		}
		return name
	})
	text = parameterName.ReplaceAllStringFunc(text, func(match string) string {
		if strings.HasSuffix(match, "chan ") {
			return match
		}
		return parameterName.ReplaceAllString(match, "$1")
	})
	return singleResult.ReplaceAllString(text, ") $1")
}
