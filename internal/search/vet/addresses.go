package vet

import (
	"go/ast"
	"go/constant"
	"go/types"
	"slices"
	"strings"
)

// addressesIn finds where an address in memory becomes text or a number.
func (g *graph) addressesIn(f *function) []effect {
	var all []effect
	inFunction(f, func(n ast.Node) {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			return
		}
		if g.info.Types[call.Fun].IsType() && len(call.Args) == 1 && g.typeOf(call) == types.Typ[types.Uintptr] && g.typeOf(call.Args[0]) == types.Typ[types.UnsafePointer] {
			all = append(all, effect{call.Pos(), types.ExprString(call), addressValue})
		}
		for _, argument := range g.printed(call) {
			if showsAddress(g.typeOf(argument), nil) {
				all = append(all, effect{argument.Pos(), "printing " + types.ExprString(argument), addressValue})
			}
		}
		if g.formatsPointer(call) {
			all = append(all, effect{call.Pos(), "%p", addressValue})
		}
	})
	return all
}

// printed returns the arguments that a call of fmt, or of the engine's Log or
// Violate, prints.
func (g *graph) printed(call *ast.CallExpr) []ast.Expr {
	f := g.callee(call)
	if f == nil || f.Pkg() == nil || f.Pkg().Path() != "fmt" && f.Pkg().Path() != engine {
		return nil
	}
	parameters := f.Signature().Params()
	last := parameters.Len() - 1
	if !f.Signature().Variadic() || parameters.At(last).Type().String() != "[]any" || call.Ellipsis.IsValid() || strings.Contains(f.Name(), "can") { // Scanf
		return nil
	}
	return call.Args[min(last, len(call.Args)):]
}

func (g *graph) formatsPointer(call *ast.CallExpr) bool {
	return len(g.printed(call)) > 0 && slices.ContainsFunc(call.Args, func(a ast.Expr) bool {
		text := g.info.Types[a].Value
		return text != nil && text.Kind() == constant.String && strings.Contains(constant.StringVal(text), "%p")
	})
}

// showsAddress reports whether fmt prints an address somewhere in a value of
// type t, which lies within values of the types outer: a function, a channel or
// a pointer, unless a method makes the text. Of a pointer that is not within
// anything fmt prints what it points to.
func showsAddress(t types.Type, outer []types.Type) bool {
	if makesItsText(t) || slices.ContainsFunc(outer, func(o types.Type) bool { return types.Identical(o, t) }) {
		return false
	}
	within := append(outer, t)
	switch u := t.Underlying().(type) {
	case *types.Pointer:
		switch u.Elem().Underlying().(type) {
		case *types.Struct, *types.Slice, *types.Array, *types.Map:
			return len(outer) > 0 || showsAddress(u.Elem(), within)
		}
		return true
	case *types.Signature, *types.Chan:
		return true
	case *types.Slice:
		return showsAddress(u.Elem(), within)
	case *types.Array:
		return showsAddress(u.Elem(), within)
	case *types.Map:
		return showsAddress(u.Key(), within) || showsAddress(u.Elem(), within)
	case *types.Struct:
		for field := range u.Fields() {
			if showsAddress(field.Type(), within) {
				return true
			}
		}
	}
	return false
}

// makesItsText reports whether a type has one of the methods that fmt calls.
func makesItsText(t types.Type) bool {
	methods := types.NewMethodSet(t)
	return slices.ContainsFunc([]string{"Format", "Error", "String"}, func(name string) bool { return methods.Lookup(nil, name) != nil })
}
