package vet

import (
	"go/ast"
	"go/token"
	"go/types"
)

// globalsIn finds assignments to package variables and to their elements and
// fields.
func (g *graph) globalsIn(f *function) []effect {
	var all []effect
	assigned := func(target ast.Expr) {
		if v, ok := g.rootObject(target).(*types.Var); ok && v.Pkg() != nil && v.Parent() == v.Pkg().Scope() {
			all = append(all, effect{target.Pos(), v.Name(), keptState})
		}
	}
	inFunction(f, func(n ast.Node) {
		switch n := n.(type) {
		case *ast.IncDecStmt:
			assigned(n.X)
		case *ast.AssignStmt:
			if n.Tok != token.DEFINE {
				for _, target := range n.Lhs {
					assigned(target)
				}
			}
		}
	})
	return all
}

// rootObject returns the variable with which an expression such as x.a[i].b
// begins.
func (g *graph) rootObject(e ast.Expr) types.Object {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return g.info.ObjectOf(e)
	case *ast.SelectorExpr:
		if object := g.info.Uses[e.Sel]; g.info.Selections[e] == nil {
			return object // of another package
		}
		return g.rootObject(e.X)
	case *ast.IndexExpr:
		return g.rootObject(e.X)
	case *ast.StarExpr:
		return g.rootObject(e.X)
	}
	return nil
}
