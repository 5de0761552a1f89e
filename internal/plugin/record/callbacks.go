package record

import (
	"reflect"
	"runtime"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record/sketch"
)

// A node often tells its test what it has decided by calling a function in one of its fields, such as committed(entry).
// What the test remembers of that is in variables which no report can read. So a recorded run notes these calls.

// watchCallbacks wraps the callbacks of a new node.
func (a *node) watchCallbacks() {
	node := reflect.ValueOf(a.Node)
	if node.Kind() == reflect.Pointer && node.Elem().Kind() == reflect.Struct {
		a.watchFields(node.Elem())
	}
}

// watchFields follows no pointers, since what they point to may be shared with other runs.
func (a *node) watchFields(owner reflect.Value) {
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
			watched := callback{a.recorder, owner.Type().Field(i).Name, reflect.ValueOf(field.Interface())}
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
func (a *node) isCallback(field reflect.Value) bool {
	if field.Kind() != reflect.Func || field.IsNil() {
		return false
	}
	t := field.Type()
	answers := t.NumOut() > 1 || t.NumOut() == 1 && t.Out(0) != reflect.TypeFor[error]()
	// A function without parameters may be that of a timer, which is known by its name.
	if answers || t.NumIn() == 0 {
		return false
	}
	isHandler := t.In(0) == reflect.TypeOf(a.Node) || t.In(0).String() == "sim.Env"
	//seedbed:allow only the name at that address is used
	return !isHandler && runtime.FuncForPC(field.Pointer()).Name() != madeFunction
}

// madeFunction is the name of every result of [reflect.MakeFunc].
const madeFunction = "reflect.makeFuncStub"

type callback struct {
	recorder *Recorder
	name     string
	function reflect.Value
}

func (c callback) call(arguments []reflect.Value) []reflect.Value {
	invoke := c.function.Call
	if c.function.Type().IsVariadic() {
		invoke = c.function.CallSlice
	}
	r := c.recorder
	if r.Handling() == nil {
		return invoke(arguments)
	}

	events, reports := len(r.Trace().Events), len(r.Sketches.Reports)
	r.Sketches.AddReport(&sketch.Report{
		Event: uint64(events), Node: int(r.Handling().ID()), Callback: c.name, Arguments: r.Sketches.Arguments(arguments),
	})
	results := invoke(arguments)

	// A callback that sends, logs or reports to Replicas has said the same in better words.
	speaks := func(e engine.TraceEvent) bool { return e.Kind != engine.ViolationEvent }
	if len(r.Sketches.Reports) > reports+1 || slices.ContainsFunc(r.Trace().Events[events:], speaks) {
		r.Sketches.Reports = slices.Delete(r.Sketches.Reports, reports, reports+1)
	}
	return results
}
