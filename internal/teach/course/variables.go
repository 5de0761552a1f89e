package course

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
)

// mayChange reports whether a use of an object is one of a package variable that changes it, or lets other code do so.
func (in *inspection) mayChange(object types.Object, use ast.Expr, parents []ast.Node) bool {
	if _, variable := object.(*types.Var); !variable || inInit(parents) {
		return false
	}
	t, called := object.Type(), false
	for ; ; parents = parents[:len(parents)-1] { // from v to v.field[i]
		switch parent := parents[len(parents)-1].(type) {
		case *ast.ParenExpr:
		case *ast.StarExpr:
		case *ast.SelectorExpr:
			member, _, _ := types.LookupFieldOrMethod(t, true, object.Pkg(), parent.Sel.Name)
			if t, called = types.Typ[types.Invalid], true; member != nil {
				t = member.Type()
			}
		case *ast.IndexExpr:
			if parent.X != use {
				return false
			}
			if container, ok := t.Underlying().(interface{ Elem() types.Type }); ok {
				t = container.Elem()
			}
		case *ast.IncDecStmt, *ast.SendStmt:
			return true
		case *ast.UnaryExpr:
			return parent.Op == token.AND || parent.Op == token.ARROW
		case *ast.RangeStmt:
			return parent.X != use
		case *ast.AssignStmt:
			return slices.Contains(parent.Lhs, use) || refers(t)
		case *ast.CallExpr:
			if parent.Fun == use {
				return in.callChanges(object, called)
			}
			return refers(t) && !onlyReads.MatchString(types.ExprString(parent.Fun))
		case *ast.BinaryExpr:
			return false
		default:
			return refers(t)
		}
		use = parents[len(parents)-1].(ast.Expr)
	}
}

// onlyReads matches the functions to which tables are commonly passed.
var onlyReads = regexp.MustCompile(`^(len|cap|(slices|maps)\.(Clone|Contains|Index|Max|Min)\w*|(fmt|strings)\.\w+)$`)

// callChanges reports whether a call of a package variable, or of a method of it, may change it. Only a function
// literal has no state, and a value that is computed by an operator, such as a duration.
func (in *inspection) callChanges(variable types.Object, method bool) bool {
	switch value := in.values[variable].(type) {
	case *ast.FuncLit, *ast.BinaryExpr:
		return false
	case *ast.SelectorExpr: // such as binary.BigEndian
		return false
	case *ast.CallExpr:
		return !method || !slices.Contains([]string{"errors.New", "fmt.Errorf"}, types.ExprString(value.Fun))
	}
	return true
}

func inInit(parents []ast.Node) bool {
	literal := func(n ast.Node) bool { _, ok := n.(*ast.FuncLit); return ok }
	f, ok := parents[min(1, len(parents)-1)].(*ast.FuncDecl)
	return ok && f.Recv == nil && f.Name.Name == "init" && !slices.ContainsFunc(parents, literal)
}

// refers reports whether a copy of a value shares memory with it.
func refers(t types.Type) bool {
	switch t := t.Underlying().(type) {
	case *types.Pointer, *types.Map, *types.Slice, *types.Chan:
		return true
	case *types.Array:
		return refers(t.Elem())
	case *types.Struct:
		return slices.ContainsFunc(slices.Collect(t.Fields()), func(f *types.Var) bool { return refers(f.Type()) })
	}
	return false
}
