package vet

import (
	"go/ast"
	"go/token"
	"go/types"
)

// concurrencyIn finds goroutines and operations on channels, except for those in
// the cases of a select statement, which is reported itself.
func (g *graph) concurrencyIn(f *function) []effect {
	var all []effect
	found := func(n ast.Node, what string) { all = append(all, effect{n.Pos(), what, scheduling}) }
	inFunction(f, func(n ast.Node) {
		switch n := n.(type) {
		case *ast.GoStmt:
			found(n, "a go statement")
		case *ast.SelectStmt:
			found(n, "a select statement")
		case *ast.SendStmt:
			if !g.isCase(n) {
				found(n, "a channel send")
			}
		case *ast.UnaryExpr:
			if n.Op == token.ARROW && !g.isCase(n) {
				found(n, "a channel receive")
			}
		case *ast.RangeStmt:
			if isChannel(g.typeOf(n.X)) {
				found(n, "a range over a channel")
			}
		case *ast.CallExpr:
			switch name := g.builtin(n); {
			case name == "make" && isChannel(g.typeOf(n)):
				found(n, "making a channel")
			case name == "close":
				found(n, "close")
			}
		}
	})
	return all
}

// isCase reports whether a channel operation belongs to a case of a select
// statement.
func (g *graph) isCase(n ast.Node) bool {
	for {
		switch parent := g.parent[n].(type) {
		case *ast.CommClause:
			return parent.Comm == n
		case *ast.ExprStmt, *ast.AssignStmt, *ast.ParenExpr:
			n = parent
		default:
			return false
		}
	}
}

// builtin returns the name of the built-in function that is called, or "".
func (g *graph) builtin(call *ast.CallExpr) string {
	if name, ok := ast.Unparen(call.Fun).(*ast.Ident); ok {
		if _, ok := g.info.Uses[name].(*types.Builtin); ok {
			return name.Name
		}
	}
	return ""
}

func isChannel(t types.Type) bool {
	_, ok := t.Underlying().(*types.Chan)
	return ok
}
