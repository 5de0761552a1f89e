package vet

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

const (
	module      = "seedbed.example/"
	engine      = module + "sim"              // the package whose types decide what runs inside a simulation
	verdictType = module + "checkers.Verdict" // returned by functions that run after a simulation
)

// isEngine reports whether a package is sim, or one of those whose face it is. All of their code is simulated.
func isEngine(p *types.Package) bool {
	behindFace := []string{
		"core/engine", "core/callstack", "plugin/record", "plugin/watch", "plugin/conduct", "plugin/life", "plugin/versions",
		"run/shadow", "realcode/host",
	}
	name, ok := strings.CutPrefix(p.Path(), module+"internal/")
	return p.Path() == engine || ok && slices.Contains(behindFace, name)
}

// buildsWorlds reports whether a function returns a Setup.
func buildsWorlds(f *types.Signature) bool {
	return returns(f, module+"scenarios.Setup") || returns(f, module+"internal/run/runner.Setup")
}

// returns reports whether a function returns a value of a type, or a function that does.
func returns(f *types.Signature, name string) bool {
	return strings.Contains(f.Results().String(), name)
}

// signature returns the type of a function.
func (g *graph) signature(f *function) *types.Signature {
	if f.object != nil {
		return f.object.Signature()
	}
	return g.typeOf(f.node.(ast.Expr)).(*types.Signature)
}

// engineTypes are the types of the engine by which simulated code is recognized.
type engineTypes struct{ node, env, process types.Type }

// engineTypes returns nil if the package doesn't import the engine, not even
// indirectly.
func (g *graph) engineTypes() *engineTypes {
	scope := findEngine(g.pass.Pkg, make(map[*types.Package]bool))
	if scope == nil {
		return nil
	}
	lookup := func(name string) types.Type {
		if object := scope.Lookup(name); object != nil {
			return object.Type()
		}
		return types.Typ[types.Invalid]
	}
	return &engineTypes{lookup("Node"), lookup("Env"), lookup("Process")}
}

// findEngine looks for the engine among the direct and indirect imports of a
// package.
func findEngine(p *types.Package, seen map[*types.Package]bool) *types.Scope {
	if p.Path() == engine {
		return p.Scope()
	}
	seen[p] = true
	for _, imported := range p.Imports() {
		if !seen[imported] {
			if scope := findEngine(imported, seen); scope != nil {
				return scope
			}
		}
	}
	return nil
}

// roots returns the functions of the package that the engine calls, with or without those that build worlds.
func (g *graph) roots(builders bool) []*function {
	var roots []*function
	sim := g.engineTypes()
	for _, f := range g.functions {
		switch {
		case isEngine(g.pass.Pkg) && !f.test,
			sim != nil && (sim.hasParameter(g, f) || sim.isHandler(f) || builders && buildsWorlds(g.signature(f))),
			f.object != nil && isMarkedMethod(f.object, g.marked):
			roots = append(roots, f)
		}
	}
	for _, file := range g.pass.Files {
		ast.Inspect(file, func(n ast.Node) bool {
			if call, ok := n.(*ast.CallExpr); ok {
				roots = append(roots, g.callbacks(call)...)
			}
			return true
		})
	}
	return roots
}

// hasParameter reports whether a function takes a process or an Env.
func (s *engineTypes) hasParameter(g *graph, f *function) bool {
	for _, field := range f.kind.Params.List {
		t := types.Unalias(g.typeOf(field.Type))
		if p, ok := t.(*types.Pointer); ok && types.Identical(p.Elem(), s.process) {
			return true
		}
		if types.IsInterface(t) && implements(t, s.env) {
			return true
		}
	}
	return false
}

// isHandler reports whether a function is the Start or Receive method of a node.
func (s *engineTypes) isHandler(f *function) bool {
	if f.object == nil || f.object.Signature().Recv() == nil || f.object.Name() != "Start" && f.object.Name() != "Receive" {
		return false
	}
	t := f.object.Signature().Recv().Type()
	if p, ok := t.(*types.Pointer); ok {
		t = p.Elem()
	}
	return implements(types.NewPointer(t), s.node)
}

// implements reports whether a type implements an interface that has methods.
func implements(t, wanted types.Type) bool {
	i, ok := wanted.Underlying().(*types.Interface)
	return ok && !i.Empty() && types.Implements(t, i)
}

// callbacks returns the functions that a call passes to the engine.
func (g *graph) callbacks(call *ast.CallExpr) []*function {
	f := g.callee(call)
	if f == nil || f.Pkg() == nil || !isEngine(f.Pkg()) || isEngine(g.pass.Pkg) || g.runsOnMachine(call) {
		return nil
	}
	var all []*function
	for _, argument := range call.Args {
		if _, ok := g.typeOf(argument).Underlying().(*types.Signature); ok {
			all = append(all, g.values(argument, make(map[types.Object]bool))...)
		}
	}
	return all
}

// simulatedType is the fact that the methods of a type, or of all types that
// implement an interface, run inside a simulation.
type simulatedType struct{}

func (*simulatedType) AFact()         {}
func (*simulatedType) String() string { return "simulated" }

const simulatedDirective = "//seedbed:simulated"

// markedTypes returns the types of this package and of those it imports that
// have the directive.
func (g *graph) markedTypes() []types.Type {
	for _, file := range g.pass.Files {
		for _, d := range file.Decls {
			declaration, ok := d.(*ast.GenDecl)
			if !ok || declaration.Tok != token.TYPE {
				continue
			}
			for _, s := range declaration.Specs {
				spec := s.(*ast.TypeSpec)
				if isMarked(spec.Doc) || isMarked(declaration.Doc) {
					g.pass.ExportObjectFact(g.info.Defs[spec.Name], &simulatedType{})
				}
			}
		}
	}
	var all []types.Type
	for _, f := range g.pass.AllObjectFacts() {
		if _, ok := f.Fact.(*simulatedType); ok {
			all = append(all, f.Object.Type())
		}
	}
	return all
}

func isMarked(doc *ast.CommentGroup) bool {
	return doc != nil && slices.ContainsFunc(doc.List, func(c *ast.Comment) bool { return strings.TrimSpace(c.Text) == simulatedDirective })
}

// isMarkedMethod reports whether a method belongs to a marked type, or
// implements a method of a marked interface.
func isMarkedMethod(method *types.Func, marked []types.Type) bool {
	receiver := method.Signature().Recv()
	if receiver == nil {
		return false
	}
	t := receiver.Type()
	if p, ok := t.(*types.Pointer); ok {
		t = p.Elem()
	}
	return slices.ContainsFunc(marked, func(m types.Type) bool {
		if !types.IsInterface(m) {
			return types.Identical(t, m)
		}
		object, _, _ := types.LookupFieldOrMethod(m, false, method.Pkg(), method.Name())
		return object != nil && implements(types.NewPointer(t), m)
	})
}
