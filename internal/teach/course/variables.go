package course

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
)

// A use is a place where a name occurs.
type use struct {
	name    *ast.Ident
	parents []ast.Node
}

// mayChange reports whether a use of an object is one of a package variable that changes it, or lets other code do so.
func (in *inspection) mayChange(object types.Object, name *ast.Ident, parents []ast.Node) bool {
	if _, variable := object.(*types.Var); !variable || inInit(parents) {
		return false
	}
	f := flow{in, object, in.hidesState(object), make(map[types.Object]bool)}
	return f.changes(object, name, parents)
}

// A flow follows the memory of a package variable through local variables and parameters.
type flow struct {
	*inspection
	variable types.Object
	hidden   bool // see hidesState
	followed map[types.Object]bool
}

// changes reports whether a use of the variable, or of a copy that shares its memory, may change it.
func (f flow) changes(object types.Object, use ast.Expr, parents []ast.Node) bool {
	if qualified, ok := parents[len(parents)-1].(*ast.SelectorExpr); ok && qualified.Sel == use {
		use, parents = qualified, parents[:len(parents)-1]
	}
	t, called, name := object.Type(), false, use
	for ; ; parents = parents[:len(parents)-1] { // from v to v.field[i]
		switch parent := parents[len(parents)-1].(type) {
		case *ast.ParenExpr:
		case *ast.StarExpr:
		case *ast.SelectorExpr:
			member, _, _ := types.LookupFieldOrMethod(t, true, object.Pkg(), parent.Sel.Name)
			if t, called = types.Typ[types.Invalid], true; member != nil {
				t = member.Type()
			}
			if method, ok := member.(*types.Func); ok && !types.IsInterface(method.Signature().Recv().Type()) {
				receiver := method.Origin().Signature().Recv()
				return f.escapes(receiver.Type(), receiver)
			}
		case *ast.IndexExpr:
			if parent.X != use {
				return false
			}
			t = element(t)
		case *ast.SliceExpr:
			if parent.X != use {
				return false
			}
			if array, ok := t.Underlying().(*types.Array); ok {
				t = types.NewSlice(array.Elem())
			}
		case *ast.IncDecStmt, *ast.SendStmt:
			return true
		case *ast.UnaryExpr:
			return parent.Op == token.AND || parent.Op == token.ARROW
		case *ast.RangeStmt:
			if _, channel := t.Underlying().(*types.Chan); channel || parent.X != use {
				return true
			}
			return parent.Value != nil && f.escapes(element(t), f.named(parent.Value))
		case *ast.AssignStmt:
			if i := slices.Index(parent.Rhs, use); i >= 0 {
				return f.escapes(t, f.named(parent.Lhs[i]))
			}
			return object == f.variable || use != name // a copy can be given another value
		case *ast.ValueSpec:
			if i := slices.Index(parent.Values, use); i >= 0 && i < len(parent.Names) {
				return f.escapes(t, f.named(parent.Names[i]))
			}
			return false
		case *ast.CallExpr:
			if parent.Fun == use {
				if _, own := t.Underlying().(*types.Signature); own && use != name {
					return f.hidden
				}
				return f.callChanges(f.variable, called)
			}
			callee, i := types.ExprString(parent.Fun), slices.Index(parent.Args, use)
			if onlyReads.MatchString(callee) {
				return false
			}
			if callee == "copy" && i == 1 || callee == "append" && i == 1 && parent.Ellipsis.IsValid() {
				return refers(element(t), f.hidden)
			}
			return f.escapes(t, f.parameter(parent, i))
		case *ast.BinaryExpr:
			return false
		default:
			return refers(t, f.hidden)
		}
		use = parents[len(parents)-1].(ast.Expr)
	}
}

// escapes reports whether the variable may change through a value that is copied to an object, or to an unknown place
// if that is nil.
func (f flow) escapes(t types.Type, to types.Object) bool {
	if !refers(t, f.hidden) || f.followed[to] || to != nil && (to.Name() == "_" || to.Name() == "") {
		return false
	}
	v, ok := to.(*types.Var)
	if !ok || !slices.Contains([]types.VarKind{types.LocalVar, types.ParamVar, types.RecvVar}, v.Kind()) ||
		!types.Identical(t.Underlying(), v.Type().Underlying()) && !isTypeParameterized(v.Type()) {
		return true
	}
	f.followed[to] = true
	return slices.ContainsFunc(f.uses[to], func(u use) bool { return f.changes(to, u.name, u.parents) })
}

// isTypeParameterized reports whether a type is a slice or a map of a type parameter.
func isTypeParameterized(t types.Type) bool {
	_, ok := element(t).(*types.TypeParam)
	return ok
}

// named returns the object of an expression that is only a name, or nil.
func (in *inspection) named(e ast.Expr) types.Object {
	if name, ok := e.(*ast.Ident); ok {
		if name.Name == "_" {
			return types.NewVar(name.Pos(), nil, "_", nil)
		}
		return in.info.ObjectOf(name)
	}
	return nil
}

// parameter returns the parameter that gets an argument of a call, or nil if the function is not the learner's.
func (in *inspection) parameter(call *ast.CallExpr, i int) types.Object {
	callee := call.Fun
	if method, ok := callee.(*ast.SelectorExpr); ok {
		if in.info.Types[method.X].IsType() { // the first argument is the receiver
			return nil
		}
		callee = method.Sel
	}
	function, ok := in.named(callee).(*types.Func)
	if !ok {
		return nil
	}
	s := function.Origin().Signature()
	if i < 0 || i >= s.Params().Len() || s.Recv() != nil && types.IsInterface(s.Recv().Type()) {
		return nil
	}
	return s.Params().At(i)
}

func element(t types.Type) types.Type {
	if container, ok := t.Underlying().(interface{ Elem() types.Type }); ok {
		return container.Elem()
	}
	return t
}

// hidesState reports whether the interfaces, functions and imported types in a package variable may hold memory that
// can change. Their types don't tell, so it looks at the values that the variable is given.
func (in *inspection) hidesState(variable types.Object) (hides bool) {
	values := []ast.Expr{in.values[variable]}
	for _, u := range in.uses[variable] {
		for _, parent := range u.parents {
			if assignment, ok := parent.(*ast.AssignStmt); ok && u.name.Pos() < assignment.TokPos {
				values = append(values, assignment.Rhs...)
			}
		}
	}
	for _, value := range values {
		if value == nil {
			continue
		}
		ast.Inspect(value, func(n ast.Node) bool {
			e, ok := n.(ast.Expr)
			if _, literal := n.(*ast.FuncLit); !ok || literal || in.info.Types[e].IsType() {
				return false
			}
			t := in.info.TypeOf(e)
			known := t != nil && t != types.Typ[types.Invalid]
			if _, call := e.(*ast.CallExpr); known && !call && types.Identical(t, variable.Type()) && e == value {
				return true // the table itself
			}
			switch e := e.(type) {
			case *ast.UnaryExpr:
				hides = hides || e.Op == token.AND
			case *ast.CallExpr:
				name := types.ExprString(e.Fun)
				if name == "make" && known && types.Identical(t, variable.Type()) {
					return false
				}
				hides = hides || known && refers(t, t != types.Universe.Lookup("error").Type() && !imported(t)) ||
					name != "errors.New" && allocates.MatchString(name)
			default:
				hides = hides || known && refers(t, false)
			}
			return true
		})
	}
	return hides
}

var allocates = regexp.MustCompile(`^(new|make|\w+\.New\w*)$`)

// imported reports whether a type is, or is defined by, one of another package, of which nothing is known.
func imported(t types.Type) bool { return t.Underlying() == types.Typ[types.Invalid] }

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

// refers reports whether a copy of a value shares memory with it. Hidden is the answer for types that don't tell.
func refers(t types.Type, hidden bool) bool {
	switch t := t.Underlying().(type) {
	case *types.Pointer, *types.Map, *types.Slice, *types.Chan:
		return true
	case *types.Interface, *types.Signature:
		return hidden
	case *types.Array:
		return refers(t.Elem(), hidden)
	case *types.Struct:
		return slices.ContainsFunc(slices.Collect(t.Fields()), func(f *types.Var) bool {
			return refers(f.Type(), hidden)
		})
	}
	return hidden && imported(t)
}
