package sim

import (
	"reflect"
	"runtime"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/sketch"
)

// A node often tells its test what it has decided by calling a function in one of its fields, such as committed(entry).
// What the test remembers of that is in variables which no report can read. So a recorded run notes these calls.

// watchCallbacks wraps the callbacks of a new node.
func (a *actor) watchCallbacks() {
	node := reflect.ValueOf(a.node)
	if node.Kind() == reflect.Pointer && node.Elem().Kind() == reflect.Struct {
		a.watchFields(node.Elem())
	}
}

// watchFields follows no pointers, since what they point to may be shared with other runs.
func (a *actor) watchFields(owner reflect.Value) {
	if isBundled(owner.Type()) {
		return
	}
	for i := range owner.NumField() {
		field := owner.Field(i)
		//seedbed:allow the address is only followed
		field = reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem() // it can be set even if it is not exported
		switch {
		case field.Kind() == reflect.Struct:
			a.watchFields(field)
		case a.isCallback(field):
			watched := callback{a.world, owner.Type().Field(i).Name, reflect.ValueOf(field.Interface())}
			field.Set(reflect.MakeFunc(field.Type(), watched.call))
		}
	}
}

// isBundled reports whether a type is one of Seedbed's own, whose nodes say in their own words what they do.
func isBundled(t reflect.Type) bool {
	path, ours := strings.CutPrefix(t.PkgPath(), module.Path+"/")
	return ours && !strings.HasPrefix(path, "examples/") && !strings.HasSuffix(path, "_test")
}

// isCallback reports whether a field is a function that is only told something, and is not watched yet.
func (a *actor) isCallback(field reflect.Value) bool {
	if field.Kind() != reflect.Func || field.IsNil() {
		return false
	}
	t := field.Type()
	answers := t.NumOut() > 1 || t.NumOut() == 1 && t.Out(0) != reflect.TypeFor[error]()
	// A function without parameters may be that of a timer, which is known by its name.
	if answers || t.NumIn() == 0 {
		return false
	}
	isHandler := t.In(0) == reflect.TypeOf(a.node) || t.In(0) == reflect.TypeFor[Env]()
	//seedbed:allow only the name at that address is used
	return !isHandler && runtime.FuncForPC(field.Pointer()).Name() != madeFunction
}

// madeFunction is the name of every result of [reflect.MakeFunc].
const madeFunction = "reflect.makeFuncStub"

type callback struct {
	world    *World
	name     string
	function reflect.Value
}

func (c callback) call(arguments []reflect.Value) []reflect.Value {
	invoke := c.function.Call
	if c.function.Type().IsVariadic() {
		invoke = c.function.CallSlice
	}
	w := c.world
	if w.handling == nil {
		return invoke(arguments)
	}

	events, reports := len(w.trace.Events), len(w.sketches.Reports)
	w.sketches.AddReport(&sketch.Report{
		Event: uint64(events), Node: int(w.handling.id), Callback: c.name, Arguments: w.sketches.Arguments(arguments),
	})
	results := invoke(arguments)

	// A callback that sends, logs or reports to Replicas has said the same in better words.
	speaks := func(e TraceEvent) bool { return e.Kind != ViolationEvent }
	if len(w.sketches.Reports) > reports+1 || slices.ContainsFunc(w.trace.Events[events:], speaks) {
		w.sketches.Reports = slices.Delete(w.sketches.Reports, reports, reports+1)
	}
	return results
}

// withoutWatchers returns a stack as it is in a run that is not recorded.
func withoutWatchers(stack []runtime.Frame) (own []runtime.Frame) {
	for _, f := range stack {
		if !strings.HasPrefix(f.Function, engine+"callback.call") {
			own = append(own, f)
			continue
		}
		for len(own) > 0 && strings.HasPrefix(own[len(own)-1].Function, "reflect.") {
			own = own[:len(own)-1]
		}
	}
	return own
}
