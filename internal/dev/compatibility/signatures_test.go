//go:build long || slow

package compatibility_test

import (
	"go/types"
	"regexp"
	"strings"
)

// An api is the public packages of a module. Unlike apidiff, it knows a type by its public name, also if that has become
// an alias of an internal type.
type api struct {
	prefix   string                    // the path of the module, with a slash
	packages map[string]*types.Package // by their directories
	public   map[string]string         // the names of aliases, by those of the internal types that they stand for
}

func newAPI(module string, packages []*types.Package) *api {
	a := &api{prefix: module + "/", packages: make(map[string]*types.Package), public: make(map[string]string)}
	for _, p := range packages {
		a.packages[strings.TrimPrefix(p.Path(), a.prefix)] = p
		for _, name := range p.Scope().Names() {
			alias, ok := p.Scope().Lookup(name).Type().(*types.Alias)
			if !ok || alias.Obj().Name() != name || !alias.Obj().Exported() {
				continue
			}
			if target, ok := types.Unalias(alias).(*types.Named); ok {
				a.public[target.Obj().Pkg().Path()+"."+target.Obj().Name()] = p.Path() + "." + name
			}
		}
	}
	return a
}

// signatures returns what code depends on that uses some names, such as sim/faults.Crash.Nodes. A change is compatible
// with that code if none of these lines is lost.
func (a *api) signatures(names []string) (lines []string) {
	for _, name := range names {
		for _, fact := range a.describe(name) {
			lines = append(lines, name+": "+fact)
		}
	}
	return lines
}

// undeclared is the only fact about a name that the module lacks.
const undeclared = "does not exist"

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
		return []string{undeclared}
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

// text returns a type with the public names of the types in it. It leaves out the names of parameters, and the path of the
// module, which scripts/rename-module may change.
func (a *api) text(t types.Type) string {
	text := qualifiedName.ReplaceAllStringFunc(types.TypeString(t, nil), func(name string) string {
		if public, ok := a.public[name]; ok {
			return public
		}
		return name
	})
	text = strings.ReplaceAll(text, a.prefix, "")
	text = parameterName.ReplaceAllStringFunc(text, func(match string) string {
		if strings.HasSuffix(match, "chan ") {
			return match
		}
		return parameterName.ReplaceAllString(match, "$1")
	})
	return singleResult.ReplaceAllString(text, ") $1")
}
