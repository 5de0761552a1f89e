package vet

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// mapOrderIn finds where f depends on the iteration order of a map. It ignores
// what the body of a loop does, unless it only collects what the next statement
// sorts.
func (g *graph) mapOrderIn(f *function) []effect {
	var all []effect
	inFunction(f, func(n ast.Node) {
		switch n := n.(type) {
		case *ast.RangeStmt:
			if isMap(g.typeOf(n.X)) && !g.sortedNext(n, collected(n.Body)) {
				all = append(all, effect{n.Pos(), types.ExprString(n.X), mapOrder})
			}
		case *ast.CallExpr:
			if name := g.iteratesMap(n); name != "" && !g.sorted(n) {
				all = append(all, effect{n.Pos(), name, mapIterator})
			}
		}
	})
	return all
}

func isMap(t types.Type) bool {
	if p, ok := types.Unalias(t).(*types.TypeParam); ok {
		constraint, _ := p.Constraint().Underlying().(*types.Interface)
		if constraint.NumEmbeddeds() == 0 {
			return false
		}
		t = constraint.EmbeddedType(0)
		if union, ok := t.(*types.Union); ok {
			t = union.Term(0).Type()
		}
	}
	_, ok := t.Underlying().(*types.Map)
	return ok
}

// iteratesMap returns the name of the called function if it returns the
// contents of a map in iteration order, otherwise "".
func (g *graph) iteratesMap(call *ast.CallExpr) string {
	if f := g.callee(call); f != nil && f.Pkg() != nil {
		name, _ := nameInPackage(f)
		switch full := f.Pkg().Path() + "." + name; full {
		case "maps.Keys", "maps.Values", "maps.All", "reflect.Value.MapKeys", "reflect.Value.MapRange":
			return full
		}
	}
	return ""
}

// sorted reports whether the result of a call goes straight into a function
// that sorts it or makes a map of it, or into a variable that the next
// statement sorts.
func (g *graph) sorted(call *ast.CallExpr) bool {
	switch parent := g.parent[call].(type) {
	case *ast.CallExpr:
		if f := g.callee(parent); f != nil && f.Pkg() != nil {
			switch f.Pkg().Path() + "." + f.Name() {
			case "slices.Sorted", "slices.SortedFunc", "slices.SortedStableFunc", "maps.Collect", "maps.Insert":
				return true
			case "slices.Collect", "slices.AppendSeq":
				return g.sorted(parent)
			}
		}
	case *ast.AssignStmt:
		return len(parent.Lhs) == 1 && g.sortedNext(parent, parent.Lhs[0])
	}
	return false
}

// collected returns the slice s if the body of a loop is s = append(s, x) and
// nothing else, otherwise nil. There must be no call in x, since its result could
// depend on the order.
func collected(body *ast.BlockStmt) ast.Expr {
	if len(body.List) != 1 {
		return nil
	}
	assignment, ok := body.List[0].(*ast.AssignStmt)
	if !ok || assignment.Tok != token.ASSIGN || len(assignment.Lhs) != 1 {
		return nil
	}
	slice := assignment.Lhs[0]
	calls := 0
	ast.Inspect(assignment.Rhs[0], func(n ast.Node) bool {
		if _, ok := n.(*ast.CallExpr); ok {
			calls++
		}
		return true
	})
	if calls != 1 || !strings.HasPrefix(types.ExprString(assignment.Rhs[0]), "append("+types.ExprString(slice)+", ") {
		return nil
	}
	return slice
}

// sortedNext reports whether the statement after s sorts slice.
func (g *graph) sortedNext(s ast.Stmt, slice ast.Expr) bool {
	block, ok := g.parent[s].(*ast.BlockStmt)
	if !ok || slice == nil {
		return false
	}
	for i, statement := range block.List[1:] {
		if block.List[i] != s {
			continue
		}
		next, _ := statement.(*ast.ExprStmt)
		if next == nil {
			return false
		}
		call, ok := next.X.(*ast.CallExpr)
		if !ok || len(call.Args) == 0 || types.ExprString(call.Args[0]) != types.ExprString(slice) {
			return false
		}
		f := g.callee(call)
		return f != nil && f.Pkg() != nil && (f.Pkg().Path() == "sort" || f.Pkg().Path() == "slices" && strings.HasPrefix(f.Name(), "Sort"))
	}
	return false
}
