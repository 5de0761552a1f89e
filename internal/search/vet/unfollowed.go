package vet

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// unfollowedIn finds the calls in f whose functions are not known: those of interfaces,
// except if all implementations are simulated and so examined, and those of fields and
// package variables that other packages set. Other function values come from functions
// that f or its callers mention.
func (g *graph) unfollowedIn(f *function) []effect {
	if ofEngine(g.pass.Pkg) || g.foreign() && strings.HasPrefix(g.pass.Pkg.Path(), module) {
		return nil // users can rely on it
	}
	var all []effect
	inFunction(f, func(n ast.Node) {
		call, ok := n.(*ast.CallExpr)
		if !ok || g.info.Types[call.Fun].IsType() {
			return
		}
		switch called := g.named(call.Fun).(type) {
		case *types.Func:
			if name := g.unfollowedInterface(called); name != "" {
				all = append(all, effect{call.Pos(), "interface " + name, unfollowed})
			} else if called.FullName() == "(*net/http.Client)."+called.Name() {
				all = append(all, effect{call.Pos(), "the transport of an http.Client", unfollowed})
			}
		case *types.Var:
			if (called.IsField() || called.Parent() == g.pass.Pkg.Scope()) && len(g.held(called, make(map[types.Object]bool))) == 0 {
				all = append(all, effect{call.Pos(), "variable " + g.pass.Pkg.Name() + "." + called.Name(), unfollowed})
			}
		}
	})
	return all
}

// unfollowedInterface returns the name of the interface that a method belongs to, "" if
// there is none or its implementations are examined.
func (g *graph) unfollowedInterface(method *types.Func) string {
	receiver := method.Signature().Recv()
	if receiver == nil || !types.IsInterface(receiver.Type()) || method.Pkg() == nil || ofEngine(method.Pkg()) ||
		slices.Contains([]string{"reflect", "testing"}, method.Pkg().Path()) ||
		slices.ContainsFunc(g.marked, func(t types.Type) bool { return types.Identical(t, receiver.Type()) }) {
		return ""
	}
	return method.Pkg().Name() + "." + typeName(receiver.Type())
}

// ofEngine reports whether a package is the engine or a part of it. The interfaces there
// have only simulated implementations.
func ofEngine(p *types.Package) bool {
	parts := []string{"storage", "network", "clock", "internal/core/simdisk", "internal/core/simnet"}
	isPart := slices.ContainsFunc(parts, func(dir string) bool { return p.Path() == module+dir })
	return isEngine(p) || strings.HasPrefix(p.Path(), engine+"/") || isPart
}
